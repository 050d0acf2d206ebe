package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.peer.transfer.FileChangedException;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.agent.swarm.library.FileCheck;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A shared file as a source: all of it, as long as it is what was hashed. */
final class SharedFile implements ContentSource {
    private final SharedEntry entry;
    private final Supplier<Optional<Manifest>> manifest;
    private final OpenFiles openFiles;
    private final Consumer<SharedEntry> onChange;
    private final DoubtedFiles doubted;

    /**
     * @param manifest is asked each time, as all manifests together would need too much memory. It is empty once the file is withdrawn
     * @param onChange hears that the file was found changed or gone
     * @param doubted reads it again where that is not certain
     */
    SharedFile(
            SharedEntry entry,
            Supplier<Optional<Manifest>> manifest,
            OpenFiles openFiles,
            Consumer<SharedEntry> onChange,
            DoubtedFiles doubted) {
        this.entry = entry;
        this.manifest = manifest;
        this.openFiles = openFiles;
        this.onChange = onChange;
        this.doubted = doubted;
    }

    SharedEntry entry() {
        return entry;
    }

    Provider provider() {
        return new Provider(this, Provider.Reason.FILE, Scope.PUBLIC);
    }

    @Override
    public ContentId content() {
        return entry.content();
    }

    @Override
    public ChunkSet held() {
        return ChunkSet.all(layout().chunkCount());
    }

    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        long lengthBytes = layout().lengthOf(run);
        if (into.remaining() != lengthBytes) {
            throw new IllegalArgumentException(run + " has " + lengthBytes + " bytes, the buffer " + into.remaining());
        }
        requireUnchanged();
        read(into, layout().offsetOf(run));
        requireUnchanged(); // what changed while it was read goes nowhere
    }

    private void read(ByteBuffer into, long offset) throws IOException {
        try {
            openFiles.read(entry.path(), into, offset);
        } catch (EOFException | NoSuchFileException e) {
            throw changed();
        }
    }

    @Override
    public byte[] chunkHashes(int first, int count) throws IOException {
        return manifest.get().orElseThrow(ChunkWithdrawnException::new).slice(first, count);
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        requireUnchanged();
        return BlockHasher.hashesOf(this::read, layout(), new BlockRun(chunk, first, count));
    }

    @Override
    public void doubted() {
        doubted.doubt(entry);
    }

    /**
     * Looks at size and time of change, and has the file read again where only the time is another.
     *
     * @throws FileChangedException if it is certain that this is not the file that was hashed
     * @throws FileInDoubtException until it is known whether it is
     */
    void requireUnchanged() throws IOException {
        switch (FileCheck.of(entry.path(), entry.stamp()).verdict()) {
            case UNCHANGED -> {}
            case CHANGED, MISSING -> throw changed();
            case TOUCHED -> {
                doubted.touched(entry);
                throw new FileInDoubtException(entry.name() + " was modified and is being verified");
            }
        }
    }

    private FileChangedException changed() {
        boolean isGone = Files.notExists(entry.path(), LinkOption.NOFOLLOW_LINKS);
        onChange.accept(entry);
        return new FileChangedException(isGone ? "the file was deleted" : "the file has changed since it was offered");
    }

    private ChunkLayout layout() {
        return entry.content().layout();
    }
}
