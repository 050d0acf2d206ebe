package dev.fileswarm.agent.tracker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import mockwebserver3.MockResponse;
import mockwebserver3.MockResponseBody;
import mockwebserver3.RecordedRequest;
import okio.Buffer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Collects the contract violations in the traffic of one {@link FakeTracker}. They are thrown on the test's thread, after each test and
 * when the tracker closes, because the agent may swallow a failed call. Thread-safe.
 */
@NullMarked
public final class ContractViolations {
    /** The trackers that each thread has started. The tests of a class that shares a tracker run on one thread. */
    private static final ThreadLocal<List<ContractViolations>> STARTED = ThreadLocal.withInitial(ArrayList::new);

    private final TrackerContract contract = TrackerContract.CURRENT;
    private final Set<String> unreported = new LinkedHashSet<>();
    private volatile boolean closed;

    /** Fails a test whose tracker is still open. JUnit finds this extension through META-INF/services. */
    public static final class AfterEachTest implements AfterEachCallback {
        @Override
        public void afterEach(ExtensionContext context) {
            List<ContractViolations> started = STARTED.get();
            started.removeIf(violations -> violations.closed);
            failOn(started.stream()
                    .flatMap(violations -> violations.take().stream())
                    .toList());
        }
    }

    ContractViolations() {
        STARTED.get().add(this);
    }

    void checkRequest(RecordedRequest request) {
        add("request " + describe(request), contract.requestViolations(convert(request)));
    }

    boolean lacksToken(RecordedRequest request) {
        return contract.lacksToken(convert(request));
    }

    void checkAnswer(RecordedRequest request, MockResponse response) {
        if (response.getOnResponseStart() != null) return; // the connection stalls or breaks instead
        TrackerContract.Answer answer =
                new TrackerContract.Answer(response.getCode(), response.getHeaders(), body(response));
        add(
                "answer " + answer.status() + " to " + describe(request),
                contract.answerViolations(convert(request), answer));
    }

    void checkEvent(String type, String data) {
        add("event " + type, contract.eventViolations(type, data));
    }

    /** A failure of the fake itself, which would otherwise pass as the contract's status 500. */
    void addCrash(RecordedRequest request, RuntimeException failure) {
        add("request " + describe(request), List.of("the fake failed with " + failure));
    }

    /** Returns the violations so far, which then fail no test. */
    synchronized List<String> take() {
        List<String> taken = List.copyOf(unreported);
        unreported.clear();
        return taken;
    }

    void close() {
        closed = true;
        failOn(take());
    }

    private synchronized void add(String subject, List<String> violations) {
        violations.forEach(violation -> unreported.add(subject + ": " + violation));
    }

    private static void failOn(List<String> violations) {
        if (violations.isEmpty()) return;
        throw new AssertionError(
                "FakeTracker's traffic violates openapi/tracker.yaml:\n  " + String.join("\n  ", violations));
    }

    private static String describe(RecordedRequest request) {
        return request.getMethod() + " " + request.getTarget();
    }

    private static TrackerContract.Request convert(RecordedRequest request) {
        String body = request.getBody() == null ? "" : request.getBody().utf8();
        return new TrackerContract.Request(request.getMethod(), request.getUrl(), request.getHeaders(), body);
    }

    /** Empty for a stream, whose events are checked one by one. */
    private static String body(MockResponse response) {
        MockResponseBody body = response.getBody();
        if (body == null || body.getContentLength() < 0) return "";
        try (Buffer buffer = new Buffer()) {
            body.writeTo(buffer);
            return buffer.readUtf8();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
