package dev.fileswarm.agent.bucket.imports;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.RollbackGuard;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The steps of an import that do not depend on its source. The caller {@linkplain #begin locks a folder}, fills it, and has it
 * {@linkplain #push pushed} as a snapshot.
 */
public final class Importer {
    /** Overrides the repository's own {@code .fileswarmignore} files. */
    private static final List<String> EXCLUDE_NOTHING = List.of("!*");

    private final TreesService trees;
    private final HistoryService history;
    private final ReadersService readerLists;
    private final List<String> readers;
    private final PeerName self;
    private final Path importsFolder;
    private final Path storeFolder;
    private final List<String> allowed;
    private final PathSelection patterns;
    private final ImportListener listener;

    /**
     * Creates an importer for one home.
     *
     * @param importsFolder holds unfinished downloads, and should be on the file system of the store
     * @param allowed see {@link PushRequest#allowed}
     * @param readers see {@link PushRequest#readers}
     */
    public Importer(
            AgentService agent,
            PeerName self,
            Path importsFolder,
            Path storeFolder,
            List<String> allowed,
            List<String> readers,
            PathSelection patterns,
            ImportListener listener) {

        this.trees = agent.trees();
        this.history = agent.history();
        this.readerLists = agent.readers();
        this.readers = readers;
        this.self = self;
        this.importsFolder = importsFolder;
        this.storeFolder = storeFolder;
        this.allowed = allowed;
        this.patterns = patterns;
        this.listener = listener;
    }

    public ImportListener listener() {
        return listener;
    }

    /** Checks that this machine may push to the target, and locks the folder for its files. */
    public ImportFolder begin(PushTarget target) throws AgentException, IOException, InterruptedException {
        trees.checkRollout(new RolloutRequest(artifactOf(target).latest(), target.tag(), target.strategy()));
        return ImportFolder.lock(importsFolder, target.name(), history);
    }

    public EarlierImports earlier(PushTarget target) throws AgentException, IOException, InterruptedException {
        return EarlierImports.find(trees, storeFolder, artifactOf(target));
    }

    private ArtifactId artifactOf(PushTarget target) {
        return target.reference().artifact(self);
    }

    /** A push silently skips names such as {@code .git}, and some file systems merge names that differ only by case. */
    private static void requirePushable(Draft draft) throws AgentException, IOException, InterruptedException {
        Set<String> pushed = new HashSet<>();
        TreeScanner.dryRun(
                draft.root(), FolderScans.options(EXCLUDE_NOTHING, draft.links()), entry -> pushed.add(entry.path()));
        for (String path : draft.paths()) {
            if (pushed.contains(path)) continue;
            throw ErrorCode.IMPORT_NAME_REFUSED.exception(
                    "an artifact cannot have a file named " + TreePaths.quote(path),
                    "leave it out with --exclude; the other files are not downloaded again");
        }
    }

    private PushRequest.Builder request(Path root, PushTarget target, SymbolicLinkPolicy links) {
        return PushRequest.of(root, target)
                .options(new PushOptions(EXCLUDE_NOTHING, links, /* snapshot= */ true))
                .readers(readers)
                .flag(Flag.MOVE)
                .allowed(allowed);
    }

    /** Starts the review of the command's patterns. */
    public ImportSelection reviewSelection() {
        return new ImportSelection(patterns, allowed);
    }

    /** Refuses to let every machine read a source that has its own readers. */
    public void reviewPrivateSource(String text) throws Refusal {
        Review review = new Review(allowed);
        review.add(Kind.PRIVATE, text, Advice.of("name its readers with --readers"));
        review.enforce("imported");
    }

    /** Publishes the draft, and moves its files into the store. */
    public PushReport push(Draft draft, PushTarget target) throws AgentException, IOException, InterruptedException {
        requirePushable(draft);
        PushRequest request = request(draft.root(), target, draft.links())
                .message(draft.message())
                .attributes(draft.attributes())
                .flag(Flag.VOUCHED_FOR, draft.isVouchedFor())
                .build();
        try {
            PushReport pushed = trees.push(request, listener);
            TagChange.warningAbout(pushed.superseded()).ifPresent(listener::warn);
            return pushed;
        } catch (Refusal e) {
            throw new Refusal(
                    "nothing was imported, because " + String.join("; ", e.texts()),
                    Advice.of(
                            "fix the source or the patterns; unchanged files are not downloaded again; to go on anyway, add "
                                    + e.options()),
                    e.findings());
        }
    }

    /** Moves the target's tag to an earlier import that has all wanted files. They have passed a review, but may have been rolled back since. */
    public TagChange reuse(EarlierImports.Snapshot snapshot, PushTarget target)
            throws AgentException, IOException, InterruptedException {

        Review review = new Review(allowed);
        RollbackGuard.check(review, snapshot.version().tree(), trees.rolledBack(target));
        review.enforce("imported");
        TagChange change = move(target.tag(), snapshot.version(), target.strategy());
        if (!readers.isEmpty()) readerLists.replace(artifactOf(target).latest(), readers);
        TagChange.warningAbout(change.superseded()).ifPresent(listener::warn);
        return change;
    }

    /** Without a strategy, a rollout of the same version stays as it is. */
    private TagChange move(Reference.Tag tag, ArtifactVersion version, Strategy strategy)
            throws AgentException, IOException, InterruptedException {
        if (strategy.equals(Strategy.NONE)) return trees.tag(version.reference(), tag, /* allowEmpty= */ true);
        return trees.startRollout(new RolloutRequest(version.reference(), tag, strategy), /* allowEmpty= */ true);
    }

    /**
     * Moves the remaining tags of a version to one that has all of its files. They keep only the batch size, because they have other
     * subscribers and no command waits for them.
     */
    public void supersede(ArtifactVersion smaller, ArtifactVersion larger, Strategy strategy)
            throws AgentException, IOException, InterruptedException {
        if (smaller.number() == larger.number()) return;
        for (ArtifactTag tag : trees.tags(smaller.reference())) {
            if (tag.version() == smaller.number())
                move(new Reference.Tag(tag.name()), larger, Strategy.NONE.keepingBatchOf(strategy.attributes()));
        }
        listener.note(Advice.of("v" + larger.number() + " has all files of v" + smaller.number()
                        + "; to free that version's space: ")
                .command("rm " + smaller.reference()));
    }
}
