package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.AssembledTree;
import dev.fileswarm.agent.content.tree.staging.ModeLimits;
import dev.fileswarm.agent.content.tree.staging.UpdatePlan;
import dev.fileswarm.agent.content.tree.staging.UpdateRules;
import dev.fileswarm.agent.folder.served.PublishedBytes;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.Supersession;
import dev.fileswarm.agent.history.store.HistoryLog;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.service.history.Extras;
import dev.fileswarm.agent.service.history.RestorePreview;
import dev.fileswarm.agent.service.history.Superseded;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes files from history to a folder or a stream, for {@code get --history} and for a download that needs no other machine. Thread-safe.
 *
 * <p>A restore rebuilds the version's index as an {@link Excerpt}, and compares it with the target. It stages the files that differ, and
 * verifies each against its content id. It then moves the staged files into place, and gives those that they displace to history.
 * The permissions never exceed the {@link FormerModes}.
 *
 * <p>The target stays as it is if a file is missing or damaged, if a program is writing to it, or if it differs and the request does not
 * say what to do then. The last step is not atomic: after a crash, the target may have files of both states. Restores to one target
 * take turns.
 *
 * <p>A download may use history only if {@link HistoryLog#isSourceFor} allows that, so that a version cannot obtain private files by
 * naming their ids. The methods that downloads call return false or an empty result where history cannot help.
 */
public final class Restorer {
    private final HistoryRecorder recorder;
    private final KeyedLock<Path> targets = new KeyedLock<>();

    private final Set<FileIdentity> verified = ConcurrentHashMap.newKeySet();

    public Restorer(HistoryRecorder recorder) {
        this.recorder = recorder;
    }

    public HistoryRecorder recorder() {
        return recorder;
    }

    HeldFiles open(ArtifactId artifact) throws IOException {
        return open(artifact, null);
    }

    HeldFiles open(ArtifactId artifact, @Nullable TeamFiles team) throws IOException {
        return new HeldFiles(recorder.store(), recorder.trees(), artifact, verified, team);
    }

    /** Whether an ordinary download may fall back on history. */
    private boolean knows(FetchRequest.Tree request) throws IOException {
        return request.subscribedVersion().isEmpty()
                && request.options().from() == null
                && request.options().pauseAtPercent() == null
                && recorder.store().records(request.tree().artifact()).isSourceFor(request.tree());
    }

    /** Creates the index of a version in one step, and returns whether history has it. */
    public boolean restoreIndex(TreeRequest tree, Path file) throws IOException {
        if (!recorder.store().records(tree.artifact()).has(tree.version(), tree.id(), VersionStep.Holding.PART))
            return false;
        Path draft = Files.createTempFile(Objects.requireNonNull(file.getParent()), "next", "");
        try (Timeline timeline = recorder.store().open(tree.artifact())) {
            if (!timeline.writeIndex(tree.id(), "", draft)) return false;
            SteadyFile.sync(draft);
            DurableFiles.renameUnsynced(draft, file);
            return true;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Whether history lists the version of a download, and this machine has all files that it has to write. */
    public boolean has(FetchRequest.Tree request, TreeIndex view, PathFilter filter, @Nullable UpdatePlan plan)
            throws IOException {
        if (!knows(request)) return false;
        try (HeldFiles held = open(request.tree().artifact())) {
            return Excerpt.of(held, request.tree(), view, filter)
                    .missing(plan)
                    .findAny()
                    .isEmpty();
        }
    }

    /** The most permissions that a download may give, whatever its source. Takes no target for a stream. */
    public ModeLimits limitsOf(FetchRequest.Tree request, TreeIndex view, @Nullable Path target, boolean isWorkingCopy)
            throws IOException {
        if (request.subscribedVersion().isPresent()) return ModeLimits.NONE;
        return FormerModes.ofDownload(
                        recorder.store().records(request.tree().artifact()), request.tree(), isWorkingCopy)
                .limits(view, target);
    }

    /** Stages the files of a download that history {@link #has}. */
    public AssembledTree assemble(
            FetchRequest.Tree request,
            TreeIndex view,
            PathFilter filter,
            @Nullable UpdatePlan plan,
            AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        try (HeldFiles held = open(request.tree().artifact())) {
            return assemble(Excerpt.of(held, request.tree(), view, filter), request, plan, listener);
        }
    }

    private static AssembledTree assemble(
            Excerpt excerpt, FetchRequest request, @Nullable UpdatePlan plan, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (!excerpt.modes().isKnown()
                && (plan == null || plan.changes().added().count() > 0))
            listener.on(
                    new AgentEvent.Note(
                            "history has no record of the permissions, so only you can read the new files; change that with chmod"));
        return excerpt.assemble(
                request.target(),
                plan,
                request.destination().umask(),
                excerpt.modes().limits(excerpt.index(), request.target()),
                copying(request, listener));
    }

    private static HashProgress copying(FetchRequest request, AgentListener listener) {
        return new HashingEvents(request.fileName(), listener).as(StepProgress.COPYING);
    }

    /** Restores a path that is downloaded into a working copy of its artifact, where it is an edit and no copy of its own. */
    public Optional<FetchReport> restoreAsEdit(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (request.tree().path().isEmpty() || !Files.isDirectory(request.folderPath()) || !knows(request))
            return Optional.empty();
        Path target = RealPaths.asListed(RealPaths.of(request.folderPath()).resolve(request.fileName()));
        List<Path> copies = recorder
                .trees()
                .workingCopies()
                .recordsOf(request.tree().artifact())
                .stream()
                .map(folder -> Path.of(folder.path()))
                .toList();
        if (copies.contains(target) || copies.stream().noneMatch(target::startsWith)) return Optional.empty();
        return ifComplete(request, excerpt -> write(excerpt, request, /* isFromHistory= */ false, listener));
    }

    /** Adds the target's other files to the report of a finished download, after removing them if the request says so. */
    public TreeReport settleExtras(
            FetchRequest.Tree request, TreeIndex view, PathFilter filter, TreeReport report, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return ExtraFiles.settle(recorder, request, view, filter, /* isFromHistory= */ false, report, listener);
    }

    /** Streams a version that no copy of this machine has any more. */
    public Optional<FetchReport> streamIfSuperseded(FetchRequest.Tree request, OutputStream out)
            throws AgentException, IOException, InterruptedException {
        if (!knows(request)) return Optional.empty();
        boolean isServed = PublishedBytes.of(
                        recorder.trees(),
                        copy -> copy.origin() != ServedCopy.Origin.DOWNLOADED
                                || request.tree().choice() != null)
                .hasAllOf(request.tree().id());
        return isServed ? Optional.empty() : ifComplete(request, excerpt -> stream(excerpt, request, out));
    }

    /** What to do with an open excerpt. */
    interface Action<T> {
        T run(Excerpt excerpt) throws AgentException, IOException, InterruptedException;
    }

    private Optional<FetchReport> ifComplete(FetchRequest.Tree request, Action<FetchReport> action)
            throws AgentException, IOException, InterruptedException {
        try (HeldFiles held = open(request.tree().artifact());
                Excerpt excerpt = tryOpen(held, request.tree())) {
            return excerpt == null || excerpt.missing(null).findAny().isPresent()
                    ? Optional.empty()
                    : Optional.of(action.run(excerpt));
        }
    }

    private static @Nullable Excerpt tryOpen(HeldFiles held, TreeRequest tree) throws IOException {
        try {
            return Excerpt.of(held, tree);
        } catch (AgentException e) {
            return null; // the download explains a wrong path, and does without a damaged record
        }
    }

    FetchReport stream(Excerpt excerpt, FetchRequest request, OutputStream out)
            throws AgentException, IOException, InterruptedException {
        begin(excerpt, request);
        excerpt.requireFiles(null);
        excerpt.borrow(null, _ -> {});
        excerpt.stream(request.fileName(), out);
        return report(request, Path.of("-"), describe(excerpt, request));
    }

    /** @param isFromHistory whether the user has asked for history, and so may have no tracker */
    FetchReport write(Excerpt excerpt, FetchRequest request, boolean isFromHistory, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        begin(excerpt, request);
        HashProgress progress = copying(request, listener);
        try (KeyedLock.Held _ = targets.acquire(request.target())) {
            recorder.recover(request.target(), listener);
            UpdatePlan plan =
                    Files.exists(request.target(), LinkOption.NOFOLLOW_LINKS) ? plan(excerpt, request, progress) : null;
            excerpt.requireFiles(plan);
            excerpt.borrow(plan, listener);
            Superseded superseded = null;
            try (AssembledTree tree = assemble(excerpt, request, plan, listener)) {
                if (plan == null) tree.place(null);
                else superseded = replace(tree, plan, excerpt, request, listener);
            }
            TreeReport written = Supersession.conclude(
                    request,
                    describe(excerpt, request).superseding(superseded),
                    recorder.recoveries().of(request.target(), /* isTold= */ true));
            if (request instanceof FetchRequest.Tree version
                    && (plan != null || request.destination().deletesExtras()))
                written = ExtraFiles.settle(
                        recorder, version, excerpt.index(), excerpt.filter(), isFromHistory, written, listener);
            return report(request, request.target(), written);
        } catch (FileSystemException e) {
            throw StoreException.of(e, "write", request.target());
        }
    }

    /** What {@link #write} would do if it were forced. Changes nothing. */
    RestorePreview preview(Excerpt excerpt, FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        boolean exists = Files.exists(request.target(), LinkOption.NOFOLLOW_LINKS);
        UpdatePlan plan = exists
                ? plan(
                        excerpt,
                        request.with(request.destination().forced(), request.options()),
                        copying(request, listener))
                : null;
        PathList.Builder added = new PathList.Builder();
        PathList.Builder replaced = new PathList.Builder();
        PathList.Builder missing = new PathList.Builder();
        for (Iterator<TreeEntry.File> files = excerpt.written(plan).iterator(); files.hasNext(); ) {
            TreeEntry.File file = files.next();
            Path place = BodyRange.locate(excerpt.index(), request.target(), file);
            if (!excerpt.held().has(excerpt.index().outer(file))) missing.add(file.path());
            else (Files.exists(place, LinkOption.NOFOLLOW_LINKS) ? replaced : added).add(file.path());
        }
        String limits = excerpt.held().team().map(TeamFiles::limits).orElse("");
        if (!limits.isEmpty() && excerpt.missing(plan).findAny().isPresent())
            listener.on(new AgentEvent.Note("some files cannot be had" + limits));
        FetchRequest.Tree keeping = (FetchRequest.Tree)
                request.with(new FetchTarget(request.folderPath(), request.fileName(), false), request.options());
        Extras extras = exists
                ? ExtraFiles.settle(
                                recorder,
                                keeping,
                                excerpt.index(),
                                excerpt.filter(),
                                /* isFromHistory= */ true,
                                describe(excerpt, request),
                                listener)
                        .extra()
                : null;
        return new RestorePreview(
                added.build(), replaced.build(), extras == null ? PathList.NONE : extras.files(), missing.build());
    }

    private @Nullable Superseded replace(
            AssembledTree tree, UpdatePlan plan, Excerpt excerpt, FetchRequest request, AgentListener listener)
            throws IOException, InterruptedException {
        HistoryRecorder.Update update = new HistoryRecorder.Update(
                excerpt.held().artifact(),
                excerpt.isPrivate(),
                excerpt.index(),
                plan,
                null,
                request.destination(),
                /* isKept= */ true);
        try (Supersession supersession = recorder.begin(update, listener)) {
            tree.place(supersession.displacement());
            return supersession.settle();
        }
    }

    /** No record says where the files go, so pushes recognize private ones by their contents. */
    private void begin(Excerpt excerpt, FetchRequest request) throws AgentException {
        if (request instanceof FetchRequest.Tree version)
            TreeProblems.requireAcceptable(
                    excerpt.index(),
                    excerpt.filter(),
                    excerpt.reference(),
                    version.tree().outsideLinks());
        if (excerpt.isPrivate())
            recorder.trees().workingCopies().privateStreams().add(excerpt.held().artifact(), excerpt.files());
    }

    private static UpdatePlan plan(Excerpt excerpt, FetchRequest request, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        Path target = request.target();
        FetchTarget destination = request.destination();
        boolean isFile = excerpt.index().isSingleFile();
        if (FileStatus.of(target, LinkOption.NOFOLLOW_LINKS).kind()
                != (isFile ? FileStatus.Kind.FILE : FileStatus.Kind.FOLDER))
            throw ErrorCode.FILE_EXISTS.exception(
                    target + " exists, and is not a " + (isFile ? "file" : "folder"),
                    "move it away, or choose another name (-o NAME)");
        UpdatePlan plan = UpdatePlan.make(
                excerpt.index(),
                excerpt.filter(),
                target,
                null,
                destination.force() ? UpdateRules.FORCED : UpdateRules.DOWNLOADED,
                progress);
        if (plan.conflicts().count() > 0 && (destination.conflictLabel() == null || !plan.canKeepBoth()))
            throw ErrorCode.FILE_EXISTS.exception(
                    target + " exists and differs from " + excerpt.reference()
                            + (isFile ? "" : ": " + plan.conflicts().names()),
                    "add --force to replace it, or choose another name (-o NAME)");
        PathList inUse = plan.filesInUse(FileUsage.current());
        if (inUse.count() > 0)
            throw ErrorCode.FILE_IN_USE.exception(
                    "nothing was restored, because a program is writing " + inUse.names(),
                    Advice.toRepeat("close them in that program, and repeat the command"));
        return plan;
    }

    private static TreeReport describe(Excerpt excerpt, FetchRequest request) {
        String id = request instanceof FetchRequest.Tree version
                ? version.tree().id().toString()
                : request.content();
        return new TreeReport(
                        id,
                        excerpt.reference(),
                        excerpt.files().count(),
                        excerpt.filter().bytesOf(excerpt.index()))
                .serving(0);
    }

    private static FetchReport report(FetchRequest request, Path target, TreeReport tree) {
        return FetchReport.alreadyThere(request, 0, null)
                .withSavings(tree.size(), 0)
                .ofTree(target, tree);
    }
}
