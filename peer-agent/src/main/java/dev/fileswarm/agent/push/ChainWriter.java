package dev.fileswarm.agent.push;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.ChangeDraft;
import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.artifact.PublishListener;
import dev.fileswarm.agent.artifact.TagMoves;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a tag that follows a chain, for a push by hand and for a rollback. Both know the entries that they want, so this publishes their
 * difference from the tag's version, in as many changes as that takes. If another writer comes between, it compares again. Thread-safe.
 */
public record ChainWriter(Artifacts artifacts, ChainReader reader) {
    private static final Logger log = LoggerFactory.getLogger(ChainWriter.class);

    private static final int MAX_LOST_RACES = 10;

    /** The entries that a tag is to have. */
    interface Goal extends PublishListener {
        Path index() throws AgentException, IOException, InterruptedException;

        long modifiedNanos(TreeEntry.File file) throws IOException;

        /** For a rollback, the version whose entries these are; otherwise 0. */
        default long restores() {
            return 0;
        }

        /** Hears of the checkpoint of the version that is about to be sent. Only a goal that serves it may be given a new one. */
        default void serve(List<MetadataSource> checkpoint) throws IOException {}
    }

    /** Whether a tag, whose version this is, moves only by changes. */
    public boolean isChained(Reference.Tag tag, @Nullable SignedVersion current) throws AgentException, IOException {
        return current != null
                && current.tree().isChange()
                && reader.changeOf(ArtifactVersion.of(current)).position().tag().equals(tag.name());
    }

    /** Fails for a strategy, since a halt could not take the tag back. */
    static void requireNoStrategy(PushTarget target) throws AgentException {
        if (target.strategy().equals(Strategy.NONE)) return;
        throw ErrorCode.TAG_HAS_CHAIN.exception(
                target.reference() + " follows a chain of changes, which has no staged rollouts",
                "leave out the options of the rollout, or use another tag");
    }

    PublishedVersion publish(PushTarget target, Goal goal, String message, Map<String, String> attributes)
            throws AgentException, IOException, InterruptedException {
        requireNoStrategy(target);
        TagMoves.Permit permit = artifacts.moves().requireWritable(target);
        TagMoves.Head head = artifacts.moves().head(target);
        boolean isOwnPart = false;
        for (int lostRaces = 0; lostRaces < MAX_LOST_RACES; ) {
            if (head.isValid() && !isOwnPart) goal.replacing(head.version());
            Step step = nextStep(head.version(), goal);
            if (step.edits().isEmpty()
                    && goal.restores() == 0
                    && head.isValid()
                    && step.agreesWith(head.version(), attributes)) {
                goal.serve(reader.contentsOf(
                        reader.changeOf(head.version()).position().checkpoint(), head.version()));
                goal.sending(head.version());
                return new PublishedVersion(head.version(), false, false, head.counter(), null);
            }
            ChainPosition position =
                    positionAfter(head.version(), target.tag(), /* mayMakeCheckpoint= */ goal.restores() == 0);
            if (step.isLast()) goal.serve(reader.contentsOf(position.checkpoint(), head.version()));
            ChangeDraft draft = new ChangeDraft(
                    new Change(position, step.isLast() ? goal.restores() : 0, step.edits()),
                    step.size(),
                    step.files(),
                    message,
                    attributes);
            Optional<PublishedVersion> published =
                    artifacts.moves().publishChange(permit, draft, step.isLast() ? goal : _ -> {});
            if (published.isPresent() && step.isLast()) return published.get();
            if (published.isEmpty()) lostRaces++;
            isOwnPart = published.isPresent();
            head = isOwnPart
                    ? new TagMoves.Head(
                            published.get().version(),
                            published.get().counter(),
                            /* isValid= */ true,
                            /* isRestored= */ false)
                    : artifacts.moves().head(target);
        }
        throw ErrorCode.NOT_CURRENT.exception(
                "other machines keep changing " + target.reference(),
                Advice.toRepeat("repeat the command in a moment"));
    }

    /** The position of the next change after a version. */
    public ChainPosition positionAfter(ArtifactVersion parent, Reference.Tag tag, boolean mayMakeCheckpoint)
            throws AgentException, IOException, InterruptedException {
        ChainPosition.Parent link = new ChainPosition.Parent(parent.number(), parent.tree());
        if (!parent.tree().isChange()) return ChainPosition.first(tag.name(), link);
        ChainPosition next = reader.changeOf(parent).position().next(link);
        try {
            return mayMakeCheckpoint && next.isCheckpointDue() ? reader.checkpointAt(parent) : next;
        } catch (AgentException e) {
            log.info("{} does not become a checkpoint: {}", parent.reference(), e.getMessage());
            return next;
        }
    }

    /** The edits of one change, and the totals that they lead to. */
    private record Step(List<Edit> edits, boolean isLast, long size, long files) {
        boolean agreesWith(ArtifactVersion version, Map<String, String> attributes) {
            return version.size() == size
                    && version.files() == files
                    && attributes.entrySet().stream()
                            .filter(attribute -> !TreeRequest.HINT_ATTRIBUTES.contains(attribute.getKey()))
                            .allMatch(version.attributes().entrySet()::contains);
        }
    }

    /** Keeps no more edits in memory than {@link Change#split} can put into its first part. */
    private Step nextStep(ArtifactVersion head, Goal goal) throws AgentException, IOException, InterruptedException {
        try (TreeIndex former = TreeIndex.open(reader.entriesOf(head));
                TreeIndex wanted = TreeIndex.open(goal.index())) {
            if (wanted.isSingleFile())
                throw ErrorCode.TAG_HAS_CHAIN.exception(
                        head.artifact() + " is a chain of changes to a folder, and cannot become a single file",
                        "push the file under another name");
            List<Edit> additions = new ArrayList<>();
            Deque<Edit> lastRemovals = new ArrayDeque<>();
            long count = 0;
            for (EntryPair pair : wanted.changesSince(former)) {
                PathEntry next = pair.next() == null ? null : Annex.NONE.entryOf(pair.next());
                if (next instanceof PathEntry.File file && pair.next() instanceof TreeEntry.File listed)
                    next = file.at(goal.modifiedNanos(listed));
                Edit edit = new Edit(
                        pair.any().path(), pair.former() == null ? null : Annex.NONE.entryOf(pair.former()), next);
                count++;
                if (edit.next() == null || edit.dropsFolder()) lastRemovals.add(edit);
                else if (additions.size() < ChangeFormat.MAX_EDITS) additions.add(edit);
                if (lastRemovals.size() > ChangeFormat.MAX_EDITS) lastRemovals.removeFirst();
            }
            additions.addAll(lastRemovals);
            List<Edit> edits = Change.split(additions).getFirst();
            return new Step(
                    edits,
                    edits.size() == count,
                    former.totalFileBytes()
                            + edits.stream().mapToLong(Edit::addedBytes).sum(),
                    former.fileCount()
                            + edits.stream().mapToLong(Edit::addedFiles).sum());
        }
    }

    /**
     * The version whose entries a rollback brings back.
     *
     * @param further whether to go on after a rollback, to the version before the one that it has restored
     */
    public ArtifactVersion rollbackTarget(PushTarget target, boolean further) throws AgentException, IOException {
        return rollbackTarget(target, artifacts.moves().head(target).version(), further);
    }

    private ArtifactVersion rollbackTarget(PushTarget target, ArtifactVersion head, boolean further)
            throws AgentException, IOException {
        long restored = reader.changeOf(head).restores();
        if (restored != 0 && !further)
            throw ErrorCode.NO_PREVIOUS_VERSION.exception(
                    target.reference() + " is already back at the files of v" + restored,
                    Advice.of("to go back one more version: ")
                            .command("rollback " + ShellWord.of(target.reference()) + " --further"));
        ArtifactVersion version = head;
        while (version.tree().isChange()) {
            Change change = reader.changeOf(version);
            long number = change.restores() == 0 ? change.position().parent().number() : change.restores();
            version = artifacts
                    .lookup()
                    .resolve(version.artifact().at(new Reference.Version(number)))
                    .version();
            if (change.restores() == 0) return version;
        }
        throw ErrorCode.NO_PREVIOUS_VERSION.exception(
                target.reference() + " has the files of v" + version.number()
                        + ", with which its chain of changes began",
                "download an earlier version into a working copy, and push that");
    }

    /** Publishes a change that brings back the entries of the {@link #rollbackTarget}. It fails if the tag moves meanwhile. */
    public TagChange rollBack(PushTarget target, boolean further)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion undone = artifacts.moves().head(target).version();
        ArtifactVersion restored = rollbackTarget(target, undone, further);
        Map<String, String> attributes = new HashMap<>();
        artifacts.readers().saltForPush(target.reference()).ifPresent(salt -> attributes.put(Scope.ATTRIBUTE, salt));
        // A working copy that has pushed an undone version must not take that for lost, and keep its changes.
        attributes.put(TreeRequest.BASE_ATTRIBUTE, new Lineage.Range(1, undone.number()).toString());
        PublishedVersion published =
                publish(target, new Rollback(undone, restored, reader), "back to v" + restored.number(), attributes);
        return new TagChange(published.version(), undone.number(), true, published.counter(), null);
    }

    private record Rollback(ArtifactVersion undone, ArtifactVersion restored, ChainReader reader) implements Goal {
        @Override
        public Path index() throws AgentException, IOException, InterruptedException {
            return reader.entriesOf(restored);
        }

        @Override
        public long modifiedNanos(TreeEntry.File file) {
            return PathEntry.File.NO_TIME;
        }

        @Override
        public long restores() {
            return restored.number();
        }

        @Override
        public void replacing(ArtifactVersion current) throws AgentException {
            if (current.number() != undone.number())
                throw TagMoves.movedAgain(undone.artifact().latest());
        }

        @Override
        public void sending(ArtifactVersion version) {}
    }
}
