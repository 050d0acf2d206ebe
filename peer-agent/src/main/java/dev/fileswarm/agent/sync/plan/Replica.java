package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One member's copy of a synced folder. Its caller tells it what may have changed, and runs {@linkplain #step steps} while it {@linkplain
 * #hasWork has work}. Hashing and fetching run elsewhere, so no step waits for a file. Not thread-safe.
 *
 * <p>It keeps these promises, each of which the simulation asserts:
 *
 * <ul>
 *   <li>Every write survives, unless somebody who had it has replaced or deleted it.
 *   <li>Members that reach each other and the tracker end with equal folders, and then make no further version.
 *   <li>A path delays only itself, and a machine that is offline delays only its own files.
 *   <li>A restore of the tracker, the table or the folder deletes and reverts nothing.
 * <li>A disk that comes or goes in the folder deletes and publishes nothing until a person accepts that.
 *   <li>A large deletion spreads only if a person confirms it.
 *   <li>A member that takes a part deletes nothing for lacking it, and gives up only files that another member keeps.
 *   <li>Ignored files and a reader's edits stay on their machine.
 *   <li>A path that an ignore file names leaves the tag, and every member keeps its file. What is written after the line stays local.
 * </ul>
 *
 * <p>It may be killed at any moment. After a failure of its storage, the caller has to start a new one from the last commit.
 */
@NullMarked
public final class Replica {
    /** What a member may do. */
    public enum Role {
        WRITER,
        /** A writer whose changes the tag refuses at the moment. It still receives. */
        HELD_UP_WRITER,
        READER
    }

    private final Member member;
    private final PathTable table;
    private final Scanner scanner;
    private final Restores restores;
    private final Mounts mounts;

    private Role role;
    private boolean isScanned;

    /** False while the changed files have to be hashed first: after a start, and at the sign of a restore. */
    private boolean mayPlan;

    private boolean hasOnlyRead;
    private boolean isBehind = true;

    /** The rename of a folder, which the next step publishes before it looks at {@link #deferred}. */
    private Moves.@Nullable Move renamed;

    private final Set<String> deferred = new LinkedHashSet<>();

    public Replica(Member member, Role role) {
        this.member = member;
        this.table = member.table();
        this.scanner = new Scanner(table, member.folder());
        this.restores = new Restores(member);
        this.mounts = new Mounts(table, member.folder());
        this.role = role;
        table.addMissingKeys();
        mounts.takeOver();
    }

    /** Examines paths that may have changed. Both ends of a move have to come before the next step. */
    public void look(Collection<String> paths) {
        if (!isScanned || paths.isEmpty()) return;
        if (renamed == null && mayPlan && role == Role.WRITER)
            renamed = new OwnMoves(table, member.folder())
                    .findRenamedFolder(paths)
                    .orElse(null);
        if (renamed == null) lookNow(paths);
        else deferred.addAll(paths);
    }

    private void lookNow(Collection<String> paths) {
        scanner.look(paths);
        if (restores.inspect(paths.stream().map(table::get))) mayPlan = false;
        awaitedFiles().forEach(member.folder()::read);
    }

    /** Examines the mount points, as each step does. Call it from time to time, since no event says that a disk has come or gone. */
    public void lookAtDisks() {
        if (isScanned) lookNow(mounts.findPoints());
    }

    /**
     * Lets the paths at a mount point go on with the disk that is there now, if they wait for that. Returns whether they did.
     *
     * @param deletesMissing whether the differences are the user's changes. Otherwise they count as after a restore
     */
    public boolean acceptDisk(String point, boolean deletesMissing) {
        lookAtDisks();
        if (!table.get(point).disk().isBlockedBy(Obstacle.OfDisk.DISK_CHANGED)) return false;
        if (!deletesMissing) restores.doubt(point, /* isRestored= */ true);
        mounts.accept(point);
        scanner.look(point, /* isDeep= */ true);
        if (deletesMissing)
            table.below(point)
                    .filter(row -> row.base().exists() && !row.disk().exists())
                    .forEach(row -> table.put(row.with(PathRow.Hold.CONFIRMED)));
        awaitedFiles().forEach(member.folder()::read);
        table.commit(/* isDurable= */ true);
        return true;
    }

    /** Makes the next step examine every path, as after events were lost. */
    public void lookAtAll() {
        isScanned = false;
    }

    /** Examines and hashes the paths again that wait for this reason. */
    public void reread(Obstacle.Reason reason) {
        table.waitingFor(reason).forEach(row -> table.put(row.with(Local.UNSEEN)));
    }

    /** Takes the result of {@link Folder#read}, unless the path has changed meanwhile. */
    public void hashed(PathRow asked, Local result) {
        PathRow row = table.get(asked.path());
        if (row.disk().equals(asked.disk())) scanner.observe(row, result);
    }

    public void tagMayHaveMoved() {
        isBehind = true;
    }

    public void supplyChanged(ContentId content) {
        Stream.concat(table.wanting(content), table.holding(content))
                .filter(row -> row.waiting() != null)
                .forEach(row -> table.makeDue(row.path()));
    }

    /** Plans the paths again that wait for this reason. */
    public void retry(Obstacle.Reason reason) {
        table.waitingFor(reason).forEach(row -> table.makeDue(row.path()));
    }

    public void become(Role next) {
        if (next == role) return;
        if (role == Role.READER) retry(Obstacle.OfPlan.UNSELECTED); // a writer removes the entries that its lines name
        role = next;
        Stream.of(Obstacle.OfPlan.UNPUBLISHED, Obstacle.OfPlan.STAYS_LOCAL, Obstacle.OfPlan.NO_SOURCE)
                .forEach(this::retry);
    }

    /** Notes that another member has had all files of a version. */
    public void delivered(ChainPosition.Parent version) {
        if (table.knows(Annex.Mark.of(version)))
            table.update(state -> state.deliveredThrough(Math.max(state.delivered(), version.number())));
    }

    /** Changes which paths this machine takes. Those that it no longer takes stay until {@link #narrow}. */
    public void select(PathSelection next) {
        // A file that was deleted outside the former selection must not become a deletion for everyone.
        table.below("")
                .filter(row -> row.base().exists() && !row.head().isFolder() && !table.selects(row))
                .forEach(row -> {
                    scanner.look(row.path(), /* isDeep= */ false);
                    if (!table.get(row.path()).disk().exists())
                        table.put(table.get(row.path()).with(Base.NONE));
                });
        table.update(state -> state.selecting(next, /* narrows= */ next.hasPatterns() && table.countFiles() > 0));
        retry(Obstacle.OfPlan.UNSELECTED);
        table.below("")
                .filter(row -> row.waiting() != null && !table.selects(row))
                .forEach(row -> table.makeDue(row.path()));
        table.commit(/* isDurable= */ true);
    }

    /**
     * Removes the files outside the selection that a version has. The caller has withdrawn its own claim to keep the whole folder, and has
     * then found a member that keeps all of that version. So two members that narrow at once never rely on each other.
     */
    public void narrow(ChainPosition.Parent kept) throws IOException, InterruptedException {
        lookAtDisks();
        if (table.count(Obstacle.OfDisk.DISK_CHANGED) > 0) return;
        if (!table.state().isNarrowing() || hasWork() || !restores.isIntact() || !table.knows(Annex.Mark.of(kept)))
            return;
        delivered(kept);
        boolean isDone = new Narrowing(table, member.folder()).run(kept.number());
        table.update(state -> state.selecting(state.selection(), /* narrows= */ !isDone));
        table.commit(/* isDurable= */ false);
    }

    /** Whether the disk has every file of the head, and is meant to keep them. */
    public boolean keepsAll() {
        return !table.state().selection().hasPatterns()
                && table.hasAll()
                && !hasWork()
                && isKnownIntact()
                && Stream.of(
                                Obstacle.OfPlan.STAYS_LOCAL,
                                Obstacle.OfPlan.HELD_DELETION,
                                Obstacle.OfPlan.UNPUBLISHED,
                                Obstacle.OfDisk.DISK_CHANGED,
                                Obstacle.OfDisk.UNREADABLE)
                        .allMatch(reason -> table.count(reason) == 0);
    }

    /** Lets the held deletions go ahead. */
    public void confirmDeletions() {
        table.list(PathTable.Index.HELD).forEach(row -> table.put(row.with(PathRow.Hold.CONFIRMED)));
        table.commit(/* isDurable= */ true);
    }

    /** Fetches the files at and below a path again whose deletion on this machine is held. Returns how many there are. */
    public long takeBackDeletions(String path) {
        long before = table.count(PathTable.Index.HELD);
        table.waitingFor(Obstacle.OfPlan.HELD_DELETION)
                .filter(row -> TreePaths.isWithin(row.path(), path))
                .forEach(row -> table.put(row.with(Base.NONE).with(PathRow.Hold.NONE)));
        table.commit(/* isDurable= */ true);
        return before - table.count(PathTable.Index.HELD);
    }

    /** Lets the files be published that were ignored once. */
    public void confirmFormerlyIgnored() {
        table.waitingFor(Obstacle.OfPlan.WAS_IGNORED).forEach(row -> table.put(row.guarded(false)));
    }

    /** Whether a step would do something. Paths may still wait for a file to be hashed or fetched. */
    public boolean hasWork() {
        if (!isScanned || renamed != null) return true;
        return mayPlan
                ? isBehind || table.count(PathTable.Index.DUE) > 0
                : awaitedFiles().noneMatch(_ -> true);
    }

    /** Whether the table has the tag's version, as far as this machine has heard. */
    public boolean hasCaughtUp() {
        return isScanned && !isBehind;
    }

    public void step() throws AgentException, IOException, InterruptedException {
        lookAtDisks();
        if (restores.check()) isScanned = false;
        if (renamed != null) publishRenamed(renamed);
        if (!isScanned) {
            // The scan may have met only one end of a move. The caller has the other among its events.
            scanAll();
            return;
        }
        mayPlan |= awaitedFiles().findAny().isEmpty();
        if (!mayPlan) return;

        Map<String, String> disks = table.state().folder().disks();
        if (isBehind) member.tag().read(table, new Incoming(member));
        if (!disks.equals(table.state().folder().disks())) lookAtDisks(); // a move has taken a mount point along
        isBehind = true; // a change whose answer is lost may be published
        Round round = new Round(member, restores, role, /* mayOnlyRead= */ !hasOnlyRead);
        isBehind = !round.run();
        hasOnlyRead = round.hasOnlyRead();
        table.commit(/* isDurable= */ false);
        restores.tellMissing();
    }

    /** The colleagues need not wait until this machine has examined a renamed folder's files. */
    private void publishRenamed(Moves.Move move) throws AgentException, IOException, InterruptedException {
        try {
            if (isBehind || !isScanned || role != Role.WRITER) return;
            isBehind = true; // a change whose answer is lost may be published
            isBehind = !new Round(member, restores, role, /* mayOnlyRead= */ false).publish(move);
        } finally {
            renamed = null;
            if (isScanned) lookNow(deferred);
            deferred.clear();
        }
    }

    private boolean isKnownIntact() {
        try {
            return restores.isIntact();
        } catch (IOException e) {
            return false;
        }
    }

    private void scanAll() throws IOException {
        scanner.lookAtAll();
        mounts.knowAll();
        if (restores.inspect(table.list(PathTable.Index.UNREAD))) mayPlan = false;
        if (!mayPlan) {
            Obstacle.REASONS.forEach(this::retry);
            awaitedFiles().forEach(member.folder()::read);
        }
        isScanned = true;
    }

    /** The last run may have placed these files without recording it, and they have to meet their version. Or they may show a restore. */
    private Stream<PathRow> awaitedFiles() {
        return mayPlan ? Stream.empty() : table.list(PathTable.Index.UNREAD);
    }

    /** Makes all earlier copies of the table recognisable. Call it when the folder comes to rest after a change. */
    public void renewMarker() throws IOException {
        restores.renew();
    }
}
