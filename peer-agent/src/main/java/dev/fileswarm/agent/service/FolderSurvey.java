package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.TagStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the state of each folder from which copies are served. What fails or takes too long stays unknown.
 *
 * @param editsLimit the time for walking all folders; zero to walk none
 */
@NullMarked
public record FolderSurvey(Tags tags, Edits edits, Duration editsLimit, Clock clock) {
    private static final Logger log = LoggerFactory.getLogger(FolderSurvey.class);
    private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(3);
    private static final int PARALLEL_WALKS = 4;

    /** See {@link LookupService#tag}. Calls do not overlap. */
    public interface Tags {
        TagStatus find(PeerName owner, ArtifactName name, Reference.Tag tag) throws AgentException, IOException;
    }

    /** See {@link TreesService#edits}. Must be thread-safe. */
    public interface Edits {
        TreeChanges find(FolderStatus folder) throws AgentException, IOException, InterruptedException;
    }

    private record Key(ArtifactId artifact, String path) {}

    /** Returns the folders by artifact and path. A working copy that is not served is left out. */
    public List<ServedFolder> of(List<ServedTree> served, List<FolderStatus> workingCopies)
            throws InterruptedException {
        List<Folder> folders = group(served, workingCopies);
        // Not closed, since that would wait for a disk that does not answer.
        ExecutorService walkers = Executors.newFixedThreadPool(
                PARALLEL_WALKS, Thread.ofPlatform().name("count edits").daemon().factory());
        try {
            long deadlineNanos = clock.nanos() + editsLimit.toNanos();
            Map<Key, Future<Long>> walks = new HashMap<>();
            for (Folder folder : folders) {
                FolderStatus status = folder.status();
                if (status != null && editsLimit.isPositive())
                    walks.put(
                            folder.key(),
                            walkers.submit(() -> edits.find(status).count()));
            }
            Map<Reference, TagStatus> found = lookUp(folders);
            List<ServedFolder> rows = new ArrayList<>();
            for (Folder folder : folders) {
                Future<Long> walk = walks.get(folder.key());
                Long edited = walk == null
                        ? null
                        : await(walk, deadlineNanos - clock.nanos()).orElse(null);
                rows.add(folder.describe(found.get(folder.tag()), edited));
            }
            return rows;
        } finally {
            walkers.shutdownNow();
        }
    }

    private static List<Folder> group(List<ServedTree> served, List<FolderStatus> workingCopies) {
        Map<Key, FolderStatus> statuses = new HashMap<>();
        workingCopies.forEach(status -> statuses.putIfAbsent(keyOf(status.artifact(), status.path()), status));
        Map<Key, List<ServedTree>> copies =
                new TreeMap<>(Comparator.comparing(Key::artifact).thenComparing(Key::path));
        for (ServedTree copy : served)
            copies.computeIfAbsent(keyOf(copy.artifact(), copy.path()), _ -> new ArrayList<>())
                    .add(copy);
        return copies.entrySet().stream()
                .map(entry -> new Folder(entry.getKey(), entry.getValue(), statuses.get(entry.getKey())))
                .toList();
    }

    private static Key keyOf(ArtifactId artifact, String path) {
        try {
            return new Key(artifact, RealPaths.of(Path.of(path)).toString());
        } catch (IOException e) {
            return new Key(artifact, path); // a snapshot outlives its folder
        }
    }

    /** Stops at the first failure, so that an absent tracker is waited for only once. */
    private Map<Reference, TagStatus> lookUp(List<Folder> folders) throws InterruptedException {
        Map<Reference, TagStatus> found = new HashMap<>();
        for (Reference tag : folders.stream().map(Folder::tag).distinct().toList()) {
            FutureTask<TagStatus> lookup = new FutureTask<>(
                    () -> tags.find(tag.artifact().owner(), tag.name(), (Reference.Tag) tag.selector()));
            Thread.startVirtualThread(lookup);
            Optional<TagStatus> status = await(lookup, LOOKUP_LIMIT.toNanos());
            if (status.isEmpty()) break;
            found.put(tag, status.get());
        }
        return found;
    }

    private static <T> Optional<T> await(Future<T> task, long limitNanos) throws InterruptedException {
        try {
            return Optional.of(task.get(limitNanos, TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            log.debug("a folder's state stays unknown: {}", e.toString());
            return Optional.empty();
        } finally {
            task.cancel(true);
        }
    }

    /** The status is null for a subscription's version and for a deleted folder. */
    private record Folder(
            Key key, List<ServedTree> copies, @Nullable FolderStatus status) {
        Reference tag() {
            return status == null ? key.artifact().latest() : key.artifact().at(new Reference.Tag(status.tag()));
        }

        ServedFolder describe(@Nullable TagStatus tag, @Nullable Long edited) {
            ArtifactVersion tagged = tag == null || status == null ? null : tag.version();
            return new ServedFolder(
                    key.path(),
                    key.artifact(),
                    copies,
                    status,
                    versions(),
                    isPart(),
                    isPrivate(tag),
                    readers(tag),
                    tag == null ? null : tag.writers(),
                    edited,
                    tagged == null ? null : tagged.number(),
                    isBehind(tagged));
        }

        private List<Long> versions() {
            if (status == null)
                return List.of(
                        copies.stream().mapToLong(ServedTree::version).max().orElseThrow());
            return status.parts().stream()
                    .map(FolderStatus.Part::version)
                    .distinct()
                    .sorted()
                    .toList();
        }

        private boolean isPart() {
            if (status == null) return copies.stream().noneMatch(ServedTree::isComplete);
            return status.parts().stream()
                    .noneMatch(part -> part.coversFolder() && part.path().isEmpty());
        }

        /** A public version proves nothing by itself, since the artifact may have got readers later. */
        private @Nullable Boolean isPrivate(@Nullable TagStatus tag) {
            if ((status != null && status.isPrivate()) || (tag != null && tag.readers() != null)) return true;
            if (tag == null || tag.version() == null) return null;
            return !tag.version().scope().equals(Scope.PUBLIC);
        }

        private static @Nullable List<String> readers(@Nullable TagStatus tag) {
            if (tag == null || tag.readers() == null) return null;
            return Stream.concat(tag.writers().stream(), tag.readers().stream())
                    .distinct()
                    .toList();
        }

        private @Nullable Boolean isBehind(@Nullable ArtifactVersion tagged) {
            if (tagged == null || status == null) return null;
            return status.parts().stream()
                    .anyMatch(part ->
                            part.version() < tagged.number() && !part.tree().equals(tagged.tree()));
        }
    }
}
