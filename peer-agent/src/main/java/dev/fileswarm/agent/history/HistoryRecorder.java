package dev.fileswarm.agent.history;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.artifact.VersionProof;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.displaced.Journals;
import dev.fileswarm.agent.content.tree.staging.UpdatePlan;
import dev.fileswarm.agent.folder.served.PublishedBytes;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.TreeArrival;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.history.store.HistoryLog;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Intake;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.push.PushHistory;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts what pushes and updates supersede into history. Thread-safe.
 *
 * <p>A push calls {@link #keepSuperseded} before it publishes. An update calls {@link #begin}, and history judges the files that it
 * displaces. Afterwards, {@link #pushed} or {@link #received} records the new version. After a crash in between, the next push or update
 * records it. A displaced file that history cannot take stays in its folder under another name, and the update warns of it.
 *
 * @param machine the name in the conflict copies of an update that was given none
 */
public record HistoryRecorder(
        HistoryStore store,
        SharedTrees trees,
        Artifacts artifacts,
        Journals journals,
        Recoveries recoveries,
        PeerName machine)
        implements PushHistory {
    private static final Logger log = LoggerFactory.getLogger(HistoryRecorder.class);

    /** A download this small is cached for a reader too, who may become a writer after editing it. */
    private static final long SMALL_BYTES = 4 << 20;

    private static final long SMALL_FILES = 1_000;

    private static final long WRITER_CHECK_SECONDS = 1;

    /**
     * An existing target that is about to change.
     *
     * @param index the view of the tree that the target stands for
     * @param base null if the target is no working copy
     * @param isKept false for a subscription's version, whose files history does not want
     */
    public record Update(
            ArtifactId artifact,
            boolean isPrivate,
            TreeIndex index,
            UpdatePlan plan,
            @Nullable Checkout base,
            FetchTarget destination,
            boolean isKept) {}

    @Override
    public void keepSuperseded(ArtifactId artifact, Checkout former, Stream<EntryPair> changes)
            throws IOException, InterruptedException {
        if (!store.isOn()) return;
        long version = recordBase(artifact, former);
        Modes modes = store.records(artifact).modes().get(version);
        Intake intake =
                new Intake(store, new Intake.Origin(artifact, version, former.hasPrivateFiles(), modes, former.path()));
        Intake.Originals originals = originalsOf(artifact);
        for (Iterator<EntryPair> rest = changes.iterator(); rest.hasNext(); ) {
            EntryPair pair = rest.next();
            if (pair.former() instanceof TreeEntry.File file)
                intake.addOriginal(file, KeptFile.Reason.of(pair), originals);
        }
        intake.finish();
    }

    /** Call this before the first file of the target is replaced. */
    public Supersession begin(Update update, AgentListener listener) throws IOException, InterruptedException {
        Checkout base = update.base();
        boolean isKept = update.isKept() && store.isOn();
        long version = isKept && base != null ? recordBase(update.artifact(), base) : 0;
        Modes modes = isKept ? modesBefore(update, version) : null;
        FetchTarget destination = update.destination();
        Journal journal = journals.begin(
                RealPaths.of(Path.of(destination.folder(), destination.name())),
                update.index().isSingleFile(),
                new Journal.Terms(
                        isKept ? update.artifact() : null,
                        version,
                        update.isPrivate() || (base != null && base.hasPrivateFiles()),
                        destination.force(),
                        Objects.requireNonNullElse(destination.conflictLabel(), machine.value()),
                        /* sharesCopies= */ false));
        return new Supersession(update, journal, settlementOf(journal, modes), listener);
    }

    Settlement settlementOf(Journal journal, @Nullable Modes modes) {
        return new Settlement(journal, store, originalsOf(journal.terms().artifact()), modes);
    }

    @Override
    public void recover(Path path, AgentListener listener) throws IOException, InterruptedException {
        Path realPath = RealPaths.ofNearest(path);
        store.findShelvesAround(realPath);
        journals.recover(realPath, journal -> {
            ArtifactId artifact = journal.terms().artifact();
            Modes modes = artifact == null
                    ? null
                    : store.records(artifact).modes().get(journal.terms().version());
            Settlement.Outcome outcome = settlementOf(journal, modes).run(/* isComplete= */ false);
            warnOfRefused(outcome, listener);
            warnOfCopies(journal.root(), outcome.setAside(), listener);
            recoveries.add(realPath, outcome);
        });
    }

    /** Gives history the files that interrupted updates still hide, so that it can list, restore and erase them. */
    public void recoverAbandoned() throws IOException {
        for (Path target : journals.abandonedTargets()) {
            try {
                recover(target, event -> log.warn("{}", event));
            } catch (IOException e) {
                log.warn("the files that an update has displaced stay hidden in {}: {}", target, e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("recovering " + target);
            }
        }
    }

    static void warnOfCopies(Path folder, PathList copies, AgentListener listener) {
        if (copies.count() > 0)
            listener.on(new AgentEvent.Warning("an earlier update of " + folder
                    + " has met a save, and your side of it is kept as " + copies.names(PathList.MAX_NOTED)));
    }

    static void warnOfRefused(Settlement.Outcome outcome, AgentListener listener) {
        if (outcome.notKept().count() > 0)
            listener.on(new AgentEvent.Warning("history cannot take the former data (" + outcome.cause()
                    + "), so that stays as " + outcome.notKept().names(PathList.MAX_NOTED)));
    }

    /** Returns the modes of what an update replaces. The user may have restricted them since they were recorded for its base. */
    private Modes modesBefore(Update update, long version) throws IOException {
        Modes known = store.records(update.artifact()).modes().get(version);
        Modes found = update.plan().modesBefore(Objects.requireNonNullElse(known, Modes.OWNER_ONLY));
        Modes both = known == null ? found : found.and(known);
        if (version != 0 && (known != null || update.plan().isWhole())) recordModes(update.artifact(), version, both);
        return both;
    }

    private void recordModes(ArtifactId artifact, long version, Modes modes) {
        try {
            store.recordModes(artifact, version, modes);
        } catch (IOException e) {
            log.warn("history cannot record the modes of {}:v{}: {}", artifact, version, e.toString());
        }
    }

    private Intake.Originals originalsOf(@Nullable ArtifactId artifact) {
        PublishedBytes published =
                PublishedBytes.of(trees, copy -> copy.artifact().equals(artifact));
        return new Intake.Originals() {
            @Override
            public boolean has(TreeEntry.File file) {
                return published.find(file).findAny().isPresent();
            }

            @Override
            public boolean preserve(TreeEntry.File file, Path target) throws IOException {
                return published.preserve(file, target);
            }
        };
    }

    @Override
    public void makeRoom(Path folder, long neededBytes) throws StoreException {
        HistoryRoom.makeUnasked(store, folder, neededBytes);
    }

    @Override
    public void pushed(ArtifactVersion version, Path index, Modes modes, AgentListener listener) {
        if (!store.isOn()) return;
        try {
            store.record(version, VersionStep.Holding.WHOLE, index);
            recordModes(version.artifact(), version.number(), modes);
        } catch (IOException e) {
            log.warn("history cannot record {}: {}", version.reference(), e.toString());
            listener.on(new AgentEvent.Warning("history cannot record " + version.reference()
                    + ", so this machine may be unable to bring it back: " + e.getMessage()));
        }
    }

    /** A version that history has got meanwhile stays its last one. */
    @Override
    public void recovered(ArtifactVersion version, Path index) {
        if (!store.isOn()) return;
        try {
            if (store.records(version.artifact()).steps().stream()
                    .allMatch(step -> step.version().number() < version.number()))
                record(version.artifact(), KnownVersion.of(version), /* isWhole= */ true, index);
        } catch (IOException e) {
            log.info("history cannot record {}: {}", version.reference(), e.toString());
        }
    }

    /** Reads the modes at the target of a finished download. */
    public interface ModeReader {
        /** Takes the modes of the files that the user has deleted there from an earlier record. */
        Modes read(Modes earlier) throws IOException;
    }

    /** Records a finished download. A further copy of a version leaves its modes as they are. */
    public void received(TreeRequest tree, boolean isWhole, Path index, ModeReader reader) {
        if (!store.isOn() || tree.hardLinks() != null) return;
        try {
            HistoryLog before = store.records(tree.artifact());
            if (!record(tree.artifact(), KnownVersion.of(tree), isWhole, index)
                    || before.has(tree.version(), tree.id(), VersionStep.Holding.PART)) return;
            Modes earlier = before.steps().isEmpty() ? Modes.ANY : before.lastModes();
            // A part says nothing about the other files, which this machine may have from other versions.
            if (isWhole)
                recordModes(
                        tree.artifact(),
                        tree.version(),
                        reader.read(Objects.requireNonNullElse(earlier, Modes.OWNER_ONLY)));
            else if (earlier != null)
                recordModes(
                        tree.artifact(), tree.version(), reader.read(earlier).and(earlier));
        } catch (IOException e) {
            log.info("history cannot read the modes of {}: {}", tree.reference(), e.toString());
        }
    }

    /** The base may be unrecorded, as after a crash. Returns its number, or 0 if history cannot list it. */
    public long recordBase(ArtifactId artifact, Checkout base) {
        return base.version()
                .filter(version -> record(artifact, version, base.isWhole(), base.indexFile()))
                .map(KnownVersion::number)
                .orElse(0L);
    }

    private boolean record(ArtifactId artifact, KnownVersion known, boolean isWhole, Path index) {
        VersionStep.Holding holding = isWhole ? VersionStep.Holding.WHOLE : VersionStep.Holding.PART;
        try {
            if (store.records(artifact).has(known.number(), known.tree(), holding)) return true;
            ArtifactVersion version = signedRecordOf(artifact.at(new Reference.Version(known.number())));
            if (!version.tree().equals(known.tree()) || !IndexSeal.isIndexOf(known.tree(), index)) return false;
            store.record(version, holding, index);
            return true;
        } catch (AgentException | IOException e) {
            log.info("history cannot record {}:v{}: {}", artifact, known.number(), e.toString());
            return false;
        }
    }

    private ArtifactVersion signedRecordOf(Reference version) throws AgentException, IOException {
        Optional<VersionProof> recent = artifacts.proofs().find(version);
        if (recent.isPresent()) return recent.get().described();
        ArtifactVersion stored = artifacts
                .lookup()
                .lastVerified(Objects.requireNonNull(version.owner()), version.name(), TagReading.NEWEST)
                .get(version.selector());
        return stored != null ? stored : artifacts.lookup().resolve(version).version();
    }

    /**
     * Takes the files that a subscriber is about to delete with a watch's version, and that the next version lacks. History takes none if
     * the disk then had no room for another version, since the subscription could not free the recent ones.
     *
     * @param files each file with its entry in the next version, and its path
     */
    public void keepPruned(
            ArtifactVersion version, boolean isWhole, Path index, Path folder, Map<EntryPair, Path> files)
            throws IOException, InterruptedException {
        if (!store.isOn() || !store.tryMakeRoom(folder, version.size())) return;
        VersionStep.Holding holding = isWhole ? VersionStep.Holding.WHOLE : VersionStep.Holding.PART;
        if (!store.records(version.artifact()).has(version.number(), version.tree(), holding))
            store.record(version, holding, index);
        Intake intake = new Intake(
                store,
                new Intake.Origin(
                        version.artifact(), version.number(), version.scope().isPrivate(), null, folder));
        for (Map.Entry<EntryPair, Path> file : files.entrySet()) {
            if (file.getKey().former() instanceof TreeEntry.File former)
                intake.addLeaving(
                        former,
                        KeptFile.Reason.of(file.getKey()),
                        file.getValue(),
                        FileIdentity.of(file.getValue(), LinkOption.NOFOLLOW_LINKS),
                        /* isIdle= */ true);
        }
        intake.finish();
    }

    /** Finds out during a download whether to cache it, so that the next push has the originals of the edited files. */
    public Supplier<Optional<TreeArrival.Caching>> cachingOf(TreeRequest tree) {
        if (!store.isOn() || tree.hardLinks() != null) return Optional::empty;
        Path originals = store.originals().folderOf(tree.artifact(), tree.scope());
        Optional<TreeArrival.Caching> kept = Optional.of(new TreeArrival.Caching(
                file -> Stream.of((into, offset) ->
                        SteadyFile.readOnce(store.fileOf(tree.artifact(), file.content()), into, offset)),
                (content, bytes) -> store.originals().tryCopy(new OriginalStore.Key(originals, content), bytes)));
        if ((tree.size() <= SMALL_BYTES && tree.files() <= SMALL_FILES)
                || trees.workingCopies().recordsOf(tree.artifact()).stream()
                        .anyMatch(folder -> folder.lastPush() != null)) return () -> kept;
        CompletableFuture<Boolean> isWriter =
                CompletableFuture.supplyAsync(() -> isWriterOf(tree.artifact()), Thread::startVirtualThread);
        return () -> kept.filter(_ -> isWriter.completeOnTimeout(false, WRITER_CHECK_SECONDS, TimeUnit.SECONDS)
                .exceptionally(_ -> false)
                .join());
    }

    private boolean isWriterOf(ArtifactId artifact) {
        try {
            artifacts.moves().requireWritable(PushTarget.parse(artifact.toString()));
            return true;
        } catch (AgentException | IOException e) {
            return false;
        }
    }
}
