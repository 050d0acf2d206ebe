package dev.fileswarm.agent.fleet.serving;

import dev.fileswarm.agent.base.tls.Authorities;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * The GET of a check. It uses no proxy and follows no redirect, since those would answer for another server. Unlike the JDK's clients,
 * it tries every address of the host, and ends the connection with a reset, which leaves no TIME_WAIT socket on the server's port.
 * OkHttp would take too much of the memory of {@code attach}.
 */
final class CheckRequest {
    private static final int MAX_BODY_BYTES = 4 << 10;
    private static final int MAX_LINE_BYTES = 64 << 10;
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(250);

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.\\d +(\\d{3})\\b");
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length:\\s*(\\d{1,18})");
    private static final Pattern CHUNKED = Pattern.compile("(?i)transfer-encoding:.*chunked");
    private static final Pattern CHUNK_SIZE = Pattern.compile("\\p{XDigit}{1,15}");

    /** A long body is left out: it is a web page, and its cut end could be half of a secret. */
    record Response(int status, String body) {}

    private final URI url;
    private final boolean isTls;
    private final int port;
    private final Supplier<SSLSocketFactory> tls;

    /** Loaded by the first HTTPS check. Only Java's default context presents the client certificate of its key store. */
    private static final class DefaultTls {
        static final SSLSocketFactory SOCKETS = System.getProperty("javax.net.ssl.keyStore") == null
                ? Authorities.of(System.getenv()).sockets()
                : (SSLSocketFactory) SSLSocketFactory.getDefault();
    }

    CheckRequest(URI url) {
        this(url, () -> DefaultTls.SOCKETS);
    }

    CheckRequest(URI url, Supplier<SSLSocketFactory> tls) {
        this.tls = tls;
        this.url = URI.create(url.toASCIIString());
        this.isTls = url.getScheme().equalsIgnoreCase("https");
        int defaultPort = isTls ? 443 : 80;
        this.port = url.getPort() < 0 ? defaultPort : url.getPort();
    }

    /** Returns the first response. The addresses share the time to connect; the caller must limit the rest. */
    Response send(Duration connectTimeout) throws IOException {
        Set<InetAddress> addresses = addresses();
        int shareMillis = Math.clamp(connectTimeout.toMillis() / addresses.size(), 1, Integer.MAX_VALUE);
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : addresses) {
            boolean isConnected = false;
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.setSoLinger(true, 0);
                socket.connect(new InetSocketAddress(address, port), shareMillis);
                isConnected = true;
                return exchange(isTls ? secure(socket) : socket);
            } catch (IOException e) {
                if (isConnected) failures.addFirst(e); // says more than another address's refusal
                else failures.addLast(e);
            }
        }
        throw failures.getFirst();
    }

    /** As in curl and browsers, {@code localhost} has both loopback addresses, even if the hosts file lists only one. */
    private Set<InetAddress> addresses() throws UnknownHostException {
        Set<InetAddress> addresses = new LinkedHashSet<>(List.of(InetAddress.getAllByName(url.getHost())));
        if (url.getHost().equalsIgnoreCase("localhost"))
            addresses.addAll(List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1")));
        return addresses;
    }

    private Socket secure(Socket plain) throws IOException {
        SSLSocket socket = (SSLSocket) tls.get().createSocket(plain, url.getHost(), port, /* autoClose= */ false);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private Response exchange(Socket socket) throws IOException {
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        String request = "GET " + path + query + " HTTP/1.1\r\nHost: " + url.getRawAuthority()
                + "\r\nUser-Agent: fileswarm\r\nAccept: */*\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        InputStream in = new BufferedInputStream(socket.getInputStream());
        Response response = readResponse(in);
        while (response.status() / 100 == 1) response = readResponse(in);
        awaitClose(socket);
        return response;
    }

    private static Response readResponse(InputStream in) throws IOException {
        int status = Integer.parseInt(readLine(in, STATUS_LINE).group(1));
        long lengthBytes = Long.MAX_VALUE;
        boolean isChunked = false;
        for (String header = readLine(in); !header.isEmpty(); header = readLine(in)) {
            Matcher length = CONTENT_LENGTH.matcher(header);
            if (length.matches()) lengthBytes = Long.parseLong(length.group(1));
            if (CHUNKED.matcher(header).matches()) isChunked = true;
        }
        if (status / 100 == 1 || status == 204 || status == 304) return new Response(status, "");
        byte[] body = isChunked ? readChunks(in) : in.readNBytes((int) Math.min(lengthBytes, MAX_BODY_BYTES));
        return new Response(status, body.length < MAX_BODY_BYTES ? new String(body, StandardCharsets.UTF_8) : "");
    }

    private static byte[] readChunks(InputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            long sizeBytes = Long.parseLong(readLine(in, CHUNK_SIZE).group(), 16);
            body.writeBytes(in.readNBytes((int) Math.min(sizeBytes, MAX_BODY_BYTES)));
            if (sizeBytes == 0 || body.size() >= MAX_BODY_BYTES) return body.toByteArray();
            String _ = readLine(in);
        }
    }

    private static Matcher readLine(InputStream in, Pattern expected) throws IOException {
        String line = readLine(in);
        if (line.isEmpty()) throw new EOFException("the server closed the connection");
        Matcher matcher = expected.matcher(line);
        if (!matcher.lookingAt()) throw new IOException("the response is not HTTP");
        return matcher;
    }

    /** Empty at the end of the input. */
    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            if (line.length() == MAX_LINE_BYTES) throw new IOException("a line of the response is too long");
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** A server logs an error if the reset arrives while it still writes. */
    private static void awaitClose(Socket socket) {
        long deadlineNanos = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        byte[] discarded = new byte[MAX_BODY_BYTES];
        try {
            socket.setSoTimeout((int) CLOSE_TIMEOUT.toMillis());
            while (System.nanoTime() - deadlineNanos < 0) {
                if (socket.getInputStream().read(discarded) < 0) return;
            }
        } catch (IOException e) {
            // The response has arrived, and counts.
        }
    }
}
