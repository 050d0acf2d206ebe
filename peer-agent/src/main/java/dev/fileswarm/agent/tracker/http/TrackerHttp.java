package dev.fileswarm.agent.tracker.http;

import dev.fileswarm.agent.base.tls.Authorities;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.ConnectionSpec;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import okio.BufferedSource;

/**
 * Sends requests to the first tracker that answers, and remembers which one that was. A request that got no answer is sent
 * again, to each address in turn, as often as the policy says, unless its {@link Effect} forbids that.
 *
 * <p>Thread-safe. Calls wait; interrupting the thread ends them.
 */
public final class TrackerHttp implements AutoCloseable {
    /** A page of a thousand offers with long names and addresses is under a tenth of it. */
    public static final int MAX_ANSWER_BYTES = 16 * 1024 * 1024;

    private static final MediaType JSON = MediaType.get("application/json");

    private volatile List<TrackerAddress> addresses;
    private final TrackerProxy proxy;
    private final CallPolicy policy;
    private volatile RetryListener listener;
    private final OkHttpClient plain;
    private final Map<TrackerAddress, OkHttpClient> clients = new ConcurrentHashMap<>();
    private volatile int preferred;
    private volatile boolean closed;

    public TrackerHttp(List<TrackerAddress> addresses, TrackerProxy proxy, CallPolicy policy, RetryListener listener) {
        if (addresses.isEmpty()) throw new IllegalArgumentException("at least one address of a tracker is needed");
        this.addresses = List.copyOf(addresses);
        this.proxy = proxy;
        this.policy = policy;
        this.listener = listener;
        // Without TLS it need not read all authorities that this machine trusts, which takes longer than most calls.
        this.plain = proxy.configure(new OkHttpClient.Builder())
                .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                .connectTimeout(policy.connectTimeout())
                .readTimeout(policy.callTimeout())
                .writeTimeout(policy.callTimeout())
                .callTimeout(policy.callTimeout())
                .followRedirects(false)
                .followSslRedirects(false)
                .addNetworkInterceptor(TrackerHttp::countSending)
                .build();
        for (TrackerAddress address : this.addresses) clients.put(address, client(plain, address));
    }

    public List<TrackerAddress> addresses() {
        return addresses;
    }

    /** From now on this address is asked first, and the others when it does not answer. */
    public synchronized void askFirst(TrackerAddress address) {
        List<TrackerAddress> all = new ArrayList<>(List.of(address));
        addresses.stream().filter(known -> !known.isSamePlace(address)).forEach(all::add);
        clients.computeIfAbsent(address, added -> client(plain, added));
        addresses = List.copyOf(all);
        preferred = 0;
    }

    public void tellRetriesTo(RetryListener newListener) {
        listener = newListener;
    }

    public OkHttpClient client(TrackerAddress address) {
        return clients.get(address);
    }

    /** Of the address that answered last; the first one's before any did. */
    public String url() {
        int at = preferred; // first: there may be more addresses since, but not fewer
        return addresses.get(at).url();
    }

    /** @param retryAfterMillis 0 where the tracker named no time */
    public record Answer(
            TrackerAddress from,
            int status,
            byte[] body,
            long retryAfterMillis,

            ExpectedBody expected,
            Optional<ProxyDemand> demand) {
        boolean isSuccess() {
            return status >= 200 && status < 300;
        }

        boolean isTooLarge() {
            return status == 413;
        }

        boolean isUnavailable() {
            return status == 502 || status == 503 || status == 504;
        }

        boolean isTooMany() {
            return status == 429;
        }
    }

    /** @param body null for none; @param token null for none */
    public Answer send(String method, Delivery delivery, byte[] body, String token, ExpectedBody expected)
            throws TrackerException {
        List<TrackerAddress> asked = addresses;
        Map<TrackerAddress, TrackerUnreachableException.Attempt> failures = new HashMap<>();
        Answer unavailable = null;
        TrackerUntrustedException untrusted = null;
        IOException last = null;
        for (int attempt = 1; attempt <= policy.tries(); attempt++) {
            for (int i = 0; i < asked.size(); i++) {
                int at = (preferred + i) % asked.size();
                TrackerAddress address = asked.get(at);
                try {
                    Answer answer = once(address, method, delivery, body, token, expected);
                    if (!Answers.isOutage(answer) && !isWorthWaitingFor(answer)) {
                        if (asked == addresses) preferred = at;
                        return answer;
                    }
                    unavailable = moreTelling(unavailable, answer);
                    if (!delivery.maySendAgain()) return answer;
                    failures.put(address, ConnectFailures.unavailable(answer));
                    // Another tracker would have to count as well: it is this peer that must slow down.
                    if (isWorthWaitingFor(answer)) break;
                } catch (TrackerUntrustedException e) {
                    untrusted = e; // another address may lead to a tracker that is known
                } catch (TrackerException e) {
                    throw e;
                } catch (IOException e) {
                    last = e;
                    failures.put(address, ConnectFailures.explain(address, e));
                }
                if (closed || !delivery.maySendAgain() || Thread.currentThread().isInterrupted())
                    throw unreachable(asked, failures, last);
            }
            if (untrusted != null && failures.isEmpty()) throw untrusted;
            if (attempt < policy.tries()) pause(asked, failures, attempt, last, unavailable);
        }
        if (unavailable != null) return unavailable;
        if (untrusted != null) throw untrusted;
        throw unreachable(asked, failures, last);
    }

    /** The later answer, unless a proxy's page would hide a tracker's own reason. */
    private static Answer moreTelling(Answer earlier, Answer later) {
        return earlier != null && !Answers.isForeign(earlier) && Answers.isForeign(later) ? earlier : later;
    }

    @Override
    public void close() {
        closed = true;
        for (OkHttpClient client : clients.values()) {
            client.dispatcher().cancelAll();
            client.connectionPool().evictAll();
        }
    }

    private Answer once(
            TrackerAddress address, String method, Delivery delivery, byte[] body, String token, ExpectedBody expected)
            throws IOException {
        boolean needsBody = method.equals("POST") || method.equals("PATCH") || method.equals("PUT");
        RequestBody sent = body != null ? RequestBody.create(body, JSON) : needsBody ? RequestBody.EMPTY : null;
        if (!delivery.query().isRepeatable()) sent = new OneShotBody(sent);
        Request.Builder request = new Request.Builder()
                .url(address.url() + delivery.query())
                .header("Accept", "application/json, application/problem+json")
                .method(method, sent);
        if (token != null) request.header("Authorization", "Bearer " + token);
        request.tag(Delivery.class, delivery);
        try (Response response = execute(clients.get(address).newCall(request.build()))) {
            Answer answer = answer(address, response, expected);
            delivery.answered(answer);
            return answer;
        } catch (IOException e) {
            failed(address, e);
            throw e;
        }
    }

    /** A call had no answer, be it of whoever else uses the {@link #client}. Throws when that is nobody to be trusted. */
    public void failed(TrackerAddress address, IOException failure) throws TrackerUntrustedException {
        if (ConnectFailures.isTimeOut(failure)) dropIdleConnections();
        ConnectFailures.refuseUntrusted(address, failure);
    }

    /**
     * The next calls make connections of their own. Where this machine changed networks, those that it had stay open and are dead,
     * and each would cost a time-out.
     */
    public void dropIdleConnections() {
        plain.connectionPool().evictAll(); // which all clients share
    }

    /** The answer to a call of whoever else uses the {@link #client}. */
    public Answer answer(TrackerAddress address, Response response) throws IOException {
        return answer(address, response, ExpectedBody.NONE);
    }

    private static Answer answer(TrackerAddress address, Response response, ExpectedBody expected) throws IOException {
        return new Answer(
                address,
                response.code(),
                bounded(address, response),
                retryAfterMillis(response),
                expected,
                ProxyDemand.of(response));
    }

    /** OkHttp itself repeats a request whose pooled connection turns out to be dead. */
    private static Response countSending(Interceptor.Chain chain) throws IOException {
        Delivery delivery = chain.request().tag(Delivery.class);
        if (delivery != null) delivery.sending();
        return chain.proceed(chain.request());
    }

    /** Keeps OkHttp from repeating a request that it has begun to send. */
    private static final class OneShotBody extends RequestBody {
        private final RequestBody body;

        OneShotBody(RequestBody body) {
            this.body = body;
        }

        @Override
        public boolean isOneShot() {
            return true;
        }

        @Override
        public MediaType contentType() {
            return body.contentType();
        }

        @Override
        public long contentLength() throws IOException {
            return body.contentLength();
        }

        @Override
        public void writeTo(BufferedSink sink) throws IOException {
            body.writeTo(sink);
        }
    }

    /** OkHttp lets an InterruptedException through undeclared, as it waits for the first of several addresses of a host. */
    public static Response execute(Call call) throws IOException {
        try {
            return call.execute();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        }
    }

    private static byte[] bounded(TrackerAddress address, Response response) throws IOException {
        BufferedSource source = response.body().source();
        if (source.request(MAX_ANSWER_BYTES + 1L)) {
            throw new UnreadableAnswerException(
                    address, "the body is larger than " + MAX_ANSWER_BYTES + " bytes", null);
        }
        return source.readByteArray();
    }

    /** Whether the tracker only asks to come a little later; a longer time is the caller's to decide about. */
    private boolean isWorthWaitingFor(Answer answer) {
        return answer.isTooMany()
                && answer.retryAfterMillis() > 0
                && answer.retryAfterMillis() <= policy.longestWait().toMillis();
    }

    /** @param unavailable what was answered last, which may say how long to wait; null for nothing */
    private void pause(
            List<TrackerAddress> asked,
            Map<TrackerAddress, TrackerUnreachableException.Attempt> failures,
            int attempt,
            IOException last,
            Answer unavailable)
            throws TrackerUnreachableException {
        listener.willRetry(
                failures.getOrDefault(
                        asked.get(preferred % asked.size()),
                        failures.values().iterator().next()),
                attempt,
                policy.tries() - 1);
        long askedMillis = unavailable == null ? 0 : unavailable.retryAfterMillis();
        long waitMillis = Math.min(askedMillis, policy.longestWait().toMillis());
        try {
            Thread.sleep(Math.max(policy.pause().toMillis(), waitMillis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unreachable(asked, failures, last);
        }
    }

    private static TrackerUnreachableException unreachable(
            List<TrackerAddress> asked,
            Map<TrackerAddress, TrackerUnreachableException.Attempt> failures,
            IOException cause) {
        List<TrackerUnreachableException.Attempt> inOrder = new ArrayList<>();
        for (TrackerAddress address : asked) {
            if (failures.containsKey(address)) inOrder.add(failures.get(address));
        }
        return new TrackerUnreachableException(inOrder, cause);
    }

    private OkHttpClient client(OkHttpClient plain, TrackerAddress address) {
        if (!address.secure()) return plain;
        OkHttpClient.Builder secure = plain.newBuilder().connectionSpecs(List.of(ConnectionSpec.MODERN_TLS));
        if (address.pin() == null) {
            Authorities authorities = proxy.authorities();
            return secure.sslSocketFactory(authorities.sockets(), authorities.manager())
                    .build();
        }
        PinnedTrust trust = new PinnedTrust(address.pin());
        return secure.sslSocketFactory(trust.socketFactory(), trust)
                .hostnameVerifier((host, session) -> true) // the pinned key alone decides
                .build();
    }

    private static long retryAfterMillis(Response response) {
        String seconds = response.header("Retry-After");
        if (seconds == null || !seconds.matches("[0-9]{1,6}")) return 0;
        return TimeUnit.SECONDS.toMillis(Long.parseLong(seconds));
    }
}
