package dev.fileswarm.agent.folder.served;

import dev.fileswarm.protocol.name.ArtifactId;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/** Limits the {@link IndexCache} to each artifact's most recently used versions. A version is the set of its cached files. Not thread-safe. */
final class RecentVersions {
    private final int maxPerArtifact;

    /** Least recently used first. */
    private final Map<ArtifactId, SequencedSet<Set<Path>>> byArtifact = new HashMap<>();

    private final Map<Set<Path>, Integer> users = new HashMap<>();

    RecentVersions(int maxPerArtifact) {
        this.maxPerArtifact = maxPerArtifact;
    }

    /** Protects a version until its {@link #release}, and returns the files that it displaces. */
    Set<Path> acquire(ArtifactId artifact, Set<Path> version) {
        users.merge(version, 1, Integer::sum);
        SequencedSet<Set<Path>> recent = byArtifact.computeIfAbsent(artifact, _ -> new LinkedHashSet<>());
        recent.addLast(version);
        if (recent.size() <= maxPerArtifact) return Set.of();
        Set<Path> displaced = new HashSet<>();
        for (Set<Path> old : List.copyOf(recent).subList(0, recent.size() - maxPerArtifact)) {
            if (users.containsKey(old)) continue;
            recent.remove(old);
            displaced.addAll(old);
        }
        // Versions can share an index or a cut list, also across artifacts.
        byArtifact.values().forEach(kept -> kept.forEach(displaced::removeAll));
        return Collections.unmodifiableSet(displaced);
    }

    void release(Set<Path> version) {
        users.computeIfPresent(version, (_, count) -> count > 1 ? count - 1 : null);
    }
}
