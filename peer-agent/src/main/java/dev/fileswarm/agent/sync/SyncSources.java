package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.history.store.HistoryLog;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.plan.Sources;
import dev.fileswarm.agent.sync.remote.SyncFetches;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the planner's questions about bytes and members. The sync's thread uses it. */
@NullMarked
final class SyncSources implements Sources {
    private static final Logger log = LoggerFactory.getLogger(SyncSources.class);

    private final SyncParts parts;
    private final ArtifactId artifact;
    private final SyncTiming timing;
    private final SyncFetches fetches;
    private final SyncOriginals originals;
    private final Map<ContentId, Long> lostSinceNanos = new HashMap<>();
    private final Map<String, Boolean> absences = new HashMap<>();
    private Set<String> formerStates = Set.of();

    /** The records from which the former states are. History replaces them at each change. */
    private @Nullable HistoryLog indexed;

    SyncSources(SyncParts parts, ArtifactId artifact, SyncTiming timing, SyncFetches fetches, SyncOriginals originals) {
        this.parts = parts;
        this.artifact = artifact;
        this.timing = timing;
        this.fetches = fetches;
        this.originals = originals;
    }

    /** Forgets the answers of the tracker and of history. */
    void refresh() {
        absences.clear();
        indexed = null;
        formerStates = Set.of();
        long nowNanos = parts.clock().nanos();
        lostSinceNanos.values().removeIf(since -> nowNanos - since > 10 * timing.minuteNanos());
    }

    @Override
    public Supply want(ContentId content) {
        return fetches.want(content);
    }

    @Override
    public boolean isLost(ContentId content) {
        long nowNanos = parts.clock().nanos();
        return content.sizeBytes() > 0
                && !originals.has(content)
                && nowNanos - lostSinceNanos.computeIfAbsent(content, _ -> nowNanos) >= timing.minuteNanos();
    }

    @Override
    public boolean isAbsent(String author) {
        return absences.computeIfAbsent(author, _ -> {
            try {
                List<PeerName> writers = new ArrayList<>(List.of(artifact.owner()));
                parts.writersOf(artifact).forEach(writer -> writers.add(new PeerName(writer.name())));
                if (!author.equals(Revision.UNKNOWN_AUTHOR)) return !writers.contains(new PeerName(author));
                for (PeerName writer : writers) {
                    if (!parts.tracker().isOnline(writer)) return false;
                }
                return true;
            } catch (AgentException | IOException e) {
                log.debug("the writers of {} are unknown: {}", artifact, e.toString());
                return false;
            }
        });
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // comparing the records would cost as much as indexing them
    public boolean isFormer(String path, ContentId content) {
        try {
            HistoryLog records = parts.history().records(artifact);
            if (records != indexed)
                formerStates = records.files().stream()
                        .filter(kept -> kept.reason() != KeptFile.Reason.DISCARDED)
                        .map(kept -> kept.content() + kept.path())
                        .collect(Collectors.toSet());
            indexed = records;
            return formerStates.contains(content + path);
        } catch (IOException e) {
            log.info("history cannot be read: {}", e.toString());
            return false;
        }
    }
}
