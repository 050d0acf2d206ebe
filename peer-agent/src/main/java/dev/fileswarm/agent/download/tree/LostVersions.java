package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.Losses;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.diagnosis.Finding;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.offer.Content;
import dev.fileswarm.agent.tracker.offer.Offer;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the tracker whether a version or an offered file has lost its last complete copy, and what its tag or name means now. Thread-safe. */
@NullMarked
public final class LostVersions implements Losses, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LostVersions.class);

    private static final int MAX_LISTED = 20;
    private static final long REPLACEMENT_LIMIT_SECONDS = 2;

    private final TrackerClient tracker;
    private final VersionLookup lookup;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * What is known about a download that waits.
     *
     * @param cause what the publisher did to the version or file, for people; null if it may only be offline
     * @param successor the request that the same command would make now; null if the download should keep waiting
     * @param remedy who can bring the version back, and how; null if that is unknown
     */
    record Verdict(
            @Nullable String cause,
            @Nullable FetchRequest successor,
            @Nullable String remedy) {
        static final Verdict NONE = new Verdict(null, null, null);
    }

    public LostVersions(TrackerClient tracker, VersionLookup lookup) {
        this.tracker = tracker;
        this.lookup = lookup;
    }

    /** Asks on another thread, so that an unreachable tracker does not hold the download up. */
    CompletableFuture<Verdict> inquire(FetchRequest request) {
        try {
            return CompletableFuture.supplyAsync(() -> examine(request), threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(Verdict.NONE); // the agent is stopping
        }
    }

    @Override
    public AgentListener watch(FetchRequest request, JobControl job, AgentListener listener) {
        return new LossWatch(this, request, job, listener);
    }

    @Override
    public CompletableFuture<Optional<Finding>> findReplacement(FetchRequest request) {
        return inquire(request)
                .exceptionally(_ -> Verdict.NONE)
                .completeOnTimeout(Verdict.NONE, REPLACEMENT_LIMIT_SECONDS, TimeUnit.SECONDS)
                .thenApply(verdict -> {
                    if (!(verdict.successor() instanceof FetchRequest.File file)) return Optional.empty();
                    Bound.Replacement offer = Bound.Replacement.of(file);
                    return Optional.of(new Finding.Replaced(
                            Objects.requireNonNull(verdict.cause()), offer.name(), offer.content()));
                });
    }

    /** Ends the inquiries and waits for them, because a lookup writes to the home. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }

    private Verdict examine(FetchRequest request) {
        return switch (request) {
            case FetchRequest.Tree tree -> examineVersion(tree);
            case FetchRequest.File file -> examineFile(file);
            case FetchRequest.Chunks _ -> Verdict.NONE;
        };
    }

    /** An offer outlasts its owner's presence, so a file that has none was changed or withdrawn. */
    private Verdict examineFile(FetchRequest.File request) {
        FetchRequest.Offered chosen = request.offer();
        try {
            if (chosen == null || isAvailable(request.contentId())) return Verdict.NONE;
            for (String owner : chosen.owners()) {
                Optional<Offer> newest = tracker
                        .offers(OfferFilter.named(chosen.name(), new PeerName(owner)), null, MAX_LISTED)
                        .items()
                        .stream()
                        .max(Comparator.comparing(Offer::offeredAt));
                if (newest.isEmpty()) continue;
                String content = newest.get().content().toString();
                if (content.equals(request.content())) return Verdict.NONE; // it has just come back
                return new Verdict(
                        chosen.name() + " has changed, and " + owner + " offers the new one",
                        new FetchRequest.File(content, request.destination(), request.options(), chosen),
                        null);
            }
            return new Verdict(chosen.owners().getFirst() + " has changed or withdrawn " + chosen.name(), null, null);
        } catch (TrackerException e) {
            log.debug("cannot count the copies of {}: {}", request.fileName(), e.getMessage());
            return Verdict.NONE;
        }
    }

    private boolean isAvailable(ContentId content) throws TrackerException {
        try {
            Content known = tracker.content(content);
            return known.offers() > 0 || known.completeHolders() > 0;
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.CONTENT_NOT_FOUND)) return false;
            throw e;
        }
    }

    private Verdict examineVersion(FetchRequest.Tree request) {
        try {
            return examineCopies(request);
        } catch (TrackerException e) {
            if (e instanceof TrackerProblemException problem && problem.is(ProblemCode.VERSION_NOT_FOUND))
                return lost(request, request.tree().reference() + " has been removed", null);
            log.debug("cannot count the copies of {}: {}", request.tree().reference(), e.getMessage());
            return Verdict.NONE;
        }
    }

    private Verdict examineCopies(FetchRequest.Tree request) throws TrackerException {
        Reference artifact = request.tree().artifact().latest();
        PeerName owner = Objects.requireNonNull(artifact.owner());
        long number = request.tree().version();
        SignedVersion version = tracker.artifacts().version(owner, artifact.name(), number);
        String from = request.options().from();
        int excludedCopies = from == null
                ? 0
                : tracker.artifacts().completeCopies(owner, artifact.name(), number, new PeerName(from));
        if (version.completeCopies() > excludedCopies) return Verdict.NONE;

        String publisher = ArtifactVersion.of(version).pushedBy();
        boolean isAsked = from == null || from.equalsIgnoreCase(publisher);
        if (!isAsked) return lost(request, null, null);
        String pushed = publisher + " has pushed " + request.tree().reference();
        String remedy = Advice.of("a writer that has it in its history can serve it again: ")
                .command("tag " + request.tree().reference() + " restored")
                .text();
        if (!tracker.isOnline(new PeerName(publisher)))
            return lost(request, null, pushed + ", and is offline; start that agent" + alternativesTo(request.tree()));
        return lost(
                request,
                publisher + " has changed or withdrawn the files of "
                        + request.tree().reference() + ", or has just gone offline",
                pushed + "; " + remedy);
    }

    /** No other machine has had the version, or it would still serve it or have a later one. */
    private String alternativesTo(TreeRequest tree) throws TrackerException {
        ArtifactId artifact = tree.artifact();
        Optional<SignedVersion> available =
                tracker.artifacts().versions(artifact.owner(), artifact.name(), null, MAX_LISTED).items().stream()
                        .filter(version -> version.number() < tree.version() && version.completeCopies() > 0)
                        .findFirst();
        return available
                .map(version -> Advice.of(", or take the newest version that is online: ")
                        .command("get "
                                + ShellWord.of(ArtifactVersion.of(version).reference())))
                .orElse(Advice.NONE)
                .and("; a machine that stays on prevents this with: ")
                .command("subscribe " + ShellWord.of(artifact) + " --archive --into FOLDER")
                .text();
    }

    /** A version whose publisher is only offline is not given up for another that has no copy either. */
    private Verdict lost(FetchRequest.Tree request, @Nullable String cause, @Nullable String remedy) {
        return new Verdict(
                cause,
                resolveAgain(request.tree())
                        .filter(next -> next.number() != request.tree().version())
                        .filter(next -> cause != null || !Objects.equals(next.completeCopies(), 0))
                        .map(next -> new FetchRequest.Tree(
                                next.body().toString(),
                                request.tree().withVersion(next),
                                request.destination(),
                                request.options()))
                        .orElse(null),
                remedy);
    }

    private Optional<ArtifactVersion> resolveAgain(TreeRequest tree) {
        TreeRequest.Choice choice = tree.choice();
        if (choice == null) return Optional.empty();
        Reference tag = tree.artifact().latest().withSelector(new Reference.Tag(choice.tag()));
        try {
            return Optional.of(
                    lookup.resolve(tag, TagReading.of(choice.released())).version());
        } catch (AgentException | IOException e) {
            log.info("the download stays with {}: {}", tree.reference(), e.getMessage());
            return Optional.empty();
        }
    }
}
