package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.VersionProof;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Condition;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Version;
import dev.fileswarm.agent.folder.served.LeasedCopy;
import dev.fileswarm.agent.folder.served.TreeArrival;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a subscribed folder and the home in step. The folder gets the {@link VersionMetadata} of what the home serves, and the home
 * adopts what other homes have downloaded. No update depends on either, so failures are only logged. Not thread-safe.
 */
public final class Inventory {
    private static final Logger log = LoggerFactory.getLogger(Inventory.class);
    private static final Duration LOOKUP_WAIT = Duration.ofSeconds(1);

    private final Subscription subscription;
    private final TreeAccess trees;
    private final Artifacts artifacts;
    private final ContentCheck contents;

    /** The versions whose metadata has been checked and synced, and whether that included the record. */
    private final Map<Version, Boolean> saved = new HashMap<>();

    /** The versions that were hashed in vain, which a periodic check must not repeat. */
    private final Set<Version> rejected = new HashSet<>();

    /** The versions for which the tracker has no valid record. Written by the lookup's thread. */
    private final Set<Reference> unknown = ConcurrentHashMap.newKeySet();

    private List<Version> lastSeen = List.of();
    private @Nullable Thread lookup;

    public Inventory(Subscription subscription, TreeAccess trees, Artifacts artifacts, ContentCheck contents) {
        this.subscription = subscription;
        this.trees = trees;
        this.artifacts = artifacts;
        this.contents = contents;
    }

    /** Attached consumers may use a version where the agent cannot see them, and an archive seldom prunes. */
    boolean keepsSpare() {
        return !subscription.attachable()
                && !subscription.archive()
                && !subscription.storage().noHardLinks();
    }

    /** Brings both sides up to date for all complete versions. */
    void reconcile(SubscribedFolder folder) throws InterruptedException {
        List<Version> complete = completeIn(folder);
        for (Version former : lastSeen) { // another agent may have pruned it
            if (!complete.contains(former)) trees.seeder().forgetDeleted(folder.rootOf(former));
        }
        lastSeen = complete;
        saved.keySet().retainAll(complete);
        rejected.retainAll(complete);
        lookUp(complete.stream()
                .filter(version -> !saved.getOrDefault(version, false)
                        && proofOf(folder, version).isEmpty())
                .map(version -> referenceOf(folder, version))
                .filter(version -> !unknown.contains(version))
                .toList());
        for (Version version : complete) {
            adopt(folder, version);
            save(folder, version, /* isDurable= */ true);
        }
        try {
            VersionMetadata.deleteOrphans(folder, keepsSpare());
        } catch (IOException e) {
            log.info("cannot delete old metadata in {}: {}", folder.path(), e.toString());
        }
    }

    /** Fetches the records that the folder lacks. A slow answer is left to the next check. */
    private void lookUp(List<Reference> versions) throws InterruptedException {
        if (versions.isEmpty() || (lookup != null && lookup.isAlive())) return;
        lookup = Thread.ofVirtual().name("look up records").start(() -> versions.forEach(this::resolve));
        var _ = lookup.join(LOOKUP_WAIT);
    }

    private void resolve(Reference version) {
        try {
            artifacts.lookup().resolve(version);
        } catch (AgentException | IOException | UncheckedIOException e) {
            log.info("cannot read the record of {}: {}", version, e.getMessage());
            if (e instanceof AgentException refusal
                    && (refusal.kind() == AgentException.Kind.NOT_FOUND
                            || refusal.kind() == AgentException.Kind.INTEGRITY)) unknown.add(version);
        }
    }

    /** Writes the metadata of a version that the home serves. Never asks the tracker. */
    void save(SubscribedFolder folder, Version version, boolean isDurable) throws InterruptedException {
        if (subscription.bucket().isPresent()) return; // the folder is in the home, and lasts only until the upload
        VersionMetadata metadata = VersionMetadata.of(folder.path(), version.number());
        Optional<VersionProof> proof = recentProof(folder, version);
        boolean lacksRecord =
                proof.isPresent() && !(saved.getOrDefault(version, false) && Files.exists(metadata.recordFile()));
        if (saved.containsKey(version) && !lacksRecord && Files.exists(metadata.index())) return;
        try (LeasedCopy copy =
                VersionFiles.copyOf(trees.held(), folder, version).orElse(null)) {
            if (copy == null) return;
            metadata.write(copy.metadata(), proof);
            if (!isDurable) return;
            metadata.sync();
            saved.put(version, proof.isPresent());
        } catch (IOException e) {
            log.info("cannot write {}, which the next check tries again: {}", metadata.path(), e.toString());
        }
    }

    /**
     * Adopts what a download can build on. A subscriber may then wait for a source for ever, so it serves all its versions first. An
     * archive gives up, and may have many.
     */
    void adoptBeforeDownload(SubscribedFolder folder) throws InterruptedException {
        for (Version version : completeIn(folder)) {
            adopt(folder, version);
            if (subscription.archive()) return;
        }
    }

    /** Serves a version that another home has downloaded, if it is signed and intact, and has not been withdrawn here. */
    void adopt(SubscribedFolder folder, Version version) throws InterruptedException {
        if (isServed(folder, version) || isWithdrawn(folder, version) || rejected.contains(version)) return;
        Optional<VersionProof> proof = proofOf(folder, version);
        if (proof.isPresent()) adopt(folder, version, proof.get().described());
    }

    /** The same for a version that is verified and wanted, even if it was withdrawn. Returns whether this call has adopted it. */
    boolean adopt(SubscribedFolder folder, Version version, ArtifactVersion signed) throws InterruptedException {
        if (subscription.bucket().isPresent()
                || !VersionFiles.exist(folder, version)
                || isServed(folder, version)
                || !artifacts.grants().mayRead(signed.scope())) return false;
        VersionMetadata metadata = VersionMetadata.of(folder.path(), version.number());
        try {
            TreeIndexes.Cached cached = trees.indexes().takeFrom(signed, metadata.index(), metadata.cutList());
            if (version.part() != null) return false; // only a whole body can be verified without a source
            if (rejected.contains(version) || !hash(signed, folder.rootOf(version), cached)) return false;
            if (isServed(folder, version)) return true;
            rejected.add(version);
        } catch (AgentException | IOException e) {
            log.debug("{} is not adopted: {}", folder.rootOf(version), e.getMessage());
        }
        return false;
    }

    /** Reads the files once, and serves them if they have the body's id. Returns false if they were not worth reading. */
    private boolean hash(ArtifactVersion signed, Path root, TreeIndexes.Cached cached)
            throws IOException, InterruptedException {
        try (VersionFiles files = VersionFiles.unrecorded(cached.index(), PathSelection.ALL, root, contents)) {
            if (!subscription.storage().outsideLinks()
                    && files.index().firstOutsideLink().isPresent()) return false;
            if (!files.looksWhole()) return false;
            TreeRequest request = TreeRequest.of(
                            signed, List.of(), List.of(), subscription.storage().outsideLinks())
                    .withHardLinks(TreeRequest.HardLinks.WITHOUT_BASE);
            try (ContentCheck.Step step = contents.begin()) {
                trees.seeder()
                        .adopt(
                                new TreeArrival(
                                        request,
                                        root,
                                        files.index(),
                                        cached.index(),
                                        cached.cutList(),
                                        trees.indexes().chains().checkpointOf(request, /* mayFetch= */ false),
                                        PathFilter.ALL,
                                        null,
                                        Optional::empty),
                                step);
            }
            return true;
        }
    }

    /** The files of a version by the folder's own index. Null without that, or if the version was withdrawn here. */
    @Nullable
    VersionFiles inheritedFilesOf(SubscribedFolder folder, Version version) throws IOException, InterruptedException {
        VersionMetadata metadata = VersionMetadata.of(folder.path(), version.number());
        if (!VersionFiles.exist(folder, version)
                || isWithdrawn(folder, version)
                || !metadata.hasIndexOf(version.tree())) return null;
        return VersionFiles.unrecorded(metadata.index(), version.paths(), folder.rootOf(version), contents);
    }

    private boolean isServed(SubscribedFolder folder, Version version) {
        try (LeasedCopy copy =
                VersionFiles.copyOf(trees.held(), folder, version).orElse(null)) {
            return copy != null;
        } catch (IOException deletedMeanwhile) {
            return false;
        }
    }

    private boolean isWithdrawn(SubscribedFolder folder, Version version) {
        return trees.seeder().isWithdrawn(version.tree(), folder.rootOf(version));
    }

    /** Never asks the tracker. */
    Optional<ArtifactVersion> signedOf(SubscribedFolder folder, Version version) {
        return proofOf(folder, version).map(VersionProof::described);
    }

    private Optional<VersionProof> proofOf(SubscribedFolder folder, Version version) {
        return recentProof(folder, version)
                .or(() -> VersionMetadata.of(folder.path(), version.number())
                        .verifiedRecord(referenceOf(folder, version), artifacts.proofs()))
                .filter(proof -> proof.version().tree().equals(version.tree()));
    }

    private Optional<VersionProof> recentProof(SubscribedFolder folder, Version version) {
        return artifacts
                .proofs()
                .find(referenceOf(folder, version))
                .filter(proof -> proof.version().tree().equals(version.tree()));
    }

    private static Reference referenceOf(SubscribedFolder folder, Version version) {
        return folder.state().artifact().latest().withSelector(new Reference.Version(version.number()));
    }

    private static List<Version> completeIn(SubscribedFolder folder) {
        return folder.state().versions().stream()
                .filter(version -> version.condition() == Condition.COMPLETE)
                .toList();
    }
}
