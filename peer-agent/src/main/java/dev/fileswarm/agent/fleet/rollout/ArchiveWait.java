package dev.fileswarm.agent.fleet.rollout;

import dev.fileswarm.agent.service.RolloutsService.WatchListener;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.SourceProblem;
import dev.fileswarm.agent.service.rollout.WatchRequest;
import dev.fileswarm.agent.service.rollout.WatchResult;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Waits until a version is in those archives of its tag that were online when the watch began. Not thread-safe. */
final class ArchiveWait {
    private final Poller poller;
    private final Rollouts.Source source;
    private final WatchRequest request;
    private final WatchListener listener;
    private final PeerName owner;
    private final ArtifactName name;
    private final Reference.Tag tag;
    private final Set<String> noted = new HashSet<>();

    /** Null until the tracker has answered. */
    private @Nullable List<String> awaited;

    ArchiveWait(Poller poller, Rollouts.Source source, WatchRequest request, WatchListener listener) {
        Reference reference = Reference.parse(request.tag());
        this.poller = poller;
        this.source = source;
        this.request = request;
        this.listener = listener;
        this.owner = Objects.requireNonNull(reference.owner());
        this.name = reference.name();
        this.tag = (Reference.Tag) reference.selector();
    }

    /** The archives that were online at the first answer of the tracker. */
    List<String> names() throws IOException {
        if (awaited == null) read();
        return Objects.requireNonNullElse(awaited, List.of());
    }

    WatchResult await() throws IOException, InterruptedException {
        if (awaited != null && awaited.isEmpty()) return new WatchResult.Reached();
        List<String> pending = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        do {
            Rollout rollout = poller.read(tracker -> tracker.rollouts().rollout(owner, name, tag))
                    .orElse(null);
            Map<String, Archive> archives = read().orElse(null);
            if (rollout == null || archives == null) continue;
            pending.clear();
            failures.clear();
            for (String peer : names()) {
                Archive archive = archives.get(peer);
                if (archive == null) failures.add("archive " + peer + " has left");
                else if (archive.has(request.version())) note(archive.describe(request.version()));
                else if (hasFailed(archive, rollout)) failures.add(archive.describe(request.version()));
                else if (hasSkipped(archive, rollout))
                    note("archive " + peer + " has skipped the superseded v" + request.version());
                else pending.add(archive.describe(request.version()));
            }
            pending.forEach(this::note);
            // Archives report no bytes, but one that receives nothing reports that it waits.
            boolean isDownloading = archives.values().stream().anyMatch(this::isDownloading);
            if (isDownloading) poller.deadline().progressed();
            // One failure does not end the wait for the others, for whom this machine may be the only source.
            if (pending.isEmpty())
                return failures.isEmpty()
                        ? new WatchResult.Reached()
                        : new WatchResult.NotArchived(String.join("; ", failures), /* timedOut= */ false);
            Optional<SourceProblem> problem =
                    source.problemWith(new Reference(owner, name, new Reference.Version(request.version())));
            if (problem.isPresent() && rollout.completeCopies() == 0 && !isDownloading)
                return new WatchResult.Stalled(new RolloutSnapshot(rollout, List.of()), problem.get());
        } while (poller.awaitChange(0));
        if (poller.isTrackerDown()) return new WatchResult.Unseen();
        pending.addAll(failures);
        return new WatchResult.NotArchived(String.join("; ", pending), /* timedOut= */ failures.isEmpty());
    }

    private boolean isDownloading(Archive archive) {
        return archive.online()
                && archive.find(request.version())
                        .filter(version -> version.state() == State.DOWNLOADING)
                        .isPresent();
    }

    private boolean hasFailed(Archive archive, Rollout rollout) {
        int attempt = rollout.counter() == request.counter() ? rollout.attempt() : 0;
        return (!archive.online() && !archive.recovering())
                || archive.find(request.version())
                        .filter(version -> version.state() == State.FAILED && version.attempt() >= attempt)
                        .isPresent();
    }

    private boolean hasSkipped(Archive archive, Rollout rollout) {
        return rollout.version() > request.version()
                && archive.has(rollout.version())
                && archive.find(request.version()).isEmpty();
    }

    private Optional<Map<String, Archive>> read() throws IOException {
        List<Archive> all =
                poller.read(tracker -> tracker.rollouts().archives(owner, name)).orElse(null);
        if (all == null) return Optional.empty();
        Map<String, Archive> archives = new TreeMap<>();
        all.stream().filter(archive -> archive.follows(tag)).forEach(archive -> archives.put(archive.peer(), archive));
        if (awaited == null) {
            awaited = archives.values().stream()
                    .filter(Archive::online)
                    .map(Archive::peer)
                    .toList();
            archives.values().stream()
                    .filter(archive -> !archive.online() && !archive.has(request.version()))
                    .forEach(archive ->
                            listener.warning("archive " + archive.peer() + " is offline, and is not waited for"));
        }
        return Optional.of(archives);
    }

    private void note(String text) {
        if (noted.add(text)) listener.note(text);
    }
}
