package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Grant;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the latest state of who may read each artifact that this machine publishes or manages, and notices when the tracker
 * has lost it. Thread-safe.
 */
final class ReaderHistory {
    private static final Logger log = LoggerFactory.getLogger(ReaderHistory.class);
    private static final String PREFIX = "artifact-readers/";

    private final ArtifactClient tracker;
    private final Catalogue catalogue;
    private final Map<Reference, Seen> byArtifact = new ConcurrentHashMap<>();

    /**
     * A state of an artifact's readers.
     *
     * @param readers the entries that gave access; null if only a grant was seen
     * @param lost whether the tracker has lost this state, which is then kept until a confirmation
     * @param entries the whole list with its keys; null if it was not seen
     */
    record Seen(
            String scope,
            long epoch,
            @Nullable List<String> readers,
            boolean lost,
            @Nullable List<ReaderList.Reader> entries) {
        static Seen of(ReaderList list) {
            return new Seen(list.scope().id(), list.epoch(), activeIn(list), false, list.readers());
        }

        Seen after(ReaderList list) {
            // A list that was made anew has no history to show who has left a group since the backup.
            boolean hasUnknownMembers = !scope.equals(list.scope().id())
                    && list.readers().stream().anyMatch(reader -> reader.key() == null);
            boolean isLost = (lost || list.lacks(epoch) || hasUnknownMembers) && !list.isConfirmedAfter(epoch);
            return isLost ? new Seen(scope, epoch, readers, true, entries) : of(list);
        }

        /** The entries that give access now, and did not in this state. */
        List<String> gainedIn(ReaderList list) {
            return activeIn(list).stream()
                    .filter(name -> readers != null && !readers.contains(name))
                    .toList();
        }

        private static List<String> activeIn(ReaderList list) {
            return list.readers().stream()
                    .filter(reader -> !reader.stale())
                    .map(ReaderList.Reader::name)
                    .toList();
        }
    }

    ReaderHistory(ArtifactClient tracker, Catalogue catalogue) {
        this.tracker = tracker;
        this.catalogue = catalogue;
        catalogue
                .values(PREFIX)
                .forEach((key, json) -> byArtifact.put(
                        Reference.parse(key.substring(PREFIX.length())), StoredJson.parse(json, Seen.class)));
    }

    /** Asks the tracker. Holds the lock meanwhile, so that an overtaken answer cannot look like a restore. */
    synchronized Optional<ReaderList> read(Reference artifact) throws TrackerException {
        Optional<ReaderList> list = tracker.readers(Objects.requireNonNull(artifact.owner()), artifact.name());
        Seen seen = byArtifact.get(artifact);
        list.ifPresent(current -> store(artifact, seen == null ? Seen.of(current) : seen.after(current)));
        return list;
    }

    /** Takes a grant as the first known state, unless there is one. */
    synchronized void beginWith(Reference artifact, Grant grant) {
        if (!byArtifact.containsKey(artifact))
            store(artifact, new Seen(grant.scope().id(), grant.epoch(), null, false, null));
    }

    /** Reads the list if a new grant shows a change. A machine that only downloads has no state, and makes no request. */
    void follow(Reference artifact, Grant grant) throws TrackerException {
        Seen seen = byArtifact.get(artifact);
        if (seen != null && seen.epoch() != grant.epoch()) read(artifact);
    }

    /** The entries that the tracker last had. Empty if they are unknown, or may have changed while they awaited a confirmation. */
    List<ReaderList.Reader> lastEntries(Reference artifact) {
        return Optional.ofNullable(byArtifact.get(artifact))
                .filter(seen -> !seen.lost())
                .map(Seen::entries)
                .orElse(List.of());
    }

    Optional<Seen> lostState(Reference artifact) {
        return Optional.ofNullable(byArtifact.get(artifact)).filter(Seen::lost);
    }

    synchronized void accept(Reference artifact, ReaderList list) {
        store(artifact, Seen.of(list));
    }

    private void store(Reference artifact, Seen seen) {
        if (seen.equals(byArtifact.put(artifact, seen))) return;
        if (seen.lost())
            log.warn("the tracker has lost changes to who may read {}; its owner must confirm the readers", artifact);
        try {
            catalogue.value(PREFIX + artifact.artifact().canonical(), StoredJson.text(seen));
        } catch (UncheckedIOException e) {
            log.warn("cannot store the readers of {}: {}", artifact, e.getMessage());
        }
    }
}
