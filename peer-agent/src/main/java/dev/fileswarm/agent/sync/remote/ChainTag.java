package dev.fileswarm.agent.sync.remote;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.ChangeDraft;
import dev.fileswarm.agent.artifact.Changes;
import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.artifact.TagMoves;
import dev.fileswarm.agent.artifact.VersionDraft;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.download.tree.ChainVersions;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.sync.plan.Tag;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tag of a sync at the real tracker. Its versions are changes, from the sync's first edit on. Until then, a version with a body is read
 * as its difference from the table. One thread uses it.
 */
@NullMarked
public final class ChainTag implements Tag {
    private static final Logger log = LoggerFactory.getLogger(ChainTag.class);

    /** Beyond this, a checkpoint is cheaper than the changes before it. */
    private static final long MAX_READ_BYTES = 16 << 20;

    /** Hears of each version before the table takes it. */
    public interface Listener {
        /** The table is about to take a change. Its signed record is null if the tracker no longer lists that. */
        void advancing(@Nullable ArtifactVersion signed, Version version, boolean isOwn);

        /** The table is about to have this version, to which no single change leads. */
        void jumping(@Nullable ArtifactVersion signed);
    }

    @SuppressWarnings("ArrayRecordComponent") // links are never compared
    private record Link(ChainPosition.Parent id, ChainPosition position, byte[] change) {}

    private record Right(TagMoves.Permit permit, Optional<String> salt) {}

    private final PushTarget target;
    private final ArtifactId artifact;
    private final Artifacts artifacts;
    private final ChainVersions chains;
    private final HistoryStore history;
    private final ServedCheckpoint checkpoints;
    private final Listener listener;

    private @Nullable ArtifactVersion newest;

    /** That of the newest version, if that is a change. */
    private @Nullable ChainPosition position;

    private FeedEvent.@Nullable Changed announced;
    private boolean mustAsk = true;
    private final AtomicReference<@Nullable Right> right = new AtomicReference<>();
    private boolean isRefused;
    private String message = "";

    public ChainTag(
            SyncRecord sync,
            Artifacts artifacts,
            ChainVersions chains,
            HistoryStore history,
            ServedCheckpoint checkpoints,
            Listener listener) {
        this.target = sync.pushTarget();
        this.artifact = sync.artifact();
        this.artifacts = artifacts;
        this.chains = chains;
        this.history = history;
        this.checkpoints = checkpoints;
        this.listener = listener;
    }

    /** Publishes the version without files at which a new sync begins. */
    public static void create(SyncRecord sync, Artifacts artifacts, ServedCheckpoint checkpoints)
            throws AgentException, IOException {
        Map<String, String> attributes = new HashMap<>(SyncMark.AUTOMATIC.attributes());
        artifacts.readers().saltForPush(sync.target()).ifPresent(salt -> attributes.put(Scope.ATTRIBUTE, salt));
        ContentId index = checkpoints.addEmptyIndex();
        try (TreeIndex empty = TreeIndex.open(checkpoints.fileOf(index))) {
            artifacts
                    .moves()
                    .publish(
                            sync.pushTarget(),
                            null,
                            new VersionDraft(new TreeId(index), empty.body(), 0, 0, "", attributes),
                            _ -> {});
        }
    }

    /** The tag's version when it was last read or moved. */
    public Optional<ArtifactVersion> newest() {
        return Optional.ofNullable(newest);
    }

    /** The index of the version with a body from which the tag's version is derived, if there is one. */
    public Optional<ContentId> body() {
        if (newest == null || (position == null && newest.tree().isChange())) return Optional.empty();
        return Optional.of(checkpointOfNewest())
                .filter(checkpoint -> checkpoint.annex() == null)
                .map(ChainPosition.Checkpoint::index);
    }

    /** Whether the last failure was one of publishing, so that receiving may still work. */
    public boolean isRefused() {
        return isRefused;
    }

    /** Sets the message of the next versions. */
    public void setMessage(String text) {
        message = text;
    }

    /** Asks the tracker again whether this machine may publish. Any thread may call it. */
    public boolean isWritable() throws AgentException, IOException {
        try {
            right.set(readRight());
            return true;
        } catch (AgentException e) {
            right.set(null);
            if (e.is(ErrorCode.NOT_ALLOWED)) return false;
            throw e;
        }
    }

    private Right readRight() throws AgentException, IOException {
        return new Right(
                artifacts.moves().requireWritable(target), artifacts.readers().saltForPush(target.reference()));
    }

    /** Lets the next read take a change that the tracker has sent, instead of asking for it. */
    public void expect(FeedEvent.Changed change) {
        announced = change;
    }

    /** Makes the next read ask the tracker in any case. */
    public void askNext() {
        mustAsk = true;
    }

    /** Returns whether the announced change has followed the table's head. */
    private boolean readAnnounced(PathTable table, Reader reader)
            throws AgentException, IOException, InterruptedException {
        FeedEvent.Changed event = announced;
        announced = null;
        if (event == null || mustAsk) return false;
        ChainPosition.Parent id = idOf(ArtifactVersion.of(event.tag().version()));
        byte[] bytes = Changes.verified(artifact, id, event.change());
        if (!isAt(table, Changes.positionOf(artifact, id, bytes).parent())) return false;
        TagMoves.Head tag = artifacts.moves().verified(target, event.tag());
        if (!tag.isValid()) return false;
        Change change = ChangeFormat.decode(bytes);
        newest = tag.version();
        position = change.position();
        feed(newest, versionOf(id, newest, change.restores() != 0, change.edits()), table, reader);
        checkpoints.follow(tag.version(), change.position().checkpoint());
        return true;
    }

    @Override
    public void read(PathTable table, Reader reader) throws AgentException, IOException, InterruptedException {
        isRefused = false;
        if (readAnnounced(table, reader)) return;
        TagMoves.Head tag = artifacts.moves().head(target);
        // A tracker that was restored shows an earlier move, which is merged. A stranger's version never is.
        if (!tag.isValid() && !tag.isRestored())
            throw ErrorCode.NOT_A_WRITER.exception(
                    tag.version().reference() + " is not signed by a writer", "ask the tracker's operator");
        ArtifactVersion version = tag.version();
        if (newest == null || !idOf(newest).equals(idOf(version))) position = null;
        newest = version;
        if (isAt(table, idOf(version))) {
            if (position == null && version.tree().isChange())
                position = chains.changeOf(version).position();
        } else if (version.tree().isChange()) {
            readChanges(version, table, reader, tag.isValid());
        } else {
            readBody(idOf(version), version, table, reader, tag.isValid());
        }
        checkpoints.follow(version, checkpointOfNewest());
        mustAsk = false;
    }

    private ChainPosition.Checkpoint checkpointOfNewest() {
        return (position == null
                        ? ChainPosition.first(target.tag().name(), idOf(Objects.requireNonNull(newest)))
                        : position)
                .checkpoint();
    }

    private static boolean isAt(PathTable table, ChainPosition.Parent version) {
        TableState.Head head = table.state().head();
        return head != null && head.id().equals(version);
    }

    private static ChainPosition.Parent idOf(ArtifactVersion version) {
        return new ChainPosition.Parent(version.number(), version.tree());
    }

    private void readChanges(ArtifactVersion version, PathTable table, Reader reader, boolean isValid)
            throws AgentException, IOException, InterruptedException {
        if (table.knows(Annex.Mark.of(idOf(version)))) {
            jumpTo(version, reader);
            position = chains.changeOf(version).position();
            return;
        }
        List<Link> links = readBack(version, table);
        position = links.getFirst().position;
        ChainPosition oldest = links.getLast().position;
        if (!isAt(table, oldest.parent())) {
            ArtifactVersion parent = findSigned(oldest.parent());
            if (!oldest.parent().tree().isChange()) readBody(oldest.parent(), parent, table, reader, isValid);
            else if (oldest.followsCheckpoint()) readCheckpoint(oldest, parent, table, reader);
            else
                jumpTo(
                        parent == null
                                ? artifacts
                                        .lookup()
                                        .resolve(referenceOf(oldest.parent()))
                                        .version()
                                : parent,
                        reader);
        }
        Map<ChainPosition.Parent, ArtifactVersion> signed = listSigned(version, links.size());
        for (Link link : links.reversed()) {
            Change change = ChangeFormat.decode(link.change);
            ArtifactVersion record = signed.get(link.id);
            feed(record, versionOf(link.id, record, change.restores() != 0, change.edits()), table, reader);
        }
    }

    /** Returns the changes from the newest on, back to a version that the table knows, or else to a checkpoint. */
    private List<Link> readBack(ArtifactVersion version, PathTable table) throws AgentException, IOException {
        List<Link> links = new ArrayList<>();
        AtomicLong sizeBytes = new AtomicLong();
        TableState.Head head = table.state().head();
        int lacking =
                Math.clamp(version.number() - (head == null ? 0 : head.id().number()), 1, Page.MAX_LIMIT);
        try {
            artifacts.changes().readBack(artifact, idOf(version), lacking, (change, at) -> {
                links.add(new Link(
                        links.isEmpty()
                                ? idOf(version)
                                : links.getLast().position.parent(),
                        at,
                        change));
                boolean prefersCheckpoint = sizeBytes.addAndGet(change.length) > MAX_READ_BYTES || head == null;
                return !table.knows(Annex.Mark.of(at.parent())) && !(at.followsCheckpoint() && prefersCheckpoint);
            });
        } catch (AgentException e) {
            int newestCheckpoint = (int) links.stream()
                    .takeWhile(link -> !link.position.followsCheckpoint())
                    .count();
            if (!e.is(ErrorCode.CHANGE_PRUNED) || newestCheckpoint == links.size()) throw e;
            return links.subList(0, newestCheckpoint + 1);
        }
        return links;
    }

    private void feed(@Nullable ArtifactVersion signed, Version version, PathTable table, Reader reader)
            throws IOException, InterruptedException {
        if (table.accepts(version.edits()))
            listener.advancing(
                    signed, version, version.id().tree().equals(table.state().sending()));
        else listener.jumping(signed);
        reader.version(version);
    }

    /** A version that the tracker no longer lists counts as unchecked, so that its deletions are held. */
    private static Version versionOf(
            ChainPosition.Parent id, @Nullable ArtifactVersion signed, boolean isRollback, List<Edit> edits) {
        if (signed == null) return new Version(id, Revision.UNKNOWN_AUTHOR, SyncMark.NONE, isRollback, edits);
        return new Version(id, signed.pushedBy(), SyncMark.in(signed.attributes()), isRollback, edits);
    }

    private Map<ChainPosition.Parent, ArtifactVersion> listSigned(ArtifactVersion version, int count)
            throws AgentException, IOException {
        Map<ChainPosition.Parent, ArtifactVersion> signed = new HashMap<>();
        // Further versions may have come meanwhile.
        if (count > 1)
            artifacts.lookup().versions(artifact.latest(), count + 20).forEach(other -> signed.put(idOf(other), other));
        signed.put(idOf(version), version);
        return signed;
    }

    private @Nullable ArtifactVersion findSigned(ChainPosition.Parent id) throws AgentException, IOException {
        try {
            ArtifactVersion version =
                    artifacts.lookup().resolve(referenceOf(id)).version();
            return idOf(version).equals(id) ? version : null;
        } catch (AgentException e) {
            if (e.kind() == AgentException.Kind.NOT_FOUND || e.is(ErrorCode.VERSION_CHANGED)) return null;
            throw e;
        }
    }

    private Reference referenceOf(ChainPosition.Parent id) {
        return artifact.at(new Reference.Version(id.number()));
    }

    /** For a version that the table has had. */
    private void jumpTo(ArtifactVersion common, Reader reader)
            throws AgentException, IOException, InterruptedException {
        listener.jumping(common);
        readSnapshot(idOf(common), common.number(), chains.entriesOf(common), Annex.NONE, reader);
    }

    private void readCheckpoint(ChainPosition after, @Nullable ArtifactVersion signed, PathTable table, Reader reader)
            throws AgentException, IOException, InterruptedException {
        ChainPosition.Checkpoint checkpoint = after.checkpoint();
        checkpoints.require(Objects.requireNonNull(newest), checkpoint);
        Annex annex = Annex.read(checkpoints.fileOf(Objects.requireNonNull(checkpoint.annex())));
        long common = annex.versions().reversed().stream()
                .filter(table::knows)
                .mapToLong(Annex.Mark::number)
                .findFirst()
                .orElse(0);
        listener.jumping(signed);
        readSnapshot(after.parent(), common, checkpoints.fileOf(checkpoint.index()), annex, reader);
    }

    /** The version's lineage says whether it includes the table's head. A valid move to an earlier version is a rollback. */
    private void readBody(
            ChainPosition.Parent id, @Nullable ArtifactVersion signed, PathTable table, Reader reader, boolean isValid)
            throws AgentException, IOException, InterruptedException {
        checkpoints.require(
                Objects.requireNonNull(newest),
                ChainPosition.first(target.tag().name(), id).checkpoint());
        Path index = checkpoints.fileOf(id.tree().index());
        Lineage lineage = signed == null ? Lineage.NONE : Lineage.of(signed);
        TableState.Head head = table.state().head();
        boolean isRollback = head != null
                && isValid
                && !head.id().tree().isChange()
                && id.number() < head.id().number();
        if (head != null
                && !isRollback
                && !(lineage.contains(head.id().number()) && head.id().number() < id.number())) {
            Optional<ArtifactVersion> common = findCommon(lineage, table);
            if (common.isPresent()) jumpTo(common.get(), reader);
            else head = null;
        }
        if (head == null) {
            long common = table.knows(Annex.Mark.of(id))
                    ? id.number()
                    : findCommon(lineage, table).map(ArtifactVersion::number).orElse(0L);
            listener.jumping(signed);
            readSnapshot(id, common, index, Annex.NONE, reader);
        } else if (!isAt(table, id)) {
            feed(signed, versionOf(id, signed, isRollback, editsTo(index, table)), table, reader);
        }
    }

    /** The newest version that the table has had, among those of a lineage. */
    private Optional<ArtifactVersion> findCommon(Lineage lineage, PathTable table) throws IOException {
        return history.records(artifact).versions().stream()
                .filter(had -> lineage.contains(had.number()) && table.knows(Annex.Mark.of(idOf(had))))
                .findFirst();
    }

    private static void readSnapshot(ChainPosition.Parent id, long common, Path file, Annex annex, Reader reader)
            throws IOException {
        try (TreeIndex index = openFolder(file)) {
            Iterator<Map.Entry<String, PathEntry>> entries = StreamSupport.stream(
                            index.entries().spliterator(), false)
                    .map(entry -> Map.entry(entry.path(), annex.entryOf(entry)))
                    .iterator();
            reader.snapshot(new Snapshot(id, common, entries));
        }
    }

    private static List<Edit> editsTo(Path file, PathTable table) throws IOException {
        try (TreeIndex index = openFolder(file)) {
            Stream<Edit> removals = table.pathsBelow("")
                    .filter(path -> index.find(path).isEmpty())
                    .map(path -> new Edit(path, table.find(path), null));
            Stream<Edit> others = StreamSupport.stream(index.entries().spliterator(), false)
                    .map(entry -> new Edit(entry.path(), table.find(entry.path()), Annex.NONE.entryOf(entry)))
                    .filter(edit -> !PathEntry.areEqual(edit.former(), edit.next()));
            return Stream.concat(removals, others)
                    .sorted(Comparator.comparing(Edit::path, TreePaths::compare))
                    .toList();
        }
    }

    private static TreeIndex openFolder(Path file) throws IOException {
        TreeIndex index = TreeIndex.open(file);
        if (!index.isSingleFile()) return index;
        index.close();
        throw new InvalidIndexException("it is a single file, and not a folder");
    }

    @Override
    public Optional<ChainPosition.Parent> publish(
            TableState.Head parent, List<Edit> edits, SyncMark mark, Consumer<TreeId> beforeSending)
            throws AgentException, IOException, InterruptedException {
        if (newest == null || !idOf(newest).equals(parent.id())) return Optional.empty();
        isRefused = true;
        Right known = right.getAndSet(null); // a failure may come from a change of the writers or the readers
        Right used = known == null ? readRight() : known;
        Change change = new Change(nextPosition(newest), 0, edits);
        Map<String, String> attributes = new HashMap<>(mark.attributes());
        used.salt.ifPresent(salt -> attributes.put(Scope.ATTRIBUTE, salt));
        attributes.put(
                TreeRequest.BASE_ATTRIBUTE, new Lineage.Range(1, parent.id().number()).toString());
        TableState.Head totals = parent.after(parent.id(), edits);

        Optional<PublishedVersion> published = artifacts
                .moves()
                .publishChange(
                        used.permit,
                        new ChangeDraft(change, totals.sizeBytes(), totals.files(), message, attributes),
                        version -> beforeSending.accept(version.tree()));
        right.compareAndSet(null, used);
        isRefused = false;
        if (published.isEmpty()) return Optional.empty();
        ArtifactVersion version = published.get().version();
        newest = version;
        position = change.position();
        checkpoints.follow(version, position.checkpoint());
        listener.advancing(
                version, versionOf(idOf(version), version, /* isRollback= */ false, edits), /* isOwn= */ true);
        return Optional.of(idOf(version));
    }

    private ChainPosition nextPosition(ArtifactVersion parent) throws IOException, InterruptedException {
        if (position == null) return ChainPosition.first(target.tag().name(), idOf(parent));
        ChainPosition next = position.next(idOf(parent));
        try {
            if (!next.isCheckpointDue()) return next;
            ChainPosition fresh = chains.checkpointAt(parent);
            checkpoints.require(parent, fresh.checkpoint());
            return fresh;
        } catch (AgentException e) {
            log.info("{} does not become a checkpoint: {}", parent.reference(), e.getMessage());
            return next;
        }
    }
}
