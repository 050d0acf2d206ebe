package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.scan.ExtraEntries;
import dev.fileswarm.agent.content.tree.scan.GitignoreAnswer;
import dev.fileswarm.agent.content.tree.scan.IgnoreRules;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.service.mount.MountedFolders;
import dev.fileswarm.agent.service.offer.OfferNames;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.remote.ChainTag;
import dev.fileswarm.agent.sync.remote.ServedCheckpoint;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.store.SyncStore;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The checks of {@code sync}, its preview, and the creation of a new artifact. The running sync does all the rest. */
final class SyncStart {

    private final SyncParts parts;
    private final SyncRequest request;
    private final SyncRecord sync;

    /** Null if the artifact is new. */
    private final @Nullable ArtifactVersion version;

    private final SyncRole role;

    /** Whether this folder is synced with this tag already. */
    private final boolean isRunning;

    /** Whether the folder's edits have stayed on this machine so far. */
    private final boolean beginsToSend;

    /** How many of the counted files a {@code .gitignore} lists, while the folder has no answer about those. */
    private long gitignored;

    /** Fails if the folder cannot be synced. */
    SyncStart(SyncParts parts, SyncRequest request, List<WatchStatus> others)
            throws AgentException, IOException, InterruptedException {
        Reference tag = parts.publisher().tagOf(request.target());
        Path path = RealPaths.ofNearest(Path.of(request.path()));
        this.parts = parts;
        this.request = request;
        Optional<WatchStatus> running = others.stream()
                .filter(other -> other.sync() != null && Path.of(other.path()).equals(path))
                .findFirst();
        List<String> mounts = MountTable.current().above(path);
        SyncRecord asWriter = new SyncRecord(
                SyncRecord.FORMAT,
                path.toString(),
                tag.artifact(),
                tag.selector().toString(),
                SyncRole.WRITER,
                mounts,
                /* adopts= */ true,
                List.of(),
                Objects.requireNonNullElse(
                        request.selection(),
                        running.map(other -> other.unshared().selection()).orElse(PathSelection.ALL)),
                /* isPaused= */ false);
        this.role = readRole();
        this.sync = asWriter.as(role);
        requireUsable(path, others);
        this.isRunning = running.isPresent();
        this.beginsToSend = role == SyncRole.WRITER
                && running.filter(other -> other.sync() == SyncRole.WRITER).isEmpty();
        boolean isOwn = tag.artifact().owner().equals(parts.machine());
        if (!isOwn && !(request.writers().isEmpty() && request.readers().isEmpty()))
            throw ErrorCode.NOT_ALLOWED.exception(
                    "only " + tag.artifact().owner() + " can add machines to " + tag.artifact(),
                    "leave out --with and --readers");

        for (String writer : request.writers()) { // before anything is published
            PeerName name = UserInput.peerName(writer);
            TrackerProblems.explaining(() -> parts.tracker().peer(name));
        }
        this.version = isOwn && parts.publisher().currentVersion(request.target()) == null ? null : readTag();

        if (version != null && request.target().owner() == null) requireMeant(version);
    }

    /** A user who shares another folder under a name that is taken expects a new, private artifact. */
    private void requireMeant(ArtifactVersion existing) throws AgentException, IOException, InterruptedException {
        boolean invites = !request.writers().isEmpty() || !request.readers().isEmpty();
        if (!(invites || (isPublic() && hasFiles())) || isWorkingCopy()) return;
        String members = (request.writers().isEmpty() ? "" : " --with " + String.join(",", request.writers()))
                + (request.readers().isEmpty() ? "" : " --readers " + String.join(",", request.readers()));
        String free = findFreeName();
        throw ErrorCode.NAME_REFUSED.exception(
                "nothing was synced, because " + existing.artifact() + " is another folder, which "
                        + (isPublic() ? "every machine can read" : "has readers of its own") + "; name this one "
                        + free + ", or name it " + existing.artifact() + " to merge the two",
                Advice.ofCommand("sync " + ShellWord.of(sync.path()) + " " + free + members));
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

    private void requireUsable(Path path, List<WatchStatus> others) throws AgentException {
        if (!parts.history().isOn())
            throw ErrorCode.FILE_REFUSED.exception(
                    "a sync needs history, which undoes its deletions",
                    "remove \"history-size\" from the settings, and restart the agent");
        if (path.getParent() == null || (Files.exists(path) && !Files.isDirectory(path)))
            throw ErrorCode.FILE_REFUSED.exception(
                    path + " is not a folder that can be synced",
                    path.getParent() == null
                            ? "name a folder other than the root"
                            : "name the folder that has this file");
        MountedFolders.requireNone(path, ScanOptions.DEFAULT, "synced");
        if (parts.publisher().isSubscribed(path))
            throw ErrorCode.FILE_REFUSED.exception(path + " belongs to a subscription", "choose another folder");
        for (WatchStatus other : others) {
            Path watched = Path.of(other.path());
            Reference target = other.artifact().at(new Reference.Tag(other.tag()));
            boolean isSameTag = target.equals(sync.target());
            boolean overlaps = watched.startsWith(path) || path.startsWith(watched);
            // Only this tag's folder is examined, since another one may lie on a disk that hangs.
            boolean hasMoved = isSameTag && other.sync() != null && Files.notExists(watched);
            if (isSameTag ? watched.equals(path) || hasMoved : !overlaps) continue;
            throw ErrorCode.FILE_REFUSED.exception(
                    watched + " is already " + (other.sync() == null ? "watched for " : "synced with ")
                            + target
                            + (overlaps && !watched.equals(path)
                                    ? ", and one such folder cannot be inside another"
                                    : ""),
                    Advice.of("choose another folder or name, or end that first: ")
                            .command("withdraw " + ShellWord.of(watched.toString())));
        }
    }

    SyncRecord record() {
        return sync;
    }

    private boolean hasFiles() throws IOException {
        if (!Files.isDirectory(sync.folder()) || Folders.isVacant(sync.folder())) return false;
        try (Stream<Path> children = Files.list(sync.folder())) {
            return children.anyMatch(child -> !child.getFileName().toString().startsWith(OwnFiles.SYNC_PREFIX));
        }
    }

    private boolean isWorkingCopy() throws IOException, InterruptedException {
        if (isRunning) return true;
        if (!Files.isDirectory(sync.folder())) return false;
        try (Checkout checkout = parts.folderOf(sync).open().orElse(null)) {
            return checkout != null && checkout.isWhole();
        }
    }

    /** Fails if the tracker cannot be asked, because a remembered answer may be outdated. */
    private ArtifactVersion readTag() throws AgentException, IOException {
        ResolvedVersion resolved = parts.artifacts().lookup().resolve(sync.target(), TagReading.NEWEST);
        if (resolved.cached())
            throw ErrorCode.TRACKER_UNREACHABLE.exception(
                    "the tracker cannot be reached", Advice.toRepeat("repeat the command"));
        return resolved.version();
    }

    private SyncRole readRole() throws AgentException, IOException {
        try {
            parts.artifacts().moves().requireWritable(request.target());
            return SyncRole.WRITER;
        } catch (AgentException e) {
            if (e.is(ErrorCode.NOT_ALLOWED)) return SyncRole.READER;
            throw e;
        }
    }

    SyncPreview preview(AgentListener listener) throws AgentException, IOException, InterruptedException {
        long present = role == SyncRole.WRITER && hasFiles() ? countFiles() : 0;
        if (version == null)
            return new SyncPreview(sync.target(), role, true, false, false, 0, present, 0, 0, gitignored);
        if (!hasFiles() && !sync.selection().hasPatterns())
            return new SyncPreview(sync.target(), role, false, false, isPublic(), version.files(), 0, 0, 0, 0);
        try (Checkout checkout = !hasFiles()
                        ? null
                        : parts.folderOf(sync).open().filter(Checkout::isWhole).orElse(null);
                TreeIndex index = TreeIndex.open(entriesOf(version))) {
            MergeCount count = MergeCount.of(
                    sync.folder(),
                    checkout == null ? null : checkout.base(),
                    index,
                    sync.selection().filter(),
                    new HashingEvents(request.target().name().value(), listener));
            long published = role == SyncRole.READER ? 0 : Math.max(0, present - count.present()) + count.published();
            long deleted = beginsToSend ? count.deleted() : 0;
            return new SyncPreview(
                    sync.target(),
                    role,
                    false,
                    (hasFiles() && checkout == null && !isRunning) || deleted > 0,
                    isPublic(),
                    count.fetched(),
                    published,
                    count.setAside(),
                    deleted,
                    0);
        }
    }

    private Path entriesOf(ArtifactVersion wanted) throws AgentException, IOException, InterruptedException {
        try {
            return parts.chains().entriesOf(wanted);
        } catch (AgentException e) {
            throw explain(e, wanted);
        }
    }

    private static AgentException explain(AgentException failure, ArtifactVersion wanted) {
        if (!failure.is(ErrorCode.NO_SOURCE)) return failure;
        return failure.reworded(
                wanted.pushedBy() + " has pushed v" + wanted.number() + ", and no machine that is online has it",
                Advice.of("repeat this when " + wanted.pushedBy()
                                + " is back; a sync that runs already goes on by itself: ")
                        .command("status"));
    }

    /** The files that a push would take. Reads none. */
    private long countFiles() throws AgentException, IOException, InterruptedException {
        ScanOptions options = FolderScans.like(PushOptions.DEFAULT).withoutEditorFiles();
        IgnoreRules rules = new IgnoreRules(sync.folder(), options);
        boolean asksGit = version == null && !Boolean.FALSE.equals(request.usesGitignore());
        AtomicLong files = new AtomicLong();
        gitignored = 0;
        try {
            ExtraEntries.find(
                    List.of(), sync.folder(), PathFilter.ALL, options, ExtraEntries.Depth.FILES_ONLY, path -> {
                        files.incrementAndGet();
                        try {
                            if (asksGit && rules.awaitsAnswer(path, /* isFolder= */ false)) gitignored++;
                        } catch (ScanException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof ScanException unusable) throw TreeProblems.of(unusable);
            throw e;
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        }
        return files.get();
    }

    /** A user who begins to send its edits, or who names members, expects that only the members get them. */
    void reviewMembers() throws AgentException {
        List<String> members = Stream.concat(request.writers().stream(), request.readers().stream())
                .distinct()
                .toList();
        if (version == null || (members.isEmpty() && !beginsToSend)) return;
        Review review = new Review(request.allowed());
        PeerName owner = sync.artifact().owner();
        if (!hasReaders())
            review.add(
                    Kind.PUBLIC,
                    sync.artifact() + " is public, so every machine could read each later edit"
                            + (members.isEmpty() ? "" : ", not only " + String.join(", ", members)),
                    owner.equals(parts.machine())
                            ? Advice.of("to make it private first: ")
                                    .command("readers " + ShellWord.of(sync.artifact()) + " add "
                                            + (members.isEmpty() ? owner : members.getFirst()))
                            : Advice.of("ask " + owner + " to make it private first"));
        int subscribers = !beginsToSend
                ? 0
                : TrackerProblems.explaining(() -> parts.tracker()
                                .rollouts()
                                .rollout(owner, sync.artifact().name(), new Reference.Tag(sync.tag())))
                        .subscribers();
        if (subscribers > 0)
            review.add(
                    Kind.SUBSCRIBERS,
                    "each later edit would go live on the " + Count.of(subscribers, "subscriber") + " of "
                            + sync.target() + " at once, without a canary",
                    Advice.of("sync the folder under another name, and push the states that are ready"));
        review.enforce("synced");
    }

    /** Whether the artifact is private now. Its current version may be from its public time. */
    private boolean hasReaders() throws AgentException {
        return parts.artifacts().readers().find(sync.artifact().latest()).isPresent();
    }

    /** Fails for what the review would keep back of the folder's files. */
    void reviewFiles(AgentListener listener) throws AgentException, IOException, InterruptedException {
        if (role == SyncRole.READER || !hasFiles()) return;
        List<String> allowed = new ArrayList<>(request.allowed());
        Stream.of(Kind.STALE, Kind.EMPTY).map(Kind::word).forEach(allowed::add);
        PushRequest dry = PushRequest.of(sync.folder(), request.target())
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.KEEP_OUTSIDE, /* snapshot= */ false))
                .attributes(SyncMark.AUTOMATIC.attributes())
                .readers(version == null ? firstReaders() : List.of())
                .allowed(allowed)
                .build();
        Review.enforce(
                "synced",
                parts.publisher()
                        .preview(dry, PushSupervisor.NONE, _ -> {}, listener)
                        .findings());
    }

    void requireConsent(AgentListener listener) throws AgentException, IOException, InterruptedException {
        if (!hasFiles()) return;
        if (version == null) {
            if (!Boolean.FALSE.equals(request.usesGitignore())) countFiles();
            if (request.usesGitignore() == null && gitignored > 0)
                throw ErrorCode.NOT_CONFIRMED.exception(
                        "nothing was synced, because .gitignore lists " + Count.of(gitignored, "file") + " of "
                                + sync.path(),
                        "add --gitignore to leave them out, or --no-gitignore to sync them too");
        } else if (!request.keepsBoth()
                && (!isWorkingCopy() || (beginsToSend && preview(listener).isMerge()))) {
            throw ErrorCode.FILE_EXISTS.exception(
                    sync.path() + " has files already, which the sync would merge with " + sync.target(),
                    "add --keep-both to do that, or choose an empty folder");
        }
    }

    /** Creates the folder and the artifact if they are missing, and returns the sync's record. A former sync's table stays. */
    SyncRecord create(@Nullable SyncRecord former, SyncStore store)
            throws AgentException, IOException, InterruptedException {
        boolean adopts = former == null ? version != null && hasFiles() && isWorkingCopy() : former.adopts();
        Files.createDirectories(sync.folder());
        if (former == null) store.delete(sync);
        recordAnswer();
        if (version == null) {
            // A new artifact is private from its first version on.
            parts.artifacts().readers().replace(sync.artifact().latest(), firstReaders());
            try (ServedCheckpoint checkpoints =
                    parts.openCheckpoint(store.folderOf(sync).resolve(SyncSession.CHECKPOINTS))) {
                ChainTag.create(sync, parts.artifacts(), checkpoints);
            }
        }
        return new SyncRecord(
                SyncRecord.FORMAT,
                sync.path(),
                sync.artifact(),
                sync.tag(),
                role,
                sync.mounts(),
                adopts,
                former == null ? List.of() : former.recent(),
                former == null || request.selection() != null ? sync.selection() : former.selection(),
                former != null && former.isPaused());
    }

    /** A machine that joins takes the ignore file of the tag, if that has one. A second one would be a conflict. */
    private void recordAnswer() throws AgentException, IOException, InterruptedException {
        if (request.usesGitignore() == null) return;
        if (version != null && Files.notExists(sync.folder().resolve(ScanOptions.IGNORE_FILE))) {
            try (TreeIndex index = TreeIndex.open(entriesOf(version))) {
                if (index.find(ScanOptions.IGNORE_FILE).isPresent()) return;
            }
        }
        try {
            GitignoreAnswer.record(sync.folder(), request.usesGitignore());
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        }
    }

    /** The writers can read without being on the list. */
    private List<String> firstReaders() {
        return request.readers().isEmpty() ? List.of(parts.machine().value()) : request.readers();
    }

    /** Call this once the artifact exists. A writer that is named only as a reader becomes one. */
    void addMembers() throws AgentException, IOException {
        Reference artifact = sync.artifact().latest();
        for (String writer : request.writers())
            parts.artifacts().writers().add(artifact, new PeerName(writer), request.sharesHistory());
        if (version == null || request.readers().isEmpty()) return;
        List<ArtifactWriter> writers = parts.writersOf(sync.artifact());
        for (String reader : request.readers()) {
            if (hasReaders()) parts.artifacts().readers().add(artifact, reader);
            if (request.writers().stream().noneMatch(reader::equalsIgnoreCase)
                    && writers.stream().anyMatch(writer -> writer.name().equalsIgnoreCase(reader)))
                parts.artifacts().writers().remove(artifact, new PeerName(reader));
        }
    }
}
