package dev.fileswarm.agent.content.store;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.BitSet;

/** How much of an unfinished file has come, as its map says; whether it is right shows when the file is opened. */
final class ReceivedBytes {
    /** The note in a staging folder that has the bytes which have come file by file. */
    static final String BY_FILE = "received-bytes";

    private ReceivedBytes() {}

    /** Returns 0 for a single file, and for a staging folder without that note. */
    static long byFile(Path data) {
        try {
            return Files.isRegularFile(data.resolve(BY_FILE))
                    ? Long.parseLong(Files.readString(data.resolve(BY_FILE)))
                    : 0;
        } catch (IOException | NumberFormatException lostInAPowerCut) {
            return 1;
        }
    }

    /** Of a file that is open here. */
    static long of(ChunkLayout layout, PartMap map) {
        long bytes = 0;
        for (int index = 0; index < layout.chunkCount(); index++)
            bytes += layout.lengthOf(new ChunkIndex(index), map.blocks(index));
        return bytes;
    }

    /** Of a file that is not open in this process: closing the map here would end the lock that this process has on it. */
    static long ofClosed(PartNames names, String fileName, ContentId content) throws IOException {
        if (!Files.exists(names.data(), LinkOption.NOFOLLOW_LINKS)) return 0;
        if (!PlainFiles.requirePlainOrAbsent(names.map())) return 0;
        ChunkLayout layout = content.layout();
        MapLayout places = MapLayout.of(layout);
        if (Files.size(names.map()) != places.totalBytes()) return 0;
        try (InputStream map = new BufferedInputStream(Files.newInputStream(names.map(), LinkOption.NOFOLLOW_LINKS))) {
            MapHeader header = MapHeader.decode(map.readNBytes(MapLayout.HEADER_BYTES));
            if (!new MapHeader(content.toString(), fileName).equals(header)) return 0;
            map.skipNBytes(places.blocks(0) - MapLayout.HEADER_BYTES);
            long bytes = byFile(names.data());
            for (int index = 0; index < layout.chunkCount(); index++) {
                BitSet blocks = BitSet.valueOf(map.readNBytes(places.blockBytesPerChunk()));
                bytes += layout.lengthOf(new ChunkIndex(index), blocks);
            }
            return bytes;
        }
    }
}
