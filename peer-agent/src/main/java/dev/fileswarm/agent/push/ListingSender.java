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
import dev.fileswarm.agent.tracker.ListingClient;
import dev.fileswarm.agent.tracker.ListingClient.Missing;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.listing.InvalidListingException;
import dev.fileswarm.protocol.listing.ListedFile;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the listings that the tracker lacks of the versions that this machine has pushed. Asking the tracker covers a new push, an
 * upgrade on either side and a restore alike, so nothing is stored here. Thread-safe.
 */
@NullMarked
public final class ListingSender implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ListingSender.class);

    /** Lets a small update reach its subscribers first. */
    private static final Duration AFTER_PUSH = Duration.ofMillis(500);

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

    // Only the timers' thread uses these.
    private final Map<Missing, Refusal> refusals = new HashMap<>();
    private final ListingPace pace = new ListingPace();
    private Timers.Timer nextRound = () -> {};

    private record Refusal(String warning, Instant retryAt) {}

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
        Map<Missing, SharedTree> pushed = new HashMap<>();
        for (SharedTree tree : trees.pushed()) {
            ArtifactId artifact = tree.copy().artifact();
            pushed.put(
                    new Missing(artifact.owner(), artifact.name(), tree.copy().tree()), tree);
        }
        refusals.keySet().retainAll(pushed.keySet());
        if (pushed.isEmpty()) return;
        for (PeerName owner : pushed.keySet().stream().map(Missing::owner).collect(Collectors.toSet())) {
            for (Missing wanted : client.missing(owner)) {
                SharedTree tree = pushed.get(wanted);
                if (tree != null && !makeDoWithCopy(wanted, tree, pushed)) send(wanted, tree);
            }
        }
    }

    /** A watch's save that only edits files leaves the paths as they are, so a search can use the former listing for a while. */
    private boolean makeDoWithCopy(Missing wanted, SharedTree tree, Map<Missing, SharedTree> pushed)
            throws TrackerException {
        if (tree.copy().watched() != ServedCopy.Watched.BY_WATCH) return false;
        SharedTree source =
                pace.sourceFor(wanted, Instant.now()).map(pushed::get).orElse(null);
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

    private void send(Missing wanted, SharedTree tree) throws TrackerException {
        Refusal refusal = refusals.get(wanted);
        if (refusal != null && Instant.now().isBefore(refusal.retryAt())) return;
        try {
            client.put(wanted, pack(tree));
            pace.sent(wanted, Instant.now());
            refusals.remove(wanted);
        } catch (InvalidListingException e) {
            refused(wanted, tree, "its listing " + e.getMessage() + "; push it in parts");
        } catch (TrackerException e) {
            if (!(e instanceof TrackerProblemException problem) || !isRefusal(problem)) throw e;
            refused(wanted, tree, problem.detail());
        } catch (IOException | UncheckedIOException e) {
            // The next push may have replaced the copy meanwhile.
            log.debug("cannot list {}: {}", tree.copy().reference(), e.toString());
        }
    }

    /** What is not found is a version that has just been removed. */
    private static boolean isRefusal(TrackerProblemException problem) {
        return problem.isQuotaExceeded()
                || !(problem.isPassing() || problem.isTokenEnded() || problem.is(ProblemCode.VERSION_NOT_FOUND));
    }

    private void refused(Missing wanted, SharedTree tree, String why) {
        String warning = tree.copy().reference() + " is published, but a search cannot find its files: " + why;
        if (refusals.put(wanted, new Refusal(warning, Instant.now().plus(AFTER_REFUSAL))) == null)
            notices.accept(Notice.Note.ofWarning(Advice.of(warning), null));
    }

    private static TreeIndex indexOf(SharedTree tree) throws IOException {
        return TreeIndex.open(tree.folder().metadata().index());
    }

    private static byte[] pack(SharedTree tree) throws IOException {
        try (TreeIndex index = indexOf(tree)) {
            return pack(index);
        }
    }

    /** The listing of a tree's files. */
    public static byte[] pack(TreeIndex index) {
        return ListingFormat.pack(StreamSupport.stream(index.files().spliterator(), false)
                .map(file -> new ListedFile(file.path(), file.sizeBytes()))
                .iterator());
    }

    @Override
    public void close() {
        timers.close();
    }
}
