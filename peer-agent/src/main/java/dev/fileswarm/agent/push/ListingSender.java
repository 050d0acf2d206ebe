package dev.fileswarm.agent.push;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.SharedTree;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.tracker.ListingClient;
import dev.fileswarm.agent.tracker.ListingClient.Missing;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.listing.InvalidListingException;
import dev.fileswarm.protocol.listing.ListedFile;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the listings that the tracker lacks of the versions that this machine has pushed, and of the checkpoints of its syncs. Asking the
 * tracker covers a new push, an upgrade on either side and a restore alike, so nothing is stored here. Thread-safe.
 */
@NullMarked
public final class ListingSender implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ListingSender.class);

    /** Lets a small update reach its subscribers first. */
    private static final Duration AFTER_PUSH = Duration.ofMillis(500);

    /** Lets the author of a checkpoint send its listing, so that the other members need not pack it. */
    private static final Duration AFTER_AUTHOR = Duration.ofSeconds(20);

    private static final Duration WHILE_OFFLINE = Duration.ofSeconds(2);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(20);
    private static final Duration AT_REST = Duration.ofMinutes(5);
    private static final Duration AFTER_REFUSAL = Duration.ofHours(1);
    private static final Duration LONGEST_FINISH = Duration.ofSeconds(30);

    /** A smaller listing is sent in a few milliseconds. */
    private static final int MIN_PACED_FILES = 1_000;

    private final SharedTrees trees;
    private final ListingClient client;
    private final BooleanSupplier isOnline;
    private final Consumer<Notice> notices;
    private final Timers timers = Timers.start("send listings");
    private final Set<Source> checkpoints = ConcurrentHashMap.newKeySet();

    // Only the timers' thread uses these.
    private final Map<Missing, Refusal> refusals = new HashMap<>();
    private final Map<ArtifactId, String> toldOfSyncs = new HashMap<>();
    private final ListingPace pace = new ListingPace();
    private Timers.Timer nextRound = () -> {};

    private record Refusal(String warning, Instant retryAt) {}

    /**
     * An index that can be listed.
     *
     * @param pushed null for a checkpoint
     */
    private record Source(
            ArtifactId artifact,
            TreeId tree,
            Path index,
            @Nullable SharedTree pushed) {
        static Source of(SharedTree tree) {
            return new Source(
                    tree.copy().artifact(),
                    tree.copy().tree(),
                    tree.folder().metadata().index(),
                    tree);
        }

        Missing key() {
            return new Missing(artifact.owner(), artifact.name(), tree);
        }
    }

    public ListingSender(SharedTrees trees, TrackerClient tracker, BooleanSupplier isOnline, Consumer<Notice> notices) {
        this.trees = trees;
        this.client = new ListingClient(tracker);
        this.isOnline = isOnline;
        this.notices = notices;
    }

    /** Call it once the stored trees are restored. */
    public void start() {
        Runnable soon = () -> timers.after(AFTER_PUSH, this::round);
        trees.onPushed(soon);
        if (!trees.pushed().isEmpty()) soon.run();
    }

    /**
     * Lists the index of a sync's checkpoint whenever the tracker lacks that, until the result is closed.
     *
     * @param isUrgent false if another member is about to send it
     */
    public Library.Registration offerCheckpoint(ArtifactId artifact, ContentId index, Path file, boolean isUrgent) {
        Source source = new Source(artifact, new TreeId(index), file, null);
        checkpoints.add(source);
        timers.after(isUrgent ? AFTER_PUSH : AFTER_AUTHOR, this::round);
        return () -> checkpoints.remove(source);
    }

    /** Sends what is missing now, for an agent that will not start again. Returns warnings about what stays unsearchable. */
    public List<String> finish() throws InterruptedException {
        FutureTask<List<String>> last = new FutureTask<>(() -> {
            pace.endIntervals();
            sendMissing();
            return refusals.values().stream().map(Refusal::warning).toList();
        });
        timers.after(Duration.ZERO, last);
        try {
            return last.get(LONGEST_FINISH.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.debug("cannot send the last listings", e);
            return List.of("a search may not find the pushed files, because their listing did not reach the tracker");
        }
    }

    private void round() {
        nextRound.cancel();
        Duration pause = AT_REST;
        try {
            if (isOnline.getAsBoolean()) {
                Instant start = Instant.now(); // a copy may become due during the round
                sendMissing();
                pause = pace.untilDue(start).orElse(AT_REST);
            } else {
                pause = WHILE_OFFLINE;
            }
        } catch (TrackerException e) {
            log.debug("cannot send listings: {}", e.toString());
            pause = AFTER_FAILURE;
        } finally {
            nextRound = timers.after(pause, this::round);
        }
    }

    private void sendMissing() throws TrackerException {
        Map<Missing, Source> sources = new HashMap<>();
        Stream.concat(checkpoints.stream(), trees.pushed().stream().map(Source::of))
                .forEach(source -> sources.put(source.key(), source));
        refusals.keySet().retainAll(sources.keySet());
        for (PeerName owner : sources.keySet().stream().map(Missing::owner).collect(Collectors.toSet())) {
            for (Missing wanted : client.missing(owner)) {
                Source source = sources.get(wanted);
                if (source != null && !makeDoWithCopy(wanted, source.pushed(), sources)) send(wanted, source);
            }
        }
    }

    /** A watch's save that only edits files leaves the paths as they are, so a search can use the former listing for a while. */
    private boolean makeDoWithCopy(Missing wanted, @Nullable SharedTree tree, Map<Missing, Source> sources)
            throws TrackerException {
        if (tree == null || tree.copy().watched() != ServedCopy.Watched.BY_WATCH) return false;
        SharedTree source = pace.sourceFor(wanted, Instant.now())
                .map(sources::get)
                .map(Source::pushed)
                .orElse(null);
        if (source == null) return false;
        if (pace.hasCopy(wanted)) return true;
        try (TreeIndex index = indexOf(tree);
                TreeIndex former = indexOf(source)) {
            if (index.fileCount() < MIN_PACED_FILES) return false;
            for (EntryPair change : index.changesSince(former)) {
                if (change.former() instanceof TreeEntry.File != change.next() instanceof TreeEntry.File) return false;
            }
            client.putCopy(wanted, source.copy().tree().toString());
            pace.copied(wanted);
            return true;
        } catch (IOException | UncheckedIOException e) {
            // The former version may have been pruned meanwhile.
            log.debug("cannot copy a listing to {}: {}", tree.copy().reference(), e.toString());
            return false;
        }
    }

    private void send(Missing wanted, Source source) throws TrackerException {
        Refusal refusal = refusals.get(wanted);
        if (refusal != null && Instant.now().isBefore(refusal.retryAt())) return;
        try (TreeIndex index = TreeIndex.open(source.index())) {
            client.put(wanted, pack(index));
            pace.sent(wanted, Instant.now());
            refusals.remove(wanted);
            toldOfSyncs.remove(source.artifact());
        } catch (InvalidListingException e) {
            refused(
                    source,
                    "its listing " + e.getMessage() + (source.pushed() == null ? "; sync" : "; push") + " it in parts");
        } catch (TrackerException e) {
            if (!(e instanceof TrackerProblemException problem) || !isRefusal(problem)) throw e;
            refused(source, problem.detail());
        } catch (IOException | UncheckedIOException e) {
            // The next push or checkpoint may have replaced the index meanwhile.
            log.debug("cannot list {} of {}: {}", source.tree(), source.artifact(), e.toString());
        }
    }

    /** What is not found is a version that has just been removed. */
    private static boolean isRefusal(TrackerProblemException problem) {
        return problem.isQuotaExceeded()
                || !(problem.isPassing() || problem.isTokenEnded() || problem.is(ProblemCode.VERSION_NOT_FOUND));
    }

    private void refused(Source source, String why) {
        SharedTree pushed = source.pushed();
        String warning = pushed == null
                ? source.artifact() + " is synced, but a search will lose its files: " + why
                : pushed.copy().reference() + " is published, but a search cannot find its files: " + why;
        if (refusals.put(source.key(), new Refusal(warning, Instant.now().plus(AFTER_REFUSAL))) != null) return;
        // Each further checkpoint of a sync is refused alike.
        if (pushed == null && warning.equals(toldOfSyncs.put(source.artifact(), warning))) return;
        notices.accept(Notice.Note.ofWarning(Advice.of(warning), null));
    }

    private static TreeIndex indexOf(SharedTree tree) throws IOException {
        return TreeIndex.open(tree.folder().metadata().index());
    }

    private static byte[] pack(TreeIndex index) {
        return ListingFormat.pack(StreamSupport.stream(index.files().spliterator(), false)
                .map(file -> new ListedFile(file.path(), file.sizeBytes()))
                .iterator());
    }

    @Override
    public void close() {
        timers.close();
    }
}
