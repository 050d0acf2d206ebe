package dev.fileswarm.agent.sync.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.chain.CheckpointWriter;
import dev.fileswarm.agent.download.tree.ChainVersions;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps and serves the checkpoint of a sync's chain, from which a new member starts. Thread-safe. */
@NullMarked
public final class ServedCheckpoint implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServedCheckpoint.class);

    private final Path folder;
    private final ChainVersions chains;
    private final Library library;
    private final ExecutorService background = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("fetch a checkpoint").factory());

    @GuardedBy("this")
    private final Map<ScopedContent, Library.Registration> served = new HashMap<>();

    @GuardedBy("this")
    private ChainPosition.@Nullable Checkpoint followed;

    @GuardedBy("this")
    private Scope followedScope = Scope.PUBLIC;

    public ServedCheckpoint(Path folder, ChainVersions chains, Library library) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.chains = chains;
        this.library = library;
    }

    public Path fileOf(ContentId content) {
        return folder.resolve(content.toString());
    }

    ContentId addEmptyIndex() throws IOException {
        Path draft = folder.resolve("draft");
        Files.deleteIfExists(draft);
        try (CheckpointWriter out = new CheckpointWriter(draft)) {
            out.finish(List.of());
        }
        ContentId content = new StreamHasher().hash(draft);
        SteadyFile.sync(draft);
        DurableFiles.rename(draft, fileOf(content));
        return content;
    }

    /** Gets and serves a checkpoint's contents, for the readers of a version. */
    void require(ArtifactVersion version, ChainPosition.Checkpoint checkpoint)
            throws AgentException, IOException, InterruptedException {
        if (!has(checkpoint)) {
            for (MetadataSource source : chains.contentsOf(checkpoint, version))
                source.copyTo(fileOf(source.content()));
            if (!has(checkpoint))
                throw ErrorCode.NO_SOURCE.exception(
                        "no machine that is online has the list of the files of " + version.reference(),
                        "it arrives when a member is back");
        }
        for (ContentId content : checkpoint.contents()) serve(new ScopedContent(content, version.scope()));
    }

    private boolean has(ChainPosition.Checkpoint checkpoint) throws IOException, InterruptedException {
        for (ContentId content : checkpoint.contents()) {
            if (!new MetadataSource(content, fileOf(content)).isIntact()) return false;
        }
        return true;
    }

    private synchronized void serve(ScopedContent content) {
        if (!background.isShutdown())
            served.computeIfAbsent(
                    content,
                    _ -> library.serve(
                            new MetadataSource(content.id(), fileOf(content.id())).provider(content.scope())));
    }

    /** Turns to the checkpoint of the tag's version in the background. After a failure, the next call tries again. */
    synchronized void follow(ArtifactVersion version, ChainPosition.Checkpoint checkpoint) {
        if (checkpoint.equals(followed) && version.scope().equals(followedScope)) return;
        followed = checkpoint;
        followedScope = version.scope();
        background.execute(() -> {
            try {
                require(version, checkpoint);
                dropAllBut(checkpoint);
            } catch (AgentException | IOException e) {
                log.info("the checkpoint of {} is not served: {}", version.reference(), e.getMessage());
                forgetFollowed();
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private synchronized void forgetFollowed() {
        followed = null;
    }

    private synchronized void dropAllBut(ChainPosition.Checkpoint kept) throws IOException {
        if (!kept.equals(followed)) return;
        for (ScopedContent content : List.copyOf(served.keySet())) {
            if (content.id().equals(kept.index()) || content.id().equals(kept.annex())) continue;
            Objects.requireNonNull(served.remove(content)).close();
            Files.deleteIfExists(fileOf(content.id()));
        }
    }

    @Override
    public void close() {
        background.shutdownNow();
        background.close();
        synchronized (this) {
            served.values().forEach(Library.Registration::close);
        }
    }
}
