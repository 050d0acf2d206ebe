package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.TreeEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Reads the untrusted header of a safetensors file: a little-endian length, then JSON that locates each tensor after it. */
final class Safetensors {
    private static final int MAX_HEADER_BYTES = 8 << 20;
    private static final JsonFactory JSON = new JsonFactory();

    /** The bytes of a tensor, at an offset in the content that contains its file. */
    record Tensor(int nameHash, long offset, long lengthBytes) {}

    private Safetensors() {}

    /** Where the tensors of a file start in its content. */
    static long dataOffset(BlockReader content, TreeEntry.File file) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        content.read(prefix, file.bodyOffset());
        long headerBytes = prefix.getLong(0);
        if (headerBytes <= 0 || headerBytes > Math.min(MAX_HEADER_BYTES, file.sizeBytes() - Long.BYTES)) {
            throw new IOException(file.path() + " has no safetensors header");
        }
        return file.bodyOffset() + Long.BYTES + headerBytes;
    }

    /** The tensors that lie inside the file, by offset. Empty if the header is unreadable or malformed. */
    static List<Tensor> tensorsOf(BlockReader content, TreeEntry.File file) {
        try {
            long headerOffset = file.bodyOffset() + Long.BYTES;
            long dataOffset = dataOffset(content, file);
            byte[] header = new byte[(int) (dataOffset - headerOffset)];
            content.read(ByteBuffer.wrap(header), headerOffset);
            return parse(header, dataOffset, file.bodyEnd() - dataOffset);
        } catch (IOException | JacksonException e) {
            return List.of();
        }
    }

    private static List<Tensor> parse(byte[] header, long dataOffset, long dataBytes) {
        List<Tensor> tensors = new ArrayList<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), header)) {
            String name = "";
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.START_OBJECT) name = String.valueOf(json.currentName());
                if (token != JsonToken.START_ARRAY || !"data_offsets".equals(json.currentName())) continue;
                long start = json.nextLongValue(-1);
                long end = json.nextLongValue(-1);
                if (0 <= start && start < end && end <= dataBytes)
                    tensors.add(new Tensor(name.hashCode(), dataOffset + start, end - start));
            }
        }
        tensors.sort(Comparator.comparingLong(Tensor::offset));
        return tensors;
    }
}
