package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.folder.working.Ancestry;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The receiving half of a sync: it executes the steps of the {@link SyncPlanner}, and looks up what those depend on. The pushing half is
 * that of every watch. It keeps no state, so the command that starts a sync and the loop that continues it share this code.
 */
record SyncedFolder(WatchParts parts, WatchRecord.Settings settings) {
    /** Holds the sync's state, and stores each change durably. */
    interface StateHolder {
        SyncState get();

        void set(SyncState next) throws IOException;
    }

    /**
     * The outcome of {@link #follow}.
     *
     * @param changes of the base
     * @param state the holder's, with this update noted. The caller stores it.
     */
    record Followed(TreeChanges changes, SyncState state) {}

    private SyncParts sync() {
        return parts.sync();
    }

    /** The verified version of the tag. Fails if the tracker cannot be asked, because a remembered answer may be outdated. */
    ArtifactVersion readTag() throws AgentException, IOException {
        ResolvedVersion resolved = sync().artifacts().lookup().resolve(settings.target());
        if (resolved.cached())
            throw ErrorCode.TRACKER_UNREACHABLE.exception(
                    "the tracker cannot be reached", "edits wait, and it is tried again");
        return resolved.version();
    }

    SyncRole readRole() throws AgentException, IOException {
        try {
            sync().artifacts().moves().requireWritable(settings.request().target());
            return SyncRole.WRITER;
        } catch (AgentException e) {
            if (e.is(ErrorCode.NOT_ALLOWED)) return SyncRole.READER;
            throw e;
        }
    }

    /** Empty if the folder is no working copy of the whole artifact. */
    Optional<Ancestry> readAncestry() throws IOException, InterruptedException {
        try (Checkout checkout = parts.folderOf(settings).open().orElse(null)) {
            return Optional.ofNullable(checkout).filter(Checkout::isWhole).map(Checkout::ancestry);
        }
    }

    /** See {@link Checkout#deferredFilesInUse}. */
    List<String> listDeferredInUse() throws IOException, InterruptedException {
        try (Checkout checkout = open()) {
            return checkout.deferredFilesInUse();
        }
    }

    /** Brings a working copy that lacks the tag's version to it. Its side of each conflict becomes a copy. */
    Followed follow(
            Ancestry folder, ArtifactVersion tag, StateHolder state, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (SyncPlanner.next(folder, KnownVersion.of(tag), state.get().role()) == SyncPlanner.Step.REBASE)
            rebase(folder, tag, state);
        IncomingVersions incoming =
                IncomingVersions.of(folder, tag, sync().artifacts().lookup());
        try (Checkout before = open()) {
            Deletions received = admit(incoming, before, state.get().received());
            update(tag, state.get().role(), options, listener);
            TreeChanges.Builder builder = new TreeChanges.Builder();
            try (Checkout after = open()) {
                before.base().changesIn(after.base().index()).forEach(builder::add);
            }
            TreeChanges changes = builder.build();
            Instant time = incoming.versions().isEmpty() ? Instant.now() : tag.time();
            return new Followed(
                    changes,
                    state.get()
                            .afterUpdate(received)
                            .noting(SyncChange.of(tag.number(), incoming.authors(), time, changes)));
        }
    }

    Checkout open() throws IOException, InterruptedException {
        return parts.folderOf(settings).open().orElseThrow(() -> new NoSuchFileException(settings.path()));
    }

    private Deletions admit(IncomingVersions incoming, Checkout folder, Deletions earlier)
            throws AgentException, IOException, InterruptedException {
        if (incoming.unchecked().isEmpty()) return earlier;
        try (TreeIndex next = TreeIndex.open(sync().indexes().fetchIfAvailable(incoming.tag()))) {
            return incoming.admit(
                    () -> folder.base().changesIn(next),
                    earlier,
                    sync().history().minBudgetBytes(),
                    settings);
        }
    }

    /** The versions that history lists, the last used first. It has their signed records even if the tracker has pruned them. */
    private Map<KnownVersion, ArtifactVersion> heldVersions() throws IOException {
        Map<KnownVersion, ArtifactVersion> held = new LinkedHashMap<>();
        for (VersionStep step :
                sync().history().records(settings.artifact()).steps().reversed()) {
            if (step.holding() == VersionStep.Holding.WHOLE)
                held.putIfAbsent(KnownVersion.of(step.version()), step.version());
        }
        return held;
    }

    /** @param role null to keep every file that differs from the version, as {@code get --keep-both} does */
    void update(ArtifactVersion version, @Nullable SyncRole role, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        sync().downloader().fetch(requestFor(version, role, options), listener);
    }

    FetchRequest.Tree requestFor(ArtifactVersion version, @Nullable SyncRole role, FetchOptions options) {
        Path folder = settings.folder();
        FetchTarget target = new FetchTarget(
                        Objects.requireNonNull(folder.getParent()),
                        folder.getFileName().toString(),
                        /* force= */ false)
                .keepingBoth(sync().machine().value());
        return new FetchRequest.Tree(
                version.body().toString(),
                TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ false),
                role == null ? target : target.automatically(role),
                options);
    }

    /** The stranded versions are noted before the base loses them. */
    private void rebase(Ancestry folder, ArtifactVersion tag, StateHolder state)
            throws AgentException, IOException, InterruptedException {
        Map<KnownVersion, ArtifactVersion> held = heldVersions();
        for (KnownVersion ancestor : folder.knowing(List.copyOf(held.keySet())).sharedWith(KnownVersion.of(tag))) {
            Optional<Path> index = findIndex(held.get(ancestor));
            if (index.isEmpty()) continue;
            try (KeyedLock.Held _ = parts.folderOf(settings).lock();
                    Checkout checkout = open()) {
                state.set(state.get().carrying(folder.lineage()));
                parts.trees().workingCopies().rebase(checkout, settings.artifact(), ancestor, index.get());
            }
            return;
        }
        throw ErrorCode.NOT_CURRENT.exception(
                tag.reference() + " lacks the changes of v" + folder.base().number()
                        + ", and this machine has no version that both come from",
                Advice.of("to take that version, and keep your side of each difference as a copy: ")
                        .command(settings.syncCommand() + " --keep-both"));
    }

    private Optional<Path> findIndex(@Nullable ArtifactVersion version) throws IOException, InterruptedException {
        try {
            return version == null
                    ? Optional.empty()
                    : Optional.of(sync().indexes().fetchIfAvailable(version));
        } catch (AgentException e) {
            return Optional.empty();
        }
    }

    /** Whether this writer should push past a version that has had no source for long enough. */
    boolean maySkip(Ancestry folder, ArtifactVersion tag) throws AgentException, IOException, InterruptedException {
        ArtifactId artifact = settings.artifact();
        Set<String> writers = new TreeSet<>(Set.of(artifact.owner().value()));
        sync().artifacts().writers().list(artifact.latest()).stream()
                .filter(writer -> !writer.removed())
                .forEach(writer -> writers.add(writer.name()));
        int online = 0;
        for (String writer : writers) online += sync().tracker().isOnline(new PeerName(writer)) ? 1 : 0;
        boolean hasEdits = false;
        for (FolderStatus copy : parts.trees().workingCopies().listAt(settings.folder())) {
            if (!copy.artifact().equals(artifact)) continue;
            TreeChanges edits = parts.trees().workingCopies().edits(copy);
            hasEdits = edits.added().count()
                            + edits.changed().count()
                            + edits.removed().count()
                    > 0;
        }
        return SyncPlanner.maySkip(
                folder, KnownVersion.of(tag), new SyncPlanner.Stall(online, copiesOf(folder.base()), hasEdits));
    }

    private int copiesOf(KnownVersion version) throws TrackerException {
        try {
            return sync().tracker()
                    .artifacts()
                    .version(settings.artifact().owner(), settings.artifact().name(), version.number())
                    .completeCopies();
        } catch (TrackerProblemException e) {
            return 0; // it has been pruned
        }
    }

    /** Lists the conflict copies of all machines in the base. */
    List<String> listConflicts() throws IOException, InterruptedException {
        try (Checkout checkout = open()) {
            return StreamSupport.stream(checkout.base().entries().spliterator(), false)
                    .map(TreeEntry::path)
                    .filter(path -> ConflictNames.isShared(TreePaths.name(path)))
                    .limit(PathList.MAX_NOTED)
                    .toList();
        }
    }
}
