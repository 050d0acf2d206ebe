package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.agent.gateway.http.Exchange;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request of the tus protocol, version 1.0, with its extensions for creation and termination.
 *
 * <p>A client that derives its id from a file's attributes may find the upload of another file. The headers that start with
 * {@code Fileswarm-} let it prove that every byte is its own: it compares the bytes that it has not sent, and names the instance of
 * the upload in each further request.
 */
record TusUpload(Exchange exchange, Drop drop) {
    private static final String VERSION = "1.0.0";
    private static final String BODY_TYPE = "application/offset+octet-stream";
    private static final String INSTANCE = "Fileswarm-Instance";
    private static final String METHOD_OVERRIDE = "X-HTTP-Method-Override";

    /** No guest's file can have this name. */
    private static final String FOLDER = ".tus";

    static boolean isAskedFor(Exchange exchange, List<String> names) {
        if (exchange.method().equals("PUT") && exchange.header(METHOD_OVERRIDE).isEmpty()) return false;
        return exchange.method().equals("OPTIONS")
                || exchange.header("Tus-Resumable").isPresent()
                || names.indexOf(FOLDER) == 0;
    }

    /** Sets the headers that every answer to a tus client has, also a refusal. */
    static void announce(Exchange exchange) {
        exchange.setHeader("Tus-Resumable", VERSION);
        exchange.setHeader("Tus-Version", VERSION);
    }

    void answer(List<String> names) throws Refusal, IOException {
        String method = exchange.header(METHOD_OVERRIDE).orElse(exchange.method());
        if (method.equals("OPTIONS")) {
            exchange.setHeader("Tus-Extension", "creation,creation-with-upload,termination");
            exchange.setHeader("Tus-Max-Size", Long.toString(drop.limits().maxBytes()));
            exchange.setStatus(204);
        } else if (!exchange.header("Tus-Resumable").equals(Optional.of(VERSION))) {
            throw new Refusal(
                    412, "only tus " + VERSION + " is supported", "send the header Tus-Resumable: " + VERSION);
        } else if (names.isEmpty() && method.equals("POST")) {
            create();
        } else if (names.size() == 2 && names.getFirst().equals(FOLDER)) {
            resume(method, names.getLast());
        } else {
            throw unknown();
        }
    }

    /** With the client's own id, a repeated request finds its upload, so a lost answer makes no second file. */
    private void create() throws Refusal, IOException {
        refuseExtension("Upload-Concat", "send the file as one upload, without parallelUploads");
        refuseExtension("Upload-Defer-Length", "send Upload-Length, or pipe the file: curl -T - URL/NAME");
        long length = number("Upload-Length");
        GuestPath path =
                GuestPath.parse(metadata("filename").orElse(metadata("name").orElse("upload")));
        if (exchange.requestLength() > length || (path.name() == null && length > 0)) throw PendingUpload.tooLong();
        Optional<String> id = metadata("id");
        String key = Digest.sha256(path.text() + "\n" + length + "\n"
                        + id.orElseGet(() -> UUID.randomUUID().toString()))
                .toString();
        Creation creation = Creation.of(exchange.header("Upload-Metadata").orElse(""), path);
        PendingUpload upload = drop.begin(key, path, length, creation).orElse(null);
        boolean isResumed = upload == null || upload.offset() > 0;
        exchange.setHeader("Fileswarm-Resumed", Boolean.toString(isResumed));
        exchange.setHeader(INSTANCE, creationOf(key, upload).instance());
        if (upload != null) upload.markActive();
        try {
            if (upload != null && !isResumed && hasData()) upload.receive(exchange.requestBody(), 0);
        } catch (Refusal | IOException e) {
            if (upload != null && id.isEmpty()) upload.discard(); // the client has no way to find it again
            throw e;
        }
        // Relative, so that it holds both behind a proxy's prefix and without it.
        exchange.setHeader(
                "Location", (exchange.hasTrailingSlash() ? "" : exchange.path().getLast() + "/") + FOLDER + "/" + key);
        report(201, upload == null ? length : upload.settle());
    }

    private void refuseExtension(String header, String advice) throws Refusal {
        if (exchange.header(header).isPresent())
            throw new Refusal(400, "this link does not support the tus header " + header, advice);
    }

    private void resume(String method, String key) throws Refusal, IOException {
        PendingUpload upload = drop.find(key).orElse(null);
        long length = upload != null ? upload.length() : receipt(key).length();
        String instance = creationOf(key, upload).instance();
        if (!exchange.header(INSTANCE).orElse(instance).equals(instance))
            throw new Refusal(409, "another upload has replaced this one", "start it again, with a POST to the link");
        if (upload != null) upload.markActive();
        switch (method) {
            case "HEAD" -> describe(key, upload, length);
            case "PATCH" -> append(upload, length);
            case "DELETE" -> {
                if (upload == null)
                    throw new Refusal(409, "that file has arrived", "ask the link's owner to delete it");
                upload.discard();
                exchange.setStatus(204);
                return;
            }
            default -> throw unknown();
        }
        report(method.equals("HEAD") ? 200 : 204, upload == null ? length : upload.settle());
    }

    private Receipt receipt(String key) throws Refusal {
        return drop.allowance().receipt(key).orElseThrow(TusUpload::unknown);
    }

    private Creation creationOf(String key, @Nullable PendingUpload upload) throws Refusal {
        if (upload != null) return Optional.ofNullable(upload.creation()).orElseThrow(TusUpload::unknown);
        Receipt.Details details = receipt(key).details();
        return details == null ? new Creation(key, "") : details.creation();
    }

    private void describe(String key, @Nullable PendingUpload upload, long length) throws Refusal, IOException {
        exchange.setHeader("Upload-Length", Long.toString(length));
        String metadata = creationOf(key, upload).metadata();
        if (!metadata.isEmpty()) exchange.setHeader("Upload-Metadata", metadata);
        if (upload != null && exchange.header("Fileswarm-Paused").equals(Optional.of("true"))) upload.pause();
        Optional<String> compared = exchange.header(Block.HEADER);
        if (compared.isEmpty()) return;
        Block block = Block.parse(compared.get());
        boolean isEqual = upload != null ? upload.holds(block) : drop.folder().holds(receipt(key), block);
        exchange.setHeader("Fileswarm-Equal", Boolean.toString(isEqual));
    }

    private void append(@Nullable PendingUpload upload, long length) throws Refusal, IOException {
        if (!hasData()) throw new Refusal(415, "the body has another type", "send it as " + BODY_TYPE);
        long offset = number("Upload-Offset");
        if (upload != null) upload.requireOffset(offset);
        else if (offset != length) throw new Refusal(409, "that file has arrived", "ask for its offset with HEAD");
        if (exchange.requestLength() > length - offset) throw PendingUpload.tooLong();
        if (upload != null) upload.receive(exchange.requestBody(), offset);
        else if (PendingUpload.read(exchange.requestBody(), new byte[1]) > 0) throw PendingUpload.tooLong();
    }

    private void report(int status, long offset) {
        exchange.setHeader("Upload-Offset", Long.toString(offset));
        exchange.setStatus(status);
    }

    private boolean hasData() {
        return MediaTypes.of(exchange.header("Content-Type").orElse("")).equals(BODY_TYPE);
    }

    private long number(String header) throws Refusal {
        return exchange.header(header)
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElseThrow(() -> new Refusal(
                        400, "the header " + header + " is missing or malformed", "send a number of bytes"));
    }

    private Optional<String> metadata(String key) throws Refusal {
        try {
            return Stream.of(exchange.header("Upload-Metadata").orElse("").split(",", -1))
                    .map(pair -> pair.strip().split(" ", 2))
                    .filter(pair -> pair.length == 2 && pair[0].equals(key))
                    .map(pair -> new String(Base64.getDecoder().decode(pair[1]), StandardCharsets.UTF_8))
                    .findFirst();
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "the metadata \"" + key + "\" is not Base64", "encode it as tus specifies");
        }
    }

    private static Refusal unknown() {
        return new Refusal(404, "no such upload", "start it again, with a POST to the link");
    }
}
