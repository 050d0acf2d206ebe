package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.Exchange;
import dev.fileswarm.agent.gateway.http.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;

/** Stores the files of a multipart form as they arrive. Not thread-safe. */
final class FormUpload extends MultiPart.AbstractPartsListener {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_HEADER_BYTES = 8 << 10;
    private static final int MAX_PARTS = 10_000;

    /** Of all file names together, which are kept for the answer. */
    private static final int MAX_NAMES_CHARS = 2_000_000;

    /** What a form may be larger than its files without being refused in advance. */
    private static final long OVERHEAD_BYTES = 1 << 20;

    private static final Set<String> PLAIN_ENCODINGS = Set.of("binary", "8bit", "7bit");
    private static final Pattern FILE_NAME = Pattern.compile(";\\s*filename", Pattern.CASE_INSENSITIVE);

    private interface Step {
        void run() throws Refusal, IOException;
    }

    private record Current(GuestPath path, PendingUpload upload, SteadyFile out) {}

    private final Drop drop;
    private final List<String> lines = new ArrayList<>();
    private final PathList.Builder arrived = new PathList.Builder();
    private @Nullable Current current;

    /** The parser swallows what its listener throws. */
    private @Nullable Exception failure;

    private boolean isComplete;
    private long namesChars;

    /** Whether the current part is a text field or a hidden file, whose content is meant to be left out. */
    private boolean isSkipped;

    private boolean isEncoded;

    /** Whether the current part's headers speak of a file or of nested parts, even if the parser finds no name. */
    private boolean announcesFile;

    private FormUpload(Drop drop) {
        this.drop = drop;
    }

    /** Returns a line for each file. A refusal names the files that have arrived before it. */
    static List<String> receive(Exchange exchange, Drop drop) throws Refusal, IOException {
        String boundary = boundaryOf(exchange.header("Content-Type").orElse(""));
        drop.makeRoom(Math.max(0, exchange.requestLength() - OVERHEAD_BYTES));
        FormUpload form = new FormUpload(drop);
        try {
            form.parse(exchange.requestBody(), boundary);
        } catch (Refusal e) {
            PathList before = form.arrived.build();
            throw before.count() == 0 ? e : e.adding("; only these files have arrived: " + before.names());
        } finally {
            form.endPart();
        }
        if (form.arrived.build().count() == 0)
            throw new Refusal(400, "the form has no file, or only hidden ones", "choose a file");
        return form.lines;
    }

    private static String boundaryOf(String contentType) throws Refusal {
        if (!MediaTypes.of(contentType).equals("multipart/form-data"))
            throw new Refusal(415, "the body is not a form with files", "curl -T FILE URL");
        String boundary;
        try {
            boundary = MultiPart.extractBoundary(contentType);
        } catch (IllegalArgumentException e) {
            boundary = null;
        }
        if (boundary == null || boundary.isEmpty())
            throw new Refusal(
                    400,
                    "the form's boundary is missing or malformed",
                    "let the client set Content-Type, as in: curl -F file=@FILE URL");
        return boundary;
    }

    private void parse(InputStream body, String boundary) throws Refusal, IOException {
        MultiPart.Parser parser = new MultiPart.Parser(boundary, this);
        parser.setPartHeadersMaxLength(MAX_HEADER_BYTES);
        parser.setMaxParts(MAX_PARTS);
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = 0; count >= 0; ) {
            count = PendingUpload.read(body, buffer);
            drop.requireLive();
            parser.parse(
                    count < 0
                            ? Content.Chunk.EOF
                            : Content.Chunk.from(ByteBuffer.wrap(buffer, 0, count), /* last= */ false));
            if (failure instanceof Refusal refusal) throw refusal;
            if (failure != null) throw failure instanceof IOException ofDisk ? ofDisk : new IOException(failure);
        }
        if (!isComplete) throw malformed();
    }

    @Override
    public void onPartBegin() {
        isEncoded = false;
        announcesFile = false;
    }

    @Override
    public void onPartHeader(String name, String value) {
        if (name.equalsIgnoreCase("Content-Transfer-Encoding"))
            isEncoded = !PLAIN_ENCODINGS.contains(value.strip().toLowerCase(Locale.ROOT));
        if (name.equalsIgnoreCase("Content-Type"))
            announcesFile |= MediaTypes.of(value).startsWith("multipart/");
        if (name.equalsIgnoreCase("Content-Disposition"))
            announcesFile |= FILE_NAME.matcher(value).find();
        try {
            super.onPartHeader(name, value);
        } catch (RuntimeException e) {
            onFailure(e);
        }
    }

    @Override
    public void onPartHeaders() {
        String name = getFileName();
        isSkipped = name == null ? getName() != null && !announcesFile : name.startsWith(".") || name.contains("/.");
        if (name == null || name.isEmpty()) return;
        attempt(() -> {
            String quoted = TreePaths.quote(name);
            namesChars += quoted.length();
            if (namesChars > MAX_NAMES_CHARS)
                throw new Refusal(
                        413,
                        "the form's file names have more than " + MAX_NAMES_CHARS + " characters",
                        "send the files in several forms");
            if (isSkipped) lines.add("left out the hidden " + quoted);
            else beginFile(name);
        });
    }

    private void beginFile(String name) throws Refusal, IOException {
        if (isEncoded)
            throw new Refusal(
                    400,
                    "the file " + TreePaths.quote(name) + " has a Content-Transfer-Encoding",
                    "send its plain bytes");
        GuestPath path = GuestPath.of(List.of(name.split("/", -1)), /* isFolder= */ false);
        PendingUpload upload = drop.begin(path, PendingUpload.UNKNOWN_LENGTH);
        current = new Current(path, upload, upload.open());
    }

    /** A browser sends an empty part without a file name for an unused input, so only content makes such a part an error. */
    @Override
    public void onPartContent(Content.Chunk chunk) {
        if (isSkipped || !chunk.hasRemaining()) return;
        Current file = current;
        attempt(() -> {
            if (file == null)
                throw new Refusal(
                        400, "the form has a file without a name", "send each file as a part with a filename");
            file.upload()
                    .write(
                            file.out(),
                            chunk.getByteBuffer().slice(),
                            file.upload().offset());
        });
    }

    @Override
    public void onPart(String name, String fileName, HttpFields headers) {
        Current file = current;
        if (file == null) return;
        attempt(() -> {
            lines.add(UploadPage.describeArrival(file.path(), file.upload().settle()));
            arrived.add(file.path().text());
            endPart();
        });
    }

    @Override
    public void onComplete() {
        isComplete = true;
    }

    @Override
    public void onFailure(Throwable cause) {
        if (failure == null) failure = malformed();
    }

    private static Refusal malformed() {
        return new Refusal(
                400, "the form is malformed, incomplete, or has over " + MAX_PARTS + " files", "send it again");
    }

    private void attempt(Step step) {
        try {
            if (failure == null) step.run();
        } catch (Refusal | IOException | RuntimeException e) {
            failure = e;
        }
    }

    private void endPart() throws IOException {
        Current file = current;
        current = null;
        if (file == null) return;
        try (SteadyFile _ = file.out()) {
            file.upload().discard();
        }
    }
}
