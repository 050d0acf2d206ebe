package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.folder.served.NamedTrees;
import dev.fileswarm.agent.folder.served.ServedCopyChecks;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.WriterCleanup;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.offer.Shares;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.serve.SharedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The library, and the owners of the providers that outlast a restart: files and trees. */
@NullMarked
record HeldContent(
        Catalogue catalogue,
        Library library,
        FileHashes fileHashes,
        SharedFiles files,
        Shares shares,
        SharedTrees trees,
        WorkBudget work) {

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

    /** Changes nothing, and fails where {@link #withdraw} would. */
    Withdrawal preview(List<String> words, KeptFolders watches) throws AgentException {
        List<String> ofTrees = ofTrees(words, watches);
        List<Share> offers = shares.namedBy(ofOffers(words, watches));
        List<Share> watched = watches.namedBy(ofTrees);
        NamedTrees named = new NamedTrees(trees);
        NamedTrees.Split copies = named.split(ofTrees, watched);
        List<Share> versions =
                Stream.concat(watched.stream(), copies.withdrawn().stream()).toList();
        if (offers.isEmpty() && versions.isEmpty()) named.requireNoSnapshot(ofTrees);
        Set<Share> gone = Set.copyOf(offers);
        return new Withdrawal(
                words.stream()
                        .filter(PathNames.current()::isAbsolute)
                        .map(Path::of)
                        .toList(),
                offers,
                shares.list().stream().filter(offer -> !gone.contains(offer)).toList(),
                versions,
                copies.kept());
    }

    /** The links go first, so that a command which a crash has cut short can be repeated. */
    List<Share> withdraw(List<String> words, KeptFolders watches, GuestLinkStore links)
            throws AgentException, IOException {
        links.revoke(preview(words, watches)::ends);
        List<String> ofTrees = ofTrees(words, watches);
        List<Share> withdrawn = new ArrayList<>(shares.withdraw(ofOffers(words, watches)));
        List<Share> unwatched = watches.withdraw(ofTrees);
        withdrawn.addAll(unwatched);
        new NamedTrees(trees)
                .withdraw(ofTrees).stream()
                        .filter(share -> !unwatched.contains(share))
                        .forEach(withdrawn::add);
        return withdrawn;
    }

    private List<String> ofOffers(List<String> words, KeptFolders watches) {
        return words.stream().filter(word -> meansOffer(word, watches)).toList();
    }

    /** A path means everything below it. */
    private List<String> ofTrees(List<String> words, KeptFolders watches) {
        return words.stream()
                .filter(word -> PathNames.current().isAbsolute(word) || !meansOffer(word, watches))
                .toList();
    }

    /** A name or id that means both an offer and a tree means the offer. */
    private boolean meansOffer(String word, KeptFolders watches) {
        return !(watches.has(word) || new NamedTrees(trees).has(word)) || shares.has(word);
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
