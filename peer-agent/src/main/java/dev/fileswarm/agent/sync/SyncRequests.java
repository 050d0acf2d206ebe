package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.disk.PathReview;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.plan.Replica;
import dev.fileswarm.agent.sync.remote.ChainTag;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathTable;
import java.util.List;
import java.util.stream.Stream;

/** The work that commands ask of an open table. It runs on the driver's thread, between two actions. */
record SyncRequests(SyncSession session, PathTable table, Replica replica, ChainTag tag, PathReview review) {
    /** Looks at every path for a command, whose allowances and message apply until {@link #endPublishing}. */
    void beginPublishing(List<String> allowed, String message, boolean rereadsEdits) {
        review.allow(allowed);
        tag.setMessage(message);
        session.look(List.of(RecentChanges.ALL));
        session.askForTag();
        rereadKeptBack();
        if (rereadsEdits) replica.reread(Obstacle.OfPlan.STAYS_LOCAL);
    }

    /** Lets the paths go on that wait for one of these values of {@code --allow}. Returns the named paths at which no disk waits. */
    List<String> confirm(List<String> allowed) {
        rereadKeptBack(); // a file that was being read when the command began was judged without its allowances
        if (allowsDeletions(allowed)) replica.confirmDeletions();
        if (allowed.contains(Finding.Kind.EXCLUDED.word())) replica.confirmFormerlyIgnored();
        return WaitingPaths.answerDisks(allowed, replica);
    }

    private void rereadKeptBack() {
        Stream.of(Obstacle.OfDisk.KEPT_BACK, Obstacle.OfDisk.UNFINISHED).forEach(replica::reread);
    }

    static boolean allowsDeletions(List<String> allowed) {
        return allowed.contains(Finding.Kind.DELETION.word()) || allowed.contains(Finding.Kind.EMPTY.word());
    }

    void endPublishing() {
        review.allow(List.of());
        tag.setMessage("");
        session.announceVersion();
    }

    void select(PathSelection selection) {
        replica.select(selection);
    }

    long takeBackDeletions(String path) {
        return replica.takeBackDeletions(path);
    }

    boolean hasFileIn(PathFilter filter) {
        return table.below("")
                .anyMatch(row -> row.head().exists()
                        && !row.head().isFolder()
                        && filter.selects(row.path(), /* isFolder= */ false));
    }
}
