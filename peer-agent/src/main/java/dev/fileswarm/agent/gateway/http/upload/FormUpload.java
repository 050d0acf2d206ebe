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
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;

/** Stores the files of a multipart form as they arrive. Not thread-safe. */
final class FormUpload extends MultiPart.AbstractPartsListener {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_HEADER_BYTES = 8 << 10;
    private static final int MAX_PARTS = 10_000;

    /** What a form may be larger than its files without being refused in advance. */
    private static final long OVERHEAD_BYTES = 1 << 20;

    private interface Step {
        void run() throws Refusal, IOException;
    }

    private record Current(GuestPath path, Part part, SteadyFile out) {}

    private final Drop drop;
    private final List<String> lines = new ArrayList<>();
    private final PathList.Builder arrived = new PathList.Builder();
    private @Nullable Current current;

    /** The parser swallows what its listener throws. */
    private @Nullable Exception failure;

    private boolean isComplete;

    private FormUpload(Drop drop) {
        this.drop = drop;
    }

    /** Returns a line for each file. A refusal names the files that have arrived before it. */
    static List<String> receive(Exchange exchange, Drop drop) throws Refusal, IOException {
        String boundary = exchange.header("Content-Type")
                .filter(type -> type.startsWith("multipart/form-data"))
                .map(MultiPart::extractBoundary)
                .orElseThrow(() -> new Refusal(415, "the body is not a form with files", "curl -T FILE URL"));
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

    private void parse(InputStream body, String boundary) throws Refusal, IOException {
        MultiPart.Parser parser = new MultiPart.Parser(boundary, this);
        parser.setPartHeadersMaxLength(MAX_HEADER_BYTES);
        parser.setMaxParts(MAX_PARTS);
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = 0; count >= 0; ) {
            count = Part.read(body, buffer);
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
    public void onPartHeaders() {
        String name = getFileName();
        if (name == null || name.isEmpty()) return;
        if (name.startsWith(".") || name.contains("/.")) lines.add("left out the hidden " + TreePaths.quote(name));
        else
            attempt(() -> {
                GuestPath path = GuestPath.of(List.of(name.split("/", -1)), /* isFolder= */ false);
                Part part = drop.begin(path, Part.UNKNOWN_LENGTH);
                current = new Current(path, part, part.open());
            });
    }

    @Override
    public void onPartContent(Content.Chunk chunk) {
        Current file = current;
        if (file != null)
            attempt(() -> file.part()
                    .write(
                            file.out(),
                            chunk.getByteBuffer().slice(),
                            file.part().offset()));
    }

    @Override
    public void onPart(String name, String fileName, HttpFields headers) {
        Current file = current;
        if (file == null) return;
        attempt(() -> {
            lines.add(UploadPage.describeArrival(file.path(), file.part().settle()));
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
            file.part().discard();
        }
    }
}
