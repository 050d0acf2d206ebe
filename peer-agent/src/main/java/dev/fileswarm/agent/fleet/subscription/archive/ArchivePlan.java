package dev.fileswarm.agent.fleet.subscription.archive;

import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.fleet.subscription.worker.FolderWorker;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The versions that an archive keeps: the tagged ones, each tag's rollback target, and the newest few others.
 *
 * @param required the numbers of the tagged versions and the rollback targets
 * @param available the verified versions that the archive holds or can get, in the order of their download
 * @param surplus the other verified versions that it holds
 * @param waysBack the rollback targets of each tag
 */
record ArchivePlan(
        Set<Long> required,
        List<ArtifactVersion> available,
        List<ArtifactVersion> surplus,
        Map<Reference, List<Long>> waysBack,
        int keep) {
    /** Asks the tracker for the tags' histories, so that a version which was superseded before the archive heard of it is found too. */
    static ArchivePlan of(
            Map<Reference, Goal> tags, Set<Long> held, Subscription subscription, FolderWorker.Context context)
            throws AgentException, IOException {
        Map<Long, ArtifactVersion> available = new LinkedHashMap<>();
        tags.values().stream()
                .sorted(Comparator.comparingLong(Goal::counter).reversed())
                .forEach(goal -> available.put(goal.version().number(), goal.version()));
        Set<Long> required = new HashSet<>(available.keySet());
        NavigableSet<Long> others = new TreeSet<>(held);
        Map<Reference, List<Long>> waysBack = new HashMap<>();
        for (Reference tag : tags.keySet()) {
            TagHistory history = context.rollouts()
                    .history(Objects.requireNonNull(tag.owner()), tag.name(), (Reference.Tag) tag.selector());
            required.addAll(history.waysBack());
            waysBack.put(tag, history.waysBack());
            history.moves().forEach(move -> others.add(move.version()));
        }
        Reference artifact = tags.keySet().iterator().next();
        // The assignments may lack a tag that was created since.
        if (subscription.followedTag().isEmpty())
            context.artifacts().lookup().tags(artifact).forEach(tag -> required.add(tag.version()));
        others.addAll(required);

        int keep = subscription.storage().keep();
        int more = 0;
        List<ArtifactVersion> surplus = new ArrayList<>();
        for (long number : others.descendingSet()) {
            if (available.containsKey(number)) continue;
            if (more >= keep && !required.contains(number)) {
                if (held.contains(number)) find(artifact, number, context).ifPresent(surplus::add);
                continue;
            }
            Optional<ArtifactVersion> found = find(artifact, number, context)
                    .filter(version -> held.contains(number) || !Objects.equals(version.completeCopies(), 0));
            found.ifPresent(version -> available.put(number, version));
            if (found.isPresent() && !required.contains(number)) more++;
        }
        return new ArchivePlan(required, List.copyOf(available.values()), surplus, waysBack, keep);
    }

    /** Empty for a version that has been removed, or fails verification. */
    private static Optional<ArtifactVersion> find(Reference artifact, long number, FolderWorker.Context context)
            throws AgentException, IOException {
        try {
            return Optional.of(context.artifacts()
                    .lookup()
                    .resolve(artifact.withSelector(new Reference.Version(number)))
                    .version());
        } catch (AgentException e) {
            if (e.kind() == AgentException.Kind.NOT_FOUND || e.kind() == AgentException.Kind.INTEGRITY)
                return Optional.empty();
            throw e;
        }
    }

    /** The versions that must stay. A held one gives way only to a newer one that is complete. */
    Set<Long> wanted(Set<Long> held) {
        Set<Long> wanted = new HashSet<>(required);
        available.forEach(version -> wanted.add(version.number()));
        held.stream()
                .filter(number -> !required.contains(number))
                .sorted(Comparator.reverseOrder())
                .limit(keep)
                .forEach(wanted::add);
        return wanted;
    }
}
