package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkSubjects;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.Pin;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.push.ChainReader;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.history.ConflictSide;
import dev.fileswarm.agent.service.history.DeletedFile;
import dev.fileswarm.agent.service.history.HeldVersion;
import dev.fileswarm.agent.service.history.HistoryUsage;
import dev.fileswarm.agent.service.history.HomeUsage;
import dev.fileswarm.agent.service.history.PastState;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.history.RestorePreview;
import dev.fileswarm.agent.service.history.Revival;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the commands and the page about this machine's history: it lists earlier states, restores them, and forgets them. Thread-safe.
 *
 * <p>Listing and restoring need neither the tracker nor another machine, but they ask the members of a sync that are online. They know versions only by number, and {@code latest}
 * means the highest one here. A listing promises nothing: thinning may delete a file before it is restored, and damage shows only when
 * the file is read. The first fails with {@code not-in-history}, and the second as an integrity error.
 *
 * <p>{@link #forget} ends the guests' links before it erases, so that no link promises files that are gone.
 */
public final class History implements HistoryService {
    private static final Logger log = LoggerFactory.getLogger(History.class);

    private final Restorer restorer;
    private final HistoryStore store;
    private final SharedTrees trees;
    private final Artifacts artifacts;
    private final GuestLinkSubjects links;
    private final Reviver reviver;
    private final Supplier<HomeUsage> homeUsage;
    private final Function<ArtifactId, Optional<TeamFiles>> teams;

    public History(
            Restorer restorer,
            GuestLinkSubjects links,
            ChainReader chains,
            Function<ArtifactId, Optional<TeamFiles>> teams,
            Supplier<HomeUsage> homeUsage) {
        this.homeUsage = homeUsage;
        this.teams = teams;
        this.links = links;
        this.restorer = restorer;
        this.store = restorer.recorder().store();
        this.trees = restorer.recorder().trees();
        this.artifacts = restorer.recorder().artifacts();
        this.reviver = new Reviver(restorer, trees, artifacts, chains);
    }

    /** Call it periodically from a thread that may block. */
    public void maintain() {
        try {
            store.maintain(
                    artifact -> !trees.workingCopies().recordsOf(artifact).isEmpty());
        } catch (IOException e) {
            log.warn("cannot thin out history: {}", e.toString());
        }
    }

    /** Names the links that still open files which a push has changed or dropped. */
    public void noteLinks(ArtifactVersion pushed, Instant start, AgentListener listener) {
        try {
            for (GuestLinkRecord link : links.store().live()) {
                Pin pin = link.pin().orElse(null);
                if (pin == null || !pin.artifact().equals(pushed.artifact())) continue;
                try (Timeline timeline = store.open(pin.artifact())) {
                    if (!timeline.holdsFilesKeptSince(pin, start)) continue;
                }
                listener.on(new AgentEvent.Note(Advice.of("a link to "
                                + Printable.escaped(
                                        pin.version().reference() + (pin.path().isEmpty() ? "" : "/" + pin.path()))
                                + " still opens files that this push changes or drops; to revoke it: ")
                        .command("withdraw " + link.name())
                        .text()));
            }
        } catch (IOException e) {
            listener.on(new AgentEvent.Note("cannot tell whether links still open former files: " + e.getMessage()));
        }
    }

    @Override
    public HistoryUsage usage() throws IOException {
        return store.usage();
    }

    @Override
    public HomeUsage homeUsage() {
        return homeUsage.get();
    }

    @Override
    public void makeRoom(String folder, long neededBytes) throws IOException {
        restorer.recorder().makeRoom(Path.of(folder), neededBytes);
    }

    @Override
    public List<HeldVersion> versions(Reference artifact) throws AgentException, IOException {
        try (HeldFiles held = open(nameOf(artifact))) {
            return PathStates.of(held, "").versions();
        }
    }

    @Override
    public ArtifactVersion resolve(Reference reference) throws AgentException, IOException {
        ArtifactId artifact = nameOf(reference);
        Advice list = Advice.of("list its versions: ").command("versions --history " + artifact);
        boolean isNewest = reference.selector().equals(Reference.Tag.LATEST);
        if (reference.selector() instanceof Reference.Tag && !isNewest)
            throw ErrorCode.BAD_REFERENCE.exception("history knows versions by their numbers, and no tags", list);
        Predicate<ArtifactVersion> isMeant =
                version -> isNewest || reference.selector().equals(new Reference.Version(version.number()));
        Optional<ArtifactVersion> own =
                store.records(artifact).versions().stream().filter(isMeant).findFirst();
        if (own.isPresent()) return own.get();
        try (HeldFiles held = open(artifact)) {
            return held.records().versions().stream()
                    .filter(isMeant)
                    .findFirst()
                    .orElseThrow(() -> lacking(held, reference.toString(), list));
        }
    }

    @Override
    public PastState findAt(Reference reference, String path, Instant time) throws AgentException, IOException {
        try (HeldFiles held = open(nameOf(reference))) {
            return new PastStates(held, artifacts).find(path, time);
        }
    }

    @Override
    public RestorePreview preview(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return run(request, excerpt -> restorer.preview(excerpt, request, listener));
    }

    @Override
    public List<PathRevision> revisions(Reference artifact, String path) throws AgentException, IOException {
        try (HeldFiles held = open(nameOf(artifact))) {
            for (String spelling : Spellings.of(path)) {
                List<PathRevision> found = PathStates.following(held, spelling);
                if (!found.isEmpty()) return found;
            }
            throw lacking(
                    held,
                    TreePaths.quote(held.artifact() + "/" + path),
                    Advice.of("check the path; this machine's folders and their names: ")
                            .command("shares"));
        }
    }

    @Override
    public PathRevision findFile(String idPrefix) throws AgentException, IOException {
        return PathStates.describe(find(idPrefix).getValue(), /* isRestorable= */ true, /* isOutOfRoom= */ false);
    }

    /** Returns the artifact and the file. */
    private Map.Entry<ArtifactId, KeptFile> find(String idPrefix) throws AgentException, IOException {
        restorer.recorder().recoverAbandoned();
        Map<String, Map.Entry<ArtifactId, KeptFile>> byContent = new TreeMap<>();
        for (ArtifactId artifact : store.artifacts())
            store.records(artifact).files().stream()
                    .filter(file -> file.content().startsWith(idPrefix))
                    .forEach(file -> byContent.put(file.content(), Map.entry(artifact, file)));
        if (byContent.size() > 1)
            throw ErrorCode.AMBIGUOUS.exception(
                    "several files in history have an id that starts with " + idPrefix, "give more digits");
        if (!byContent.isEmpty()) return byContent.values().iterator().next();
        boolean wasEvicted = false;
        for (ArtifactId artifact : store.artifacts())
            wasEvicted |= store.records(artifact).evicted().stream()
                    .anyMatch(file -> file.content().startsWith(idPrefix));
        throw lacking(
                "a file with the id " + idPrefix + (wasEvicted ? ", which has gone for want of room" : ""),
                Advice.of("list a file's states: ").command("versions OWNER/NAME/PATH"));
    }

    @Override
    public FetchReport restore(FetchRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return run(request, excerpt -> restorer.write(excerpt, request, /* isFromHistory= */ true, listener));
    }

    @Override
    public FetchReport stream(FetchRequest request, OutputStream out)
            throws AgentException, IOException, InterruptedException {
        return run(request, excerpt -> restorer.stream(excerpt, request, out));
    }

    private <T> T run(FetchRequest request, Restorer.Action<T> action)
            throws AgentException, IOException, InterruptedException {
        if (request instanceof FetchRequest.Tree version) {
            TreeRequest tree = version.tree();
            Path target = RealPaths.ofNearest(request.target());
            try (HeldFiles held = open(tree.artifact())) {
                if (!held.records().has(tree.version(), tree.id(), VersionStep.Holding.PART))
                    throw lacking(
                            held,
                            tree.reference().toString(),
                            Advice.of("list its versions: ").command("versions --history " + tree.artifact()));
                try (Excerpt excerpt = Excerpt.of(held, tree)) {
                    return action.run(excerpt.fitted(target));
                }
            }
        }
        Map.Entry<ArtifactId, KeptFile> found = find(request.content());
        KeptFile kept = found.getValue();
        try (HeldFiles held = open(found.getKey());
                Excerpt excerpt = Excerpt.of(
                        held,
                        List.of(kept.file()),
                        kept.path(),
                        kept.isPrivate(),
                        FormerModes.ofFile(held.records(), kept))) {
            return action.run(excerpt);
        }
    }

    @Override
    public List<DeletedFile> deletedFiles(FolderStatus folder) throws AgentException, IOException {
        try (HeldFiles held = open(folder.artifact())) {
            return MissingFile.findIn(folder, held, _ -> true).stream()
                    .map(MissingFile::describe)
                    .toList();
        }
    }

    @Override
    public FetchReport restoreDeleted(
            FolderStatus folder, List<String> paths, boolean takesRest, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        try (HeldFiles held = open(folder.artifact());
                Excerpt excerpt = new DeletedPaths(held, folder, paths)
                        .excerpt(takesRest, (subject, advice) -> lacking(held, subject, advice))) {
            Path path = Path.of(folder.path());
            return restorer.write(
                    excerpt,
                    FetchRequest.whole(
                            excerpt.index().body(),
                            Objects.requireNonNull(path.getParent()),
                            path.getFileName().toString()),
                    /* isFromHistory= */ true,
                    listener);
        }
    }

    @Override
    public void settleConflict(FolderStatus folder, String copy, ConflictSide kept)
            throws AgentException, IOException, InterruptedException {
        new ConflictSettler(restorer.recorder()).settle(folder, copy, kept);
    }

    @Override
    public Revival revive(Reference reference, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return reviver.revive(reference, listener);
    }

    /** Whether an online machine has a version, or this one can rebuild it. */
    public boolean isObtainable(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        return reviver.isObtainable(version);
    }

    @Override
    public boolean forget(Reference reference) throws AgentException, IOException {
        restorer.recorder().recoverAbandoned();
        ArtifactId artifact = nameOf(reference);
        links.endLinksTo(artifact, reference.selector());
        links.review(artifact);
        return reference.selector() instanceof Reference.Version version
                ? store.erase(artifact, version.number())
                : store.erase(artifact);
    }

    private HeldFiles open(ArtifactId artifact) throws IOException {
        restorer.recorder().recoverAbandoned();
        TeamFiles team = teams.apply(artifact).orElse(null);
        try {
            return restorer.open(artifact, team);
        } catch (IOException | RuntimeException e) {
            if (team != null) team.close();
            throw e;
        }
    }

    /** Without an owner, a reference means the only artifact of that name in history, or else this peer's. */
    private ArtifactId nameOf(Reference reference) throws IOException {
        List<ArtifactId> namesakes = reference.owner() != null
                ? List.of()
                : store.artifacts().stream()
                        .filter(artifact -> artifact.name().equals(reference.name()))
                        .toList();
        return namesakes.size() == 1
                ? namesakes.getFirst()
                : artifacts.withOwner(reference).artifact();
    }

    private AgentException lacking(HeldFiles held, String subject, Advice advice) {
        return held.team()
                .map(team -> ErrorCode.NOT_IN_HISTORY.exception(
                        "no member that is online has kept " + subject + team.limits(), advice))
                .orElseGet(() -> lacking(subject, advice));
    }

    private AgentException lacking(String subject, Advice advice) {
        return ErrorCode.NOT_IN_HISTORY.exception(
                "this machine's history does not have " + subject,
                store.isOn() ? advice : Advice.of("history is switched off here; see the setting history-size"));
    }
}
