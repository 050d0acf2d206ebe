package dev.fileswarm.agent.content.tree.cuts;

import java.util.List;
import java.util.stream.LongStream;

/** A part of a file that is cut by itself, so that a large file can use every core. */
public record Span(long start, long end) {
    private static final long MAX_BYTES = 256 << 20;

    public static List<Span> allOf(long fileSizeBytes) {
        return LongStream.iterate(0, start -> start < fileSizeBytes, start -> start + MAX_BYTES)
                .mapToObj(start -> new Span(start, Math.min(fileSizeBytes, start + MAX_BYTES)))
                .toList();
    }

    public long lengthBytes() {
        return end - start;
    }
}
