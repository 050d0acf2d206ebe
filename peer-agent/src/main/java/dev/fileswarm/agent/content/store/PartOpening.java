package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.BitSet;
import java.util.Optional;

/**
 * What is found when an unfinished file is opened.
 *
 * @param unchecked chunks that an earlier run claims, and that count once they were checked
 * @param isBlank whether the data has just been created, and so is all zeros
 */
record PartOpening(
        PartData file,
        PartMap map,
        PartChunks chunks,
        Optional<Manifest> manifest,
        ChunkSet unchecked,
        boolean isBlank) {
    static PartOpening open(PartNames names, String fileName, ContentId content, Umask umask) throws IOException {
        Volume volume = new Volume(names.target().getParent());
        volume.requireName(fileName);
        volume.requireFileSize(fileName, content.sizeBytes());
        boolean isThere = PlainFiles.requirePlainOrAbsent(names.data());
        if (isThere) PlainFiles.requireNoOtherName(names.data(), names.target());
        return lock(names, fileName, content, isThere, map -> recoverFile(names, content, map, isThere, umask));
    }

    /** Opens data that is not one file. None of its chunks is trusted before it has been checked. */
    static PartOpening open(PartNames names, String fileName, ContentId content, PartData.Opener opener)
            throws IOException {
        new Volume(names.target().getParent()).requireName(fileName);
        boolean isThere = Files.exists(names.data(), LinkOption.NOFOLLOW_LINKS);
        return lock(names, fileName, content, isThere, map -> {
            PartData data = opener.open(names.data());
            try {
                return recover(
                        content,
                        map,
                        data,
                        isThere,
                        ChunkSet.none(content.layout().chunkCount()));
            } catch (IOException | RuntimeException | Error e) {
                data.close();
                throw e;
            }
        });
    }

    private interface Recovery {
        PartOpening with(PartMap map) throws IOException;
    }

    private static PartOpening lock(
            PartNames names, String fileName, ContentId content, boolean isThere, Recovery recovery)
            throws IOException {
        PartMap map = PartMap.open(names.map(), content, fileName);
        try {
            if (!isThere && !map.isFresh()) map.reset();
            return recovery.with(map);
        } catch (IOException | RuntimeException | Error e) {
            if (!isThere) names.delete();
            map.close();
            throw e;
        }
    }

    private static PartOpening recoverFile(
            PartNames names, ContentId content, PartMap map, boolean isThere, Umask umask) throws IOException {
        SteadyFile file =
                isThere ? SteadyFile.openForWriting(names.data()) : SteadyFile.create(names.data(), umask.forNewFile());
        try {
            PartData data = new SingleFileData(names.data(), file, new BulkWriter(new Writeback()));
            long foundBytes = file.size();
            ChunkSet trusted = foundBytes == content.sizeBytes()
                    ? map.trusted(data.mark())
                    : ChunkSet.none(content.layout().chunkCount());
            file.resize(content.sizeBytes());
            return recover(content, map, data, foundBytes > 0, trusted);
        } catch (IOException | RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }

    private static PartOpening recover(ContentId content, PartMap map, PartData data, boolean hasData, ChunkSet trusted)
            throws IOException {
        ChunkLayout layout = content.layout();
        PartChunks chunks = new PartChunks(layout, data, map);
        if (map.isFresh() && hasData) chunks.claimAll(); // its map is gone, so anything may have come
        chunks.trust(trusted);
        ChunkSet unchecked = map.claimed();
        unchecked.removeAll(trusted);
        if (!map.isFresh() || hasData) resume(layout, map, chunks, trusted, unchecked);
        return new PartOpening(data, map, chunks, manifest(content, map), unchecked, !hasData);
    }

    /** Finds the chunks that have all their blocks, which are to be checked too, and those that have some. */
    private static void resume(
            ChunkLayout layout, PartMap map, PartChunks chunks, ChunkSet trusted, ChunkSet unchecked) {
        for (int index = 0; index < layout.chunkCount(); index++) {
            ChunkIndex chunk = new ChunkIndex(index);
            if (trusted.contains(chunk) || unchecked.contains(chunk)) continue;
            BitSet blocks = map.blocks(index);
            int blockCount = layout.blockCount(chunk);
            blocks.clear(blockCount, Math.max(blockCount, blocks.length()));
            if (blocks.cardinality() == blockCount) unchecked.add(chunk);
            else if (!blocks.isEmpty()) chunks.resume(chunk, blocks);
        }
    }

    /** What an earlier run kept is proven anew, so damage to the map is found. */
    private static Optional<Manifest> manifest(ContentId content, PartMap map) {
        Optional<Manifest> fromId = Manifests.fromIdAlone(content);
        if (fromId.isPresent()) return fromId;
        try {
            return Optional.of(Manifests.prove(content, map.manifest()));
        } catch (UnprovenException e) {
            return Optional.empty();
        }
    }
}
