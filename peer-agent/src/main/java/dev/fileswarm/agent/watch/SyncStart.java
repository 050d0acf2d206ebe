package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.scan.ExtraEntries;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.folder.working.Ancestry;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.UpdatePreview;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.OfferNames;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The checks and the first update of {@code sync}. {@link Watches} makes the first push, and then runs the loop. */
final class SyncStart {
    /** How long the command waits for a machine that has the tag's version. */
    private static final FetchOptions PATIENCE = FetchOptions.givingUpAfter(20);

    private final WatchParts parts;
    private final SyncRequest request;
    private final WatchRecord.Settings settings;
    private final SyncedFolder folder;

    /** Null if the artifact is new. */
    private final @Nullable ArtifactVersion version;

    private final SyncRole role;
    private final List<String> allowed;

    /** Fails if the folder cannot be synced. */
    SyncStart(WatchParts parts, SyncRequest request, List<WatchRecord> others)
            throws AgentException, IOException, InterruptedException {
        Reference tag = parts.publisher().tagOf(request.target());
        Path path = RealPaths.ofNearest(Path.of(request.path()));
        this.parts = parts;
        this.request = request;
        this.allowed = new ArrayList<>(request.allowed());
        this.settings = new WatchRecord.Settings(
                path.toString(),
                tag.artifact(),
                tag.selector().toString(),
                PushOptions.DEFAULT,
                Strategy.NONE,
                WatchStatus.DEFAULT_KEEP,
                null);
        this.folder = new SyncedFolder(parts, settings);
        requireUsable(path, others);
        boolean isOwn = tag.artifact().owner().equals(parts.sync().machine());
        if (!isOwn && !(request.writers().isEmpty() && request.readers().isEmpty()))
            throw ErrorCode.NOT_ALLOWED.exception(
                    "only " + tag.artifact().owner() + " can add machines to " + tag.artifact(),
                    "leave out --with and --readers");
        for (String writer : request.writers()) { // before anything is published
            PeerName name = UserInput.peerName(writer);
            TrackerProblems.explaining(() -> parts.sync().tracker().peer(name));
        }
        this.version = isOwn && parts.publisher().currentVersion(request.target()) == null ? null : folder.readTag();
        this.role = folder.readRole();
        if (version != null && request.target().owner() == null) requireMeant(version);
    }

    /** A user who shares another folder under a name that is taken expects a new, private artifact. */
    private void requireMeant(ArtifactVersion existing) throws AgentException, IOException, InterruptedException {
        boolean invites = !request.writers().isEmpty() || !request.readers().isEmpty();
        if (!(invites || (isPublic() && hasFiles())) || ancestry().isPresent()) return;
        String members = (request.writers().isEmpty() ? "" : " --with " + String.join(",", request.writers()))
                + (request.readers().isEmpty() ? "" : " --readers " + String.join(",", request.readers()));
        String free = findFreeName();
        throw ErrorCode.NAME_REFUSED.exception(
                "nothing was synced, because " + existing.artifact() + " is another folder, which "
                        + (isPublic() ? "every machine can read" : "has readers of its own") + "; name this one "
                        + free + ", or name it " + existing.artifact() + " to merge the two",
                Advice.ofCommand("sync " + ShellWord.of(settings.path()) + " " + free + members));
    }

    private String findFreeName() throws AgentException, IOException {
        for (int number = 2; ; number++) {
            String name = OfferNames.artifactName(request.target().name().value(), number);
            if (parts.publisher().currentVersion(PushTarget.parse(name)) == null) return name;
        }
    }

    private boolean isPublic() {
        return version != null && !version.scope().isPrivate();
    }

    private void requireUsable(Path path, List<WatchRecord> others) throws AgentException {
        if (!parts.sync().history().isOn())
            throw ErrorCode.FILE_REFUSED.exception(
                    "a sync needs history, which undoes its deletions",
                    "remove \"history-size\" from the settings, and restart the agent");
        if (path.getParent() == null || (Files.exists(path) && !Files.isDirectory(path)))
            throw ErrorCode.FILE_REFUSED.exception(
                    path + " is not a folder that can be synced",
                    path.getParent() == null
                            ? "name a folder other than the root"
                            : "name the folder that has this file");
        if (parts.publisher().isSubscribed(path))
            throw ErrorCode.FILE_REFUSED.exception(path + " belongs to a subscription", "choose another folder");
        for (WatchRecord other : others) {
            Path watched = other.settings().folder();
            boolean isSameTag = other.settings().target().equals(settings.target());
            boolean overlaps = watched.startsWith(path) || path.startsWith(watched);
            boolean hasMoved = other.sync() != null && Files.notExists(watched);
            if (isSameTag ? watched.equals(path) || hasMoved : !overlaps) continue;
            throw ErrorCode.FILE_REFUSED.exception(
                    watched + " is already " + (other.sync() == null ? "watched for " : "synced with ")
                            + other.settings().target()
                            + (overlaps && !watched.equals(path)
                                    ? ", and one such folder cannot be inside another"
                                    : ""),
                    Advice.of("choose another folder or name, or end that first: ")
                            .command("withdraw " + ShellWord.of(watched.toString())));
        }
    }

    WatchRecord.Settings settings() {
        return settings;
    }

    boolean createsArtifactOfFiles() throws IOException {
        return version == null && hasFiles();
    }

    private boolean hasFiles() throws IOException {
        return Files.isDirectory(settings.folder()) && !Folders.isVacant(settings.folder());
    }

    private Optional<Ancestry> ancestry() throws IOException, InterruptedException {
        return Files.isDirectory(settings.folder()) ? folder.readAncestry() : Optional.empty();
    }

    SyncPreview preview(AgentListener listener) throws AgentException, IOException, InterruptedException {
        long present = role == SyncRole.WRITER && hasFiles() ? countFiles() : 0;
        if (version == null) return new SyncPreview(settings.target(), role, true, false, false, 0, present, 0);
        if (!hasFiles())
            return new SyncPreview(settings.target(), role, false, false, isPublic(), version.files(), 0, 0);
        UpdatePreview update;
        try {
            update = parts.sync().estimates().preview(folder.requestFor(version, role, PATIENCE), listener);
        } catch (AgentException e) {
            throw explain(e, version);
        }
        TreeChanges changes = update.changes();
        long extra = present
                - changes.removed().count()
                - (version.files()
                        - changes.added().count()
                        - update.keptEdits().removed().count());
        long conflicts = update.conflicts().count();
        return new SyncPreview(
                settings.target(),
                role,
                false,
                ancestry().isEmpty(),
                isPublic(),
                changes.added().count() + changes.changed().count(),
                role == SyncRole.READER
                        ? 0
                        : Math.max(0, extra) + update.keptEdits().changed().count() + conflicts,
                conflicts);
    }

    private static AgentException explain(AgentException failure, ArtifactVersion wanted) {
        if (!failure.is(ErrorCode.NO_SOURCE)) return failure;
        return failure.reworded(
                SyncReceiver.describeLost(wanted.pushedBy(), wanted.number()),
                Advice.of("repeat this when " + wanted.pushedBy()
                                + " is back; a sync that runs already goes on by itself: ")
                        .command("status"));
    }

    /** The files that a push would take. Reads none. */
    private long countFiles() throws AgentException, IOException, InterruptedException {
        AtomicLong files = new AtomicLong();
        try {
            ExtraEntries.find(
                    List.of(),
                    settings.folder(),
                    PathFilter.ALL,
                    settings.scanOptions(),
                    ExtraEntries.Depth.FILES_ONLY,
                    _ -> files.incrementAndGet());
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        }
        return files.get();
    }

    /** A user who names members expects that no other machine can read the folder. */
    void reviewMembers() throws AgentException {
        List<String> members = Stream.concat(request.writers().stream(), request.readers().stream())
                .distinct()
                .toList();
        if (version == null || members.isEmpty() || hasReaders()) return;
        Review review = new Review(allowed);
        review.add(
                Kind.PUBLIC,
                settings.artifact() + " is public, so every machine could read each later edit, not only "
                        + String.join(", ", members),
                Advice.of("to make it private first: ")
                        .command("readers " + ShellWord.of(settings.artifact()) + " add " + members.getFirst()));
        review.enforce("synced");
    }

    /** Whether the artifact is private now. Its current version may be from its public time. */
    private boolean hasReaders() throws AgentException {
        return parts.sync()
                .artifacts()
                .readers()
                .find(settings.artifact().latest())
                .isPresent();
    }

    /** Reviews the files that a merge would publish, before it changes the folder. What concerns the tag is left to the first push. */
    void reviewMerge(AgentListener listener) throws AgentException, IOException, InterruptedException {
        if (version == null
                || role == SyncRole.READER
                || !hasFiles()
                || !request.keepsBoth()
                || ancestry().isPresent()) return;
        PushRequest dry = PushRequest.of(settings.folder(), request.target())
                .attributes(SyncMark.AUTOMATIC.attributes())
                .allowed(Stream.of(Kind.STALE, Kind.EMPTY).map(Kind::word).toList())
                .build();
        List<Finding> found = parts.publisher()
                .preview(dry, PushSupervisor.NONE, _ -> {}, listener)
                .findings();
        if (found.isEmpty()) return;
        List<String> all =
                Stream.concat(dry.allowed().stream(), allowed.stream()).toList();
        Review.enforce(
                "synced",
                parts.publisher()
                        .preview(dry.toBuilder().allowed(all).build(), PushSupervisor.NONE, _ -> {}, listener)
                        .findings());
        // The merge changes the findings' texts, so they would no longer match a person's yes.
        found.forEach(finding -> allowed.add(finding.kind().word()));
    }

    /** Brings the folder to the tag's version, and returns the sync's record as it is before the first push. Null for a new artifact. */
    @Nullable
    WatchRecord receive(@Nullable WatchRecord former, SyncReceiver.Saver saver, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (version == null) {
            Files.createDirectories(settings.folder());
            return null;
        }
        StartState state = new StartState(former, saver, role);
        Optional<Ancestry> ancestry = ancestry();
        if (ancestry.isEmpty() && hasFiles() && !request.keepsBoth())
            throw ErrorCode.FILE_EXISTS.exception(
                    settings.path() + " has files already, which the sync would merge with " + settings.target(),
                    "add --keep-both to do that, or choose an empty folder");
        Files.createDirectories(Objects.requireNonNull(settings.folder().getParent()));
        try {
            if (ancestry.isEmpty()) folder.update(version, role, PATIENCE, listener);
            else if (!ancestry.get().isAt(KnownVersion.of(version)))
                state.set(folder.follow(ancestry.get(), version, state, PATIENCE, listener)
                        .state());
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NOT_CURRENT) || !request.keepsBoth()) throw explain(e, version);
            folder.update(version, /* role= */ null, PATIENCE, listener);
        }
        WatchRecord.LastPush base = new WatchRecord.LastPush(
                version.number(),
                version.tree(),
                version.body(),
                0,
                MountTable.current().above(settings.folder()));
        return new WatchRecord(
                WatchRecord.FORMAT,
                settings,
                base,
                List.of(),
                Peak.of(version),
                state.get().sharing(version.number()));
    }

    /** The state until the sync has a record of its own. A former sync's record stays current meanwhile, except for its role. */
    private static final class StartState implements SyncedFolder.StateHolder {
        private final @Nullable WatchRecord former;
        private final SyncReceiver.Saver saver;
        private SyncState state;

        StartState(@Nullable WatchRecord former, SyncReceiver.Saver saver, SyncRole role) {
            this.former = former;
            this.saver = saver;
            this.state = former == null || former.sync() == null
                    ? SyncState.of(role)
                    : former.sync().as(role);
        }

        @Override
        public SyncState get() {
            return state;
        }

        @Override
        public void set(SyncState next) throws IOException {
            state = next;
            if (former != null && former.sync() != null)
                saver.save(former.with(next.as(former.sync().role())));
        }
    }

    /** A new artifact is private from its first version on. Its writers can read it without being on the list. */
    PushRequest firstPush() {
        PushRequest.Builder push = PushRequest.of(settings.folder(), request.target())
                .watchKeep(settings.keep())
                .allowed(allowed)
                .attributes(SyncMark.AUTOMATIC.attributes());
        if (version != null) return push.flag(PushRequest.Flag.IF_CURRENT).build();
        return push.readers(
                        request.readers().isEmpty()
                                ? List.of(parts.sync().machine().value())
                                : request.readers())
                .build();
    }

    /** Call this once the artifact exists. */
    void addMembers() throws AgentException, IOException {
        Reference artifact = settings.artifact().latest();
        for (String writer : request.writers())
            parts.sync().artifacts().writers().add(artifact, new PeerName(writer));
        if (version == null || request.readers().isEmpty() || !hasReaders()) return;
        for (String reader : request.readers())
            parts.sync().artifacts().readers().add(artifact, reader);
    }
}
