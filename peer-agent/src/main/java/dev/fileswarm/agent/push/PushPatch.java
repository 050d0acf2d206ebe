package dev.fileswarm.agent.push;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.hash.ChunkHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanObserver;
import dev.fileswarm.agent.folder.served.PatchFile;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.peer.delta.ZstdLibrary;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.swarm.tree.patch.PatchName;
import dev.fileswarm.agent.swarm.tree.patch.PatchPlan;
import dev.fileswarm.agent.swarm.tree.patch.PatchWriter;
import dev.fileswarm.agent.swarm.tree.reuse.LocalFile;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the patch of one push during its scan. A patch is only a hint, so no problem with it fails the push. */
final class PushPatch implements ScanObserver, Closeable {
    /** A record has eight attributes. The patch, the cut list, the scope and the writer may take one each. Only imports have others, and neither a base nor a watch. */
    private static final int MAX_OTHER_ATTRIBUTES = 4;

    private final FormerVersions formerVersions;
    private final PushRequest request;
    private final Optional<String> salt;
    private final ServedCopyFolder folder;
    private final Path draftFile;
    private final HashProgress progress;

    private FormerVersions.@Nullable Base base;
    private long baseNumber;
    private @Nullable PatchWriter writer;
    private boolean isExpected;
    private boolean isDense;
    private boolean lacksSnapshot;
    private volatile @Nullable String problem;

    PushPatch(
            FormerVersions formerVersions,
            PushRequest request,
            Optional<String> salt,
            ServedCopyFolder folder,
            HashProgress progress) {
        this.formerVersions = formerVersions;
        this.request = request;
        this.salt = salt;
        this.folder = folder;
        this.draftFile = folder.path().resolve("patch.draft");
        this.progress = progress;
    }

    @Override
    public void begin(TreeIndex draft, BlockReader body) throws InterruptedException {
        long largeBytes = 0;
        long weightBytes = 0;
        for (TreeEntry.File file : draft.largeFiles()) {
            largeBytes += file.sizeBytes();
            if (SnapshotAdvice.isWeights(file)) weightBytes += file.sizeBytes();
        }
        isExpected = request.reuse() != null || weightBytes >= PatchPlan.MIN_BYTES;
        try {
            if (largeBytes < PatchPlan.MIN_BYTES) problem = "the files are too small to need one";
            else if (request.attributes().size() <= MAX_OTHER_ATTRIBUTES) problem = start(draft, body);
        } catch (AgentException | IOException e) {
            problem = String.valueOf(e.getMessage());
        }
    }

    /** Returns why there is no patch; null if there will be one, or if that needs no explanation. */
    private @Nullable String start(TreeIndex draft, BlockReader body)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion former = formerVersions.formerVersion(request.target()).orElse(null);
        if (former == null) return request.reuse() == null ? null : "the tag has no former version";
        baseNumber = former.number();
        String name = "v" + baseNumber;
        if (!Objects.equals(salt.orElse(null), former.attributes().get(Scope.ATTRIBUTE)))
            return name + " is not private in the same way";
        if (!ZstdLibrary.isAvailable()) return "the zstd library cannot be loaded; see the agent's log";
        base = formerVersions
                .open(former, request.reuse(), progress.as("checking " + name))
                .orElse(null);
        if (base == null) return "this machine does not have " + name + "; name its files with --reuse PATH";
        PatchPlan plan = new PatchPlan(draft, body, base.files());
        if (!plan.pays()) return whyNot(plan, name);
        long spareBytes = DiskRoom.freeBytes(folder.path())
                - (request.options().snapshot() && !request.has(Flag.MOVE) ? draft.totalFileBytes() : 0);
        writer = new PatchWriter(plan, draftFile, spareBytes / 2);
        isDense = plan.isDense();
        return null;
    }

    private @Nullable String whyNot(PatchPlan plan, String name) {
        lacksSnapshot = plan.isBaseEdited() && request.reuse() == null;
        if (plan.isBaseEdited())
            return lacksSnapshot
                    ? "the files of " + name
                            + " have changed; push with --snapshot to keep each version as the next one's base"
                    : "files in " + request.reuse() + " are missing, or differ from those of " + name;
        if (plan.hasUnrelatedFiles()) return "a sample of the files does not resemble " + name;
        return plan.pathWithoutBase()
                .map(path -> name + " has no file with a name or size like that of " + TreePaths.quote(path))
                .orElse("a sample found few changed values in the files that " + name + " also has");
    }

    @Override
    public boolean expectsDenseChange() {
        return isDense;
    }

    @Override
    public void read(TreeEntry.File file, long offset, ByteBuffer bytes) {
        try {
            if (writer != null && problem == null) writer.add(file, offset, bytes);
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
    }

    /** Stores the patch in the copy's folder, after the scan. */
    Optional<PatchName> finish() throws IOException, InterruptedException {
        if (writer == null) return Optional.empty();
        try {
            writer.close();
            if (problem != null || writer.isEmpty()) return Optional.empty();
            Manifest manifest = hashDraft();
            folder.addPatch(new PatchFile(draftFile, manifest));
            return Optional.of(new PatchName(baseNumber, manifest.content()));
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
            return Optional.empty();
        } finally {
            Files.deleteIfExists(draftFile);
        }
    }

    private Manifest hashDraft() throws IOException, InterruptedException {
        ChunkLayout layout = ChunkLayout.standard(Files.size(draftFile));
        byte[] hashes = ChunkHasher.hash(
                layout, ChunkSet.all(layout.chunkCount()), new LocalFile(draftFile), progress.as("hashing the patch"));
        return new Manifest(new ContentId(MerkleTree.contentRoot(layout, hashes), layout), hashes);
    }

    /** Why there is no patch, if the user would expect one. */
    Optional<AgentEvent.Note> explanation() {
        return Optional.ofNullable(problem)
                .filter(_ -> isExpected || writer != null)
                .map(why ->
                        new AgentEvent.Note("no patch (machines still reuse unchanged data): " + why, lacksSnapshot));
    }

    @Override
    public void close() throws IOException {
        try (Closeable _ = base == null ? null : base.lease()) {
            if (writer != null) writer.close();
        }
    }
}
