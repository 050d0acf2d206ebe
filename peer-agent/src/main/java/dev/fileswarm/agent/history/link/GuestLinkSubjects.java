package dev.fileswarm.agent.history.link;

import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.RemovedVersions;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the version that a link opens, and ends the link once its subject has been removed on purpose. Thread-safe.
 *
 * <p>A name can be removed and used again for unrelated files, on any machine and while this agent is off. Version numbers are never
 * reused, and the tracker remembers the last number of a removed artifact. A link therefore moves on to another version only after the
 * tracker has confirmed that the link's last version is above that number. A subject that is merely hidden from this machine, or that a
 * restored tracker has forgotten, does not end its link.
 */
public final class GuestLinkSubjects {
    private static final Logger log = LoggerFactory.getLogger(GuestLinkSubjects.class);

    private final GuestLinkStore store;
    private final VersionLookup lookup;
    private final TrackerClient tracker;

    public GuestLinkSubjects(GuestLinkStore store, VersionLookup lookup, TrackerClient tracker) {
        this.store = store;
        this.lookup = lookup;
        this.tracker = tracker;
    }

    public GuestLinkStore store() {
        return store;
    }

    /** Takes a link to an artifact. The result is empty if the link opens nothing, for now or for good. */
    public Optional<ResolvedVersion> resolve(GuestLinkRecord link, TagReading reading)
            throws AgentException, IOException {
        GuestLinkRecord.Tree tree = Objects.requireNonNull(link.tree());
        ResolvedVersion resolved;
        try {
            resolved = lookup.resolve(tree.reference(), reading);
        } catch (AgentException e) {
            if (e.kind() != AgentException.Kind.NOT_FOUND) throw e;
            if (wasRemoved(tree, e)) return end(link);
            boolean isKeptHere = tree.isPinned() && e.code().equals(ProblemCode.VERSION_NOT_FOUND);
            return isKeptHere
                    ? Optional.of(new ResolvedVersion(tree.version(), /* cached= */ false))
                    : Optional.empty();
        }
        ArtifactVersion version = resolved.version();
        if (version.number() == tree.version().number()
                && version.tree().equals(tree.version().tree())) return Optional.of(resolved);
        return tree.tag() == null ? Optional.empty() : follow(link, tree.version(), resolved);
    }

    private Optional<ResolvedVersion> follow(GuestLinkRecord link, ArtifactVersion last, ResolvedVersion next)
            throws AgentException {
        if (next.cached())
            throw ErrorCode.TRACKER_UNREACHABLE.exception(
                    "this link cannot open a new version while the tracker is unreachable", "repeat the request later");
        if (removalsSince(last).through() >= last.number()) return end(link);
        store.advance(link, next.version().withoutCopyCount());
        return Optional.of(next);
    }

    private boolean wasRemoved(GuestLinkRecord.Tree tree, AgentException notFound) throws AgentException {
        if (notFound.code().equals(ProblemCode.TAG_NOT_FOUND)) return true;
        ArtifactVersion version = tree.version();
        RemovedVersions removed = removalsSince(version);
        boolean needsVersion = tree.tag() == null && !tree.isPinned();
        return removed.through() >= version.number()
                || (needsVersion
                        && removed.versions().contains(new RemovedVersions.Item(version.number(), version.tree())));
    }

    private RemovedVersions removalsSince(ArtifactVersion version) throws AgentException {
        Reference artifact = version.artifact().latest();
        return TrackerProblems.explaining(() -> tracker.artifacts()
                .removed(Objects.requireNonNull(artifact.owner()), artifact.name(), version.number()));
    }

    private Optional<ResolvedVersion> end(GuestLinkRecord link) {
        store.end(link);
        return Optional.empty();
    }

    /** Ends the links to an artifact, or those to one version. A link that follows a tag outlasts its present version. */
    public void endLinksTo(ArtifactId artifact, Reference.Selector selector) {
        for (GuestLinkRecord link : store.live()) {
            GuestLinkRecord.Tree tree = link.tree();
            if (tree == null || !tree.version().artifact().equals(artifact)) continue;
            if (!(selector instanceof Reference.Version named)
                    || (tree.tag() == null && tree.version().number() == named.number())) store.end(link);
        }
    }

    /** Checks the links to an artifact after this machine has removed a part of it. After a failure, their next requests do that. */
    public void review(ArtifactId artifact) {
        for (GuestLinkRecord link : store.live()) {
            if (link.tree() == null || !link.tree().version().artifact().equals(artifact)) continue;
            try {
                resolve(link, TagReading.FOR_READERS);
            } catch (AgentException | IOException e) {
                log.info("cannot check {}: {}", link.name(), e.getMessage());
                return;
            }
        }
    }
}
