package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.folder.served.NamedTrees;
import dev.fileswarm.agent.folder.served.ServedCopyChecks;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.WriterCleanup;
import dev.fileswarm.agent.offer.Shares;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.serve.SharedFiles;
import dev.fileswarm.agent.watch.Watches;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The library, and the owners of the holds that outlast a restart: files and trees. */
@NullMarked
record HeldContent(
        Catalogue catalogue, Library library, SharedFiles files, Shares shares, SharedTrees trees, WorkBudget work) {

    /** Long enough to sign in. */
    private static final Duration FIRST_RECOVERY = Duration.ofSeconds(2);

    /** Announces the stored files, and restores the trees. The library must be connected to the tracker and the pool. */
    void restore() throws IOException {
        for (SharedEntry entry : files.list()) library.announce(entry.content());
        trees.restore();
    }

    /** Counts the offered files and the pushed trees. */
    int countPublished() {
        return files.countOffers() + trees.pushed().size();
    }

    /** A name or id that means both an offer and a tree means the offer; a path means everything below it. */
    List<Share> withdraw(List<String> words, Watches watches) throws AgentException, IOException {
        NamedTrees named = new NamedTrees(trees);
        Predicate<String> isTree = word -> watches.has(word) || named.has(word);
        List<String> ofOffers = words.stream()
                .filter(word -> !isTree.test(word) || shares.has(word))
                .toList();
        List<String> ofTrees = words.stream()
                .filter(word -> PathNames.current().isAbsolute(word) || (isTree.test(word) && !shares.has(word)))
                .toList();
        List<Share> withdrawn = new ArrayList<>(shares.withdraw(ofOffers));
        List<Share> unwatched = watches.withdraw(ofTrees);
        withdrawn.addAll(unwatched);
        named.withdraw(ofTrees).stream()
                .filter(share -> !unwatched.contains(share))
                .forEach(withdrawn::add);
        if (withdrawn.isEmpty()) named.requireNoSnapshot(ofTrees);
        return withdrawn;
    }

    /**
     * Starts the periodic checks. Each has a platform thread of its own: a network folder that does not answer blocks it, and a
     * blocked virtual thread would take a processor from all others.
     */
    void startChecks(
            Runnable retryDownloads,
            Runnable thinHistory,
            Runnable recoverPushes,
            WriterCleanup cleanup,
            OpenParts opened) {
        WorkBudget.Job fileChecks = work.newJob();
        repeat(opened.add(Timers.start("recheck shared files")), () -> {
            fileChecks.runIfDue(WorkBudget.Kind.PATHS, ServedCopyChecks.INTERVAL, files::recheck);
            retryDownloads.run();
        });
        ServedCopyChecks checks = new ServedCopyChecks(trees);
        WorkBudget.Job rootChecks = work.newJob();
        repeat(opened.add(Timers.start("recheck shared trees")), () -> {
            rootChecks.runIfDue(WorkBudget.Kind.PATHS, ServedCopyChecks.INTERVAL, checks::trackRoots);
            checks.recheck(/* evenIfNotDue= */ false);
            thinHistory.run();
        });
        Timers withTracker = opened.add(Timers.start("compare pushes with the tracker"));
        withTracker.after(FIRST_RECOVERY, recoverPushes);
        repeat(withTracker, () -> {
            recoverPushes.run();
            cleanup.run();
        });
    }

    private static void repeat(Timers timers, Runnable check) {
        timers.after(ServedCopyChecks.INTERVAL, () -> {
            try {
                check.run();
            } finally {
                repeat(timers, check);
            }
        });
    }
}
