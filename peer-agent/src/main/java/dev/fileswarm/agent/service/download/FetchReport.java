package dev.fileswarm.agent.service.download;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.event.Transports;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.nio.file.Path;
import java.util.List;

/**
 * What a download came to.
 *
 * @param file the file's absolute path; the unfinished file where only some chunks are there
 * @param complete whether every chunk is there now
 * @param heldChunks how many chunks are there now
 * @param bytes verified bytes that came over the network in this call
 * @param duplicateBytes bytes that came twice
 * @param lastByte the value of the content's last byte, 0 to 255; null where it is not there
 * @param reusedBytes bytes that did not have to be fetched, since this machine had them or they are zeros
 * @param wireBytes what the fetched blocks took on the network, after compression and with a tree's index
 * @param tree the tree of which the content is the body; null for a plain file
 */
public record FetchReport(
        String content,
        String file,
        boolean complete,
        int heldChunks,
        int chunks,
        long size,
        long bytes,
        long duplicateBytes,
        double seconds,
        Integer lastByte,
        List<PeerShare> peers,
        Transports transports,
        long reusedBytes,
        long wireBytes,
        @JsonInclude(JsonInclude.Include.NON_NULL) TreeReport tree) {
    public FetchReport(
            String content,
            String file,
            boolean complete,
            int heldChunks,
            int chunks,
            long size,
            long bytes,
            long duplicateBytes,
            double seconds,
            Integer lastByte,
            List<PeerShare> peers,
            Transports transports) {
        this(
                content,
                file,
                complete,
                heldChunks,
                chunks,
                size,
                bytes,
                duplicateBytes,
                seconds,
                lastByte,
                peers,
                transports,
                0,
                0,
                null);
    }

    /** The report of a target that already had the wanted chunks. */
    public static FetchReport alreadyThere(FetchRequest request, int heldChunks, Integer lastByte) {
        ChunkLayout layout = request.contentId().layout();
        return new FetchReport(
                request.content(),
                request.target().toString(),
                true,
                heldChunks,
                layout.chunkCount(),
                layout.sizeBytes(),
                0,
                0,
                0.001,
                lastByte,
                List.of(),
                null);
    }

    public FetchReport withSavings(long reused, long onWire) {
        return new FetchReport(
                content,
                file,
                complete,
                heldChunks,
                chunks,
                size,
                bytes,
                duplicateBytes,
                seconds,
                lastByte,
                peers,
                transports,
                reused,
                onWire,
                tree);
    }

    /** The report of a body as that of its tree, which is complete at the path. */
    public FetchReport ofTree(Path path, TreeReport delivered) {
        return new FetchReport(
                content,
                path.toString(),
                true,
                heldChunks,
                chunks,
                size,
                bytes,
                duplicateBytes,
                seconds,
                null,
                peers,
                transports,
                reusedBytes,
                wireBytes,
                delivered);
    }
}
