package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.gateway.http.format.Escape;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** One request and its response. Writes block. Not thread-safe. */
public final class Exchange {
    private static final int MAX_BODY_BYTES = 256 * 1024;
    private static final int TEXT_BUFFER_BYTES = 64 * 1024;

    /** Keeps the headers within the 4 KiB that nginx accepts from a server by default. */
    private static final int MAX_ERROR_HEADER_CHARS = 1_024;

    private static final Pattern UNSAFE_IN_HEADER = Pattern.compile("[^ -~]");
    private static final Pattern UNSAFE_IN_FILE_NAME = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\"\\\\/;]");

    /** The body of a response, which is written as it is made. */
    @FunctionalInterface
    public interface Text {
        void writeTo(Writer out) throws IOException;
    }

    private final Request request;
    private final Response response;
    private final @Nullable String publicUrl;
    private final Predicate<GuestLinkRecord> isRevoked;
    private final AdmittedPath path;

    private Exchange(
            Request request,
            Response response,
            @Nullable String publicUrl,
            Predicate<GuestLinkRecord> isRevoked,
            AdmittedPath path) {
        this.request = request;
        this.response = response;
        this.publicUrl = publicUrl;
        this.isRevoked = isRevoked;
        this.path = path;
    }

    /** Wraps a request whose path has not been parsed yet. */
    Exchange(Request request, Response response, @Nullable String publicUrl, Predicate<GuestLinkRecord> isRevoked) {
        this(request, response, publicUrl, isRevoked, AdmittedPath.unconfined(List.of()));
    }

    /** Returns the same exchange with another path. */
    Exchange withPath(AdmittedPath admitted) {
        return new Exchange(request, response, publicUrl, isRevoked, admitted);
    }

    /** Splits and decodes the path of the request. */
    List<String> parsePath() throws Refusal {
        String raw = rawPath();
        if (raw.equals("/")) return List.of();
        if (!raw.startsWith("/")) throw new Refusal(400, "the path does not start with \"/\"", "");
        List<String> segments = new ArrayList<>();
        for (String encoded :
                raw.substring(1, raw.length() - (hasTrailingSlash() ? 1 : 0)).split("/", -1)) {
            String segment = decode(encoded.replace("+", "%2B"))
                    .orElseThrow(() -> new Refusal(400, "the path has a malformed escape", "write % as %25"));
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..") || segment.contains("\0")) {
                throw new Refusal(
                        400, "the path has an empty name, \".\", \"..\" or a NUL", "leave those out of the URL");
            }
            segments.add(segment);
        }
        return Collections.unmodifiableList(segments);
    }

    private static Optional<String> decode(String encoded) {
        try {
            return Optional.of(URLDecoder.decode(encoded, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Percent-encodes one segment of a path. */
    public static String encode(String segment) {
        return Escape.segment(segment);
    }

    /** The decoded segments of the path, without the empty one after a trailing slash. A segment may contain a slash. */
    public List<String> path() {
        return path.segments();
    }

    /** See {@link AdmittedPath}. */
    int rootDepth() {
        return path.rootDepth();
    }

    /** The upload link that has admitted the request. */
    public Optional<GuestLinkRecord> uploadLink() {
        return Optional.ofNullable(path.link()).filter(link -> link.drop() != null);
    }

    /** A client that waits for {@code 100 Continue} gets that at the first read. */
    public InputStream requestBody() {
        return Content.Source.asInputStream(request);
    }

    /** Negative if the client has not declared it. */
    public long requestLength() {
        return request.getLength();
    }

    /** Null unless a stored link has admitted the request. */
    @Nullable
    GuestLinkRecord link() {
        return path.link();
    }

    /** Whether a link has admitted the request, so that the client has asked for another path than {@link #path}. */
    boolean isBelowLink() throws Refusal {
        return !parsePath().equals(path());
    }

    /** The encoded path as the client knows it: with a proxy's prefix and a link's id, and without a trailing slash. */
    String publicPath() throws Refusal {
        String prefix = publicUrl == null ? "" : URI.create(publicUrl).getRawPath();
        return parsePath().stream().map(name -> "/" + encode(name)).collect(Collectors.joining("", prefix, ""));
    }

    public void redirectToTrailingSlash() throws Refusal {
        String query = request.getHttpURI().getQuery();
        setStatus(301);
        setHeader(
                "Location",
                encode(parsePath().getLast()) + "/" + (query == null ? "" : "?" + escape(UNSAFE_IN_HEADER, query)));
    }

    public boolean hasTrailingSlash() {
        return rawPath().endsWith("/");
    }

    private String rawPath() {
        return Objects.requireNonNullElse(request.getHttpURI().getPath(), "");
    }

    /** The first well-formed value of a query parameter. */
    public Optional<String> query(String name) {
        return formValues(Objects.requireNonNullElse(request.getHttpURI().getQuery(), ""), name)
                .findFirst();
    }

    /** The form in which the client wants a folder. PROPFIND has only one. */
    Optional<String> format() {
        return isPropfind() ? Optional.empty() : query("format");
    }

    boolean asksFor(String format) {
        return format().filter(format::equals).isPresent();
    }

    /** Reads the body of a posted query as text. */
    public String readBody() throws Refusal, IOException {
        return new String(readBody(MAX_BODY_BYTES), StandardCharsets.UTF_8);
    }

    byte[] readBody(int maxBytes) throws Refusal, IOException {
        byte[] body = Content.Source.asInputStream(request).readNBytes(maxBytes + 1);
        if (body.length > maxBytes)
            throw new Refusal(413, "the query has more than " + (maxBytes >> 10) + " KiB", "send several smaller ones");
        return body;
    }

    /** The well-formed values of a field in a URL-encoded form. */
    public static Stream<String> formValues(String parameters, String name) {
        return Stream.of(parameters.split("&"))
                .map(parameter -> parameter.split("=", 2))
                .filter(parts -> parts[0].equals(name))
                .flatMap(parts -> decode(parts.length == 2 ? parts[1] : "").stream());
    }

    /** A header of the request. The values of a repeated header are joined with commas. */
    public Optional<String> header(String name) {
        List<String> values = request.getHeaders().getValuesList(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", values));
    }

    public String method() {
        return request.getMethod();
    }

    public boolean isHead() {
        return method().equals("HEAD");
    }

    boolean isOptions() {
        return method().equals("OPTIONS");
    }

    boolean isPropfind() {
        return method().equals("PROPFIND");
    }

    /** The start of every absolute URL in a response: the configured URL, else the origin that the client has reached. */
    public String baseUrl() {
        if (publicUrl != null) return publicUrl;
        return (request.isSecure() ? "https://" : "http://")
                + request.getHttpURI().getAuthority();
    }

    /** Tells clients apart as far as HTTP allows: by address and program. */
    public String client() {
        return Request.getRemoteAddr(request) + " "
                + header("User-Agent").orElse("").hashCode();
    }

    /** The host that the client has named, without the port. */
    String host() {
        return Request.getServerName(request);
    }

    /** Sets a header of the response, which is kept if the response becomes an error. */
    public void setHeader(String name, String value) {
        response.getHeaders().put(name, value);
    }

    /** Gives the reason for an error in the header that Hugging Face's clients show. The answer to HEAD has no body. */
    public void setErrorMessage(String message) {
        String value = escape(UNSAFE_IN_HEADER, message);
        setHeader("X-Error-Message", value.substring(0, Math.min(value.length(), MAX_ERROR_HEADER_CHARS)));
    }

    /** Names the file in both forms of RFC 6266. curl reads only the plain one, and takes its bytes as they are. */
    void setDisposition(String type, String name) {
        byte[] utf8 = escape(UNSAFE_IN_FILE_NAME, name).getBytes(StandardCharsets.UTF_8);
        String plain = new String(utf8, StandardCharsets.ISO_8859_1); // Jetty writes a byte for each character
        setHeader("Content-Disposition", type + "; filename=\"" + plain + "\"; filename*=UTF-8''" + encode(name));
    }

    private static String escape(Pattern unsafe, String text) {
        return unsafe.matcher(text).replaceAll(match -> encode(match.group()));
    }

    /** Whether the finished response had a file or an archive, or the last range of a file. */
    boolean hasSentEndOfFile() {
        if (!method().equals("GET") || responseHeader("Content-Disposition").isEmpty()) return false;
        String[] numbers = responseHeader("Content-Range").orElse("").split("[-/]", -1);
        return numbers.length != 3 || Long.parseLong(numbers[1]) + 1 == Long.parseLong(numbers[2]);
    }

    Optional<String> responseHeader(String name) {
        return Optional.ofNullable(response.getHeaders().get(name));
    }

    public void setStatus(int status) {
        response.setStatus(status);
    }

    /** Answers with a text. A HEAD request gets only its headers. */
    public void send(int status, String contentType, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        setStatus(status);
        setHeader("Content-Type", contentType);
        setHeader("Content-Length", Integer.toString(bytes.length));
        if (!isHead()) write(ByteBuffer.wrap(bytes));
    }

    /** The same for a text of unknown length. */
    void stream(int status, String contentType, Text text) throws IOException {
        setStatus(status);
        setHeader("Content-Type", contentType);
        if (isHead()) {
            sendHeaders();
            return;
        }
        Writer out = new BufferedWriter(
                new OutputStreamWriter(new BufferedOutputStream(body(), TEXT_BUFFER_BYTES), StandardCharsets.UTF_8));
        text.writeTo(out);
        out.flush();
    }

    /** Frames a body of unknown length. Without chunks, a client that has asked to close would take a broken response for whole. */
    void useChunkedEncoding() throws Refusal {
        if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_0) {
            throw new Refusal(505, "this response needs HTTP/1.1", "behind nginx, set proxy_http_version 1.1");
        }
        setHeader("Transfer-Encoding", "chunked");
    }

    /** Sends part of the body. The first call sends the status and the headers, and later ones fail once the request's link is revoked. */
    void write(ByteBuffer bytes) throws IOException {
        GuestLinkRecord link = link();
        if (link != null && isCommitted() && isRevoked.test(link))
            throw new IOException(link.name() + " has been revoked");
        Content.Sink.write(response, false, bytes);
    }

    /** The body as a stream, which needs no closing: the response ends when the route returns. */
    OutputStream body() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                Exchange.this.write(ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    /** Sends the headers of a response whose length is unknown, which would otherwise be reported as 0 to a HEAD request. */
    void sendHeaders() throws IOException {
        write(ByteBuffer.allocate(0));
    }

    public boolean isCommitted() {
        return response.isCommitted();
    }

    /** Replaces a response of which nothing has been sent by an error: a page for a browser, and otherwise text. */
    void sendError(AgentException failure) throws IOException {
        int status = Refusal.statusOf(failure);
        Stream.of(
                        HttpHeader.ETAG,
                        HttpHeader.CONTENT_LENGTH,
                        HttpHeader.LAST_MODIFIED,
                        HttpHeader.CONTENT_DISPOSITION,
                        HttpHeader.TRANSFER_ENCODING)
                .forEach(response.getHeaders()::remove);
        if (status != 416) response.getHeaders().remove(HttpHeader.CONTENT_RANGE);
        if ((status == 429 || status == 503) && responseHeader("Retry-After").isEmpty()) setHeader("Retry-After", "5");
        String text = failure.getMessage()
                + (failure.advice().isEmpty()
                        ? ""
                        : "\ntry: " + failure.advice().text());
        setErrorMessage(text.replace("\n", "; "));
        setHeader("Vary", "Accept");
        if (header("Accept").orElse("").contains("text/html")) GuestPage.sendError(this, status, failure);
        else send(status, "text/plain; charset=utf-8", text + "\n");
    }
}
