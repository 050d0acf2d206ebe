package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.artifact.Changes;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.content.tree.chain.Replay;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the indexes of versions that are changes. It reads the changes from the tracker, back to a version whose index is cached or else
 * to the checkpoint, and fetches that from peers. Thread-safe.
 */
@NullMarked
final class ChainIndexes {
    private static final Logger log = LoggerFactory.getLogger(ChainIndexes.class);

    /** Fetches a content of a checkpoint into a file. */
    interface Fetch {
        void fetch(ContentId content, Path file) throws AgentException, IOException, InterruptedException;
    }

    private final IndexCache cache;
    private final Changes changes;
    private final KeyedLock<Path> deriving = new KeyedLock<>();

    ChainIndexes(IndexCache cache, Changes changes) {
        this.cache = cache;
        this.changes = changes;
    }

    /** Creates the index file in one step. */
    void derive(TreeRequest version, Path file, Fetch fetch) throws AgentException, IOException, InterruptedException {
        try (KeyedLock.Held _ = deriving.acquire(file)) {
            if (Files.exists(file)) return;
            Deque<byte[]> oldestFirst = new ArrayDeque<>();
            ChainPosition start = changes.readBack(version.artifact(), linkOf(version), (change, position) -> {
                oldestFirst.push(change);
                return !position.followsCheckpoint()
                        && !isCached(position.parent().tree(), version.scope());
            });
            Path base = start.followsCheckpoint()
                    ? fileOf(start.checkpoint().index(), version.scope(), fetch)
                    : cache.fileOf(start.parent().tree(), version.scope());
            Path draft = Files.createTempFile(cache.folder(), "next", "");
            try {
                DurableFiles.renameUnsynced(Files.write(draft, oldestFirst.getLast()), cache.fileOfChange(version));
                replay(version, base, Annex.NONE, oldestFirst, draft);
                IndexSeal.seal(version.id(), draft);
                DurableFiles.renameUnsynced(draft, file);
            } finally {
                Files.deleteIfExists(draft);
            }
        }
    }

    /** Makes a version a checkpoint: caches its index and its annex, and returns the position of the change that names them. */
    ChainPosition checkpointAt(TreeRequest version, Fetch fetch)
            throws AgentException, IOException, InterruptedException {
        Deque<byte[]> oldestFirst = new ArrayDeque<>();
        ChainPosition start = changes.readBack(version.artifact(), linkOf(version), (change, position) -> {
            oldestFirst.push(change);
            return !position.followsCheckpoint();
        });
        ContentId formerAnnex = start.checkpoint().annex();
        Annex annex = formerAnnex == null ? Annex.NONE : Annex.read(fileOf(formerAnnex, version.scope(), fetch));
        Path base = fileOf(start.checkpoint().index(), version.scope(), fetch);
        Path draft = Files.createTempFile(cache.folder(), "next", "");
        try {
            Annex next = replay(version, base, annex, oldestFirst, draft);
            ContentId index = keep(draft, version.scope());
            next.write(draft);
            return ChainPosition.afterCheckpoint(start.tag(), linkOf(version), index, keep(draft, version.scope()));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private ContentId keep(Path draft, Scope scope) throws IOException {
        ContentId id = new StreamHasher().hash(draft);
        DurableFiles.renameUnsynced(draft, cache.fileOfCheckpoint(new ScopedContent(id, scope)));
        return id;
    }

    private Annex replay(TreeRequest version, Path base, Annex annex, Deque<byte[]> oldestFirst, Path target)
            throws IOException {
        try (Replay replay = new Replay(base, annex, cache.folder())) {
            for (byte[] bytes = oldestFirst.poll(); bytes != null; bytes = oldestFirst.poll()) {
                Change change = ChangeFormat.decode(bytes);
                if (!replay.apply(change))
                    log.warn(
                            "the change after {}:v{} does not apply, and is skipped",
                            version.artifact(),
                            change.position().parent().number());
            }
            return replay.write(linkOf(version), target);
        }
    }

    private boolean isCached(TreeId tree, Scope scope) throws IOException {
        Path file = cache.fileOf(tree, scope);
        return Files.exists(file) && IndexSeal.isIndexOf(tree, file);
    }

    /** The change of a version. Asks the tracker only if it is not cached. */
    Change changeOf(TreeRequest version) throws AgentException, IOException {
        Path file = cache.fileOfChange(version);
        byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        if (!ChangeFormat.idOf(bytes).equals(version.id())) {
            bytes = changes.read(version.artifact(), linkOf(version));
            Files.write(Files.createDirectories(cache.folder()).resolve(file), bytes);
        }
        return ChangeFormat.decode(bytes);
    }

    /** Returns the cached file of a checkpoint's content, which is fetched if necessary. */
    Path fileOf(ContentId content, Scope scope, Fetch fetch) throws AgentException, IOException, InterruptedException {
        if (content.sizeBytes() > TreeLimits.MAX_INDEX_BYTES)
            throw new InvalidIndexException("its checkpoint is too large");
        Files.createDirectories(cache.folder());
        Path file = cache.fileOfCheckpoint(new ScopedContent(content, scope));
        if (!IndexCache.isIntact(file, content)) fetch.fetch(content, file);
        return file;
    }

    private static ChainPosition.Parent linkOf(TreeRequest version) {
        return new ChainPosition.Parent(version.version(), version.id());
    }
}
