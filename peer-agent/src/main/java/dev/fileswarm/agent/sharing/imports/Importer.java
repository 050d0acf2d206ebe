package dev.fileswarm.agent.sharing.imports;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushConsent;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.PushWarnings;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.sharing.tree.work.FolderScans;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The steps of an import that do not depend on its source. The caller {@linkplain #begin locks a folder}, fills it, and has it
 * {@linkplain #push pushed} as a snapshot.
 */
public final class Importer {
    /** Overrides the repository's own {@code .fileswarmignore} files. */
    private static final List<String> EXCLUDE_NOTHING = List.of("!*");

    private final TreesService trees;
    private final PeerName self;
    private final Path importsFolder;
    private final Path storeFolder;
    private final boolean isStrict;
    private final ImportListener listener;

    /**
     * Creates an importer for one home.
     *
     * @param importsFolder holds unfinished downloads, and should be on the file system of the store
     * @param isStrict whether every safety warning of a push is shown, and fails the import
     */
    public Importer(
            TreesService trees,
            PeerName self,
            Path importsFolder,
            Path storeFolder,
            boolean isStrict,
            ImportListener listener) {

        this.trees = trees;
        this.self = self;
        this.importsFolder = importsFolder;
        this.storeFolder = storeFolder;
        this.isStrict = isStrict;
        this.listener = listener;
    }

    public ImportListener listener() {
        return listener;
    }

    /** Checks that this machine may push to the target, and locks the folder for its files. */
    public ImportFolder begin(PushTarget target) throws AgentException, IOException, InterruptedException {
        trees.checkRollout(new RolloutRequest(artifactOf(target), target.tag().name(), target.strategy()));
        return ImportFolder.lock(importsFolder, target.name());
    }

    public EarlierImports earlier(PushTarget target) throws AgentException, IOException, InterruptedException {
        return EarlierImports.find(trees, storeFolder, artifactOf(target));
    }

    private String artifactOf(PushTarget target) {
        return Objects.requireNonNullElse(target.owner(), self) + "/" + target.name();
    }

    /** A push silently skips names such as {@code .git}, and some file systems merge names that differ only by case. */
    private static ScanSummary requirePushable(Draft draft) throws AgentException, IOException, InterruptedException {
        Set<String> pushed = new HashSet<>();
        ScanSummary summary = TreeScanner.dryRun(
                draft.root(), FolderScans.options(EXCLUDE_NOTHING, draft.links()), entry -> pushed.add(entry.path()));
        for (String path : draft.paths()) {
            if (pushed.contains(path)) continue;
            throw ErrorCode.IMPORT_NAME_REFUSED.exception(
                    "an artifact cannot have a file named " + TreePaths.quote(path),
                    "leave it out with --exclude; the other files are not downloaded again");
        }
        return summary;
    }

    /** Files that have their source's hashes are as their authors meant them, but the selection may still lack a shard. */
    private void reviewVouched(ScanSummary files, Scope scope) throws AgentException {
        List<String> warnings = isStrict
                ? PushWarnings.ofFiles(files, scope.isPrivate())
                : PushWarnings.ofMissingShards(files).stream().toList();
        warnings.forEach(listener::warn);
        if (isStrict && !warnings.isEmpty()) throw unsafe();
    }

    private static AgentException unsafe() {
        return ErrorCode.UNSAFE_PUSH.exception(
                "nothing was imported, because the files fail a safety check",
                "fix the source or the patterns, or import without --strict; unchanged files are not downloaded again");
    }

    /** Publishes the draft, and moves its files into the store. */
    public PushReport push(Draft draft, PushTarget target, Scope scope)
            throws AgentException, IOException, InterruptedException {
        ScanSummary files = requirePushable(draft);
        if (draft.isVouchedFor()) reviewVouched(files, scope);
        PushRequest request = new PushRequest(
                draft.root().toString(),
                target.reference().toString(),
                draft.message(),
                EXCLUDE_NOTHING,
                draft.links(),
                /* snapshot= */ true,
                /* rehash= */ false,
                draft.attributes(),
                /* move= */ true,
                target.strategy(),
                /* allowEmpty= */ false,
                isStrict,
                null,
                PushConsent.OF_SCRIPT);
        PushReport pushed;
        try {
            pushed = trees.push(request, event -> {
                if (isStrict || !draft.isVouchedFor() || !(event instanceof AgentEvent.Warning)) listener.on(event);
            });
        } catch (AgentException e) {
            throw e.is(ErrorCode.UNSAFE_PUSH) ? unsafe() : e;
        }
        if (draft.isVouchedFor() && pushed.warning() != null) listener.warn(pushed.warning());
        TagChange.warningAbout(pushed.superseded()).ifPresent(listener::warn);
        return pushed;
    }

    /** Moves the target's tag to an earlier import that has all wanted files, with the checks of a push. */
    public TagChange reuse(EarlierImports.Snapshot snapshot, PushTarget target, Scope scope)
            throws AgentException, IOException, InterruptedException {
        ScanOptions everything = ScanOptions.DEFAULT.withExcludes(EXCLUDE_NOTHING);
        reviewVouched(TreeScanner.dryRun(snapshot.folder(), everything, _ -> {}), scope);
        TagChange change = move(target.tag().name(), snapshot.version(), target.strategy());
        TagChange.warningAbout(change.superseded()).ifPresent(listener::warn);
        return change;
    }

    /** Without a strategy, a rollout of the same version stays as it is. */
    private TagChange move(String tag, ArtifactVersion version, Strategy strategy)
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
                move(tag.name(), larger, Strategy.NONE.keepingBatchOf(strategy.attributes()));
        }
        listener.note(Advice.of("v" + larger.number() + " has all files of v" + smaller.number()
                        + "; to free that version's space: ")
                .command("rm " + smaller.reference()));
    }
}
