package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.sync.FolderActions;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.disk.FileReads;
import dev.fileswarm.agent.sync.disk.FolderAudit;
import dev.fileswarm.agent.sync.disk.PathReview;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.Staging;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.state.Action;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.state.SyncMachine;
import dev.fileswarm.agent.sync.state.Task;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.Storage;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A machine whose table, folder, originals and history are the product's own, on real disks. A real {@link SyncMachine} chooses its actions, in injected time. The tracker and the transfers between members stay
 * simulated. Files are hashed only while the story waits for that, so a seed always has the same outcome.
 */
final class RealMachine extends SimulatedMachine implements AutoCloseable {
    private static final SyncTiming NO_REST = new SyncTiming(Duration.ofNanos(1));
    private static final SyncTiming TIMING = SyncTiming.STANDARD;

    /** In this time, the sync tries each path again that waits for its disk. */
    private static final long PATIENCE_NANOS =
            TIMING.settleNanos() + TIMING.quiet().toNanos();

    /** A sync tries an open file again and again, so faults without a limit would never let it rest. */
    private static final int FAULTS_PER_CHANGE = 20;

    private static final int ACTIONS_ON_A_FULL_DISK = 3;

    Faults faults;

    private final RealDisks disks;
    private final RealDisk folder;
    private final RealHome home;
    private final Staging staging;
    private final Closeable probe;
    private final Queue<Map.Entry<PathRow, Local>> hashed = new ConcurrentLinkedQueue<>();

    private final List<String> refusals = new ArrayList<>();

    private FileReads hasher;
    private Folder onDisk;
    private RecentChanges changes;
    private SyncMachine life;
    private long nanos;

    private boolean isActing;
    private boolean isDead;
    private boolean hasFailed;
    private int actionsUntilRoom;
    private int faultCount;
    private int faultLimit = FAULTS_PER_CHANGE;

    RealMachine(SimulatedTeam team, String name, boolean isWriter, RealDisks disks, Faults faults) {
        super(team, name, isWriter, new RealDisk(disks.folderOf(name), disks::newFolder));
        this.disks = disks;
        this.faults = faults;
        this.folder = (RealDisk) disk;
        this.home = new RealHome(disks.homeOf(name), name, () -> team.now);
        this.staging = new Staging(folder.root);
        this.probe = StepProbe.listen(folder.root, path -> strike("at " + folder.root.relativize(path)));
        openHome();
    }

    // The agent's life

    private void openHome() {
        home.open();
        table = new PathTable(faulty(Storage.class, home.file, "commit"::equals));
    }

    @Override
    void start() {
        if (isRunning() || isGone) return;
        super.start();
        changes = new RecentChanges(TIMING);
        life = new SyncMachine(TIMING, changes, /* isPaused= */ false, nanos);
    }

    @Override
    PathTable openTable() {
        return table;
    }

    @Override
    Folder openFolder() {
        PathReview review = home.reviewOf(folder.root);
        hasher = new FileReads(
                new FileReads.Parts(
                        folder.root,
                        NO_REST,
                        new RecentChanges(NO_REST),
                        review,
                        (content, _, bytes, _) -> home.originals().tryCopy(home.keyOf(content), bytes),
                        home.hashes(),
                        () -> isWriter),
                (row, result) -> hashed.add(Map.entry(row, result)));
        try {
            onDisk = faulty(
                    Folder.class,
                    new DiskFolder(new DiskFolder.Parts(
                            folder.root, table, hasher, review, home.recorder, this::hear, new RealHome.Owner(this))),
                    method -> method.matches("place|release|rename|.*Marker"));
            return onDisk;
        } catch (AgentException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    void kill() {
        super.kill();
        supplies.clear();
        closeHome();
        openHome();
    }

    private void closeHome() {
        if (hasher != null) hasher.close();
        hasher = null;
        home.file.close();
    }

    @Override
    void spare() {
        super.spare();
        faults = Faults.NONE;
    }

    @Override
    Runnable backUpHome() {
        Path backup = home.backUpTo(disks.newFolder());
        return () -> restoreHome(backup);
    }

    @Override
    void forgetHome(MemoryStorage empty) {
        restoreHome(disks.newFolder());
    }

    private void restoreHome(Path backup) {
        super.forgetHome(new MemoryStorage());
        closeHome();
        home.restoreFrom(backup);
        openHome();
    }

    @Override
    public void close() throws IOException {
        closeHome();
        probe.close();
        if (folder.mountPoint != null) folder.unmount();
    }

    // Faults

    /** Puts a step before and after some methods of a part. Files are read later, in {@link #finishReads}. */
    private <T> T faulty(Class<T> type, T part, Predicate<String> isStep) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (type == Folder.class && method.getName().equals("read")) return method.invoke(this, arguments);
                    try {
                        if (isStep.test(method.getName())) strike("before " + method.getName());
                        Object result = method.invoke(part, arguments);
                        if (isStep.test(method.getName())) strike("after " + method.getName());
                        hasFailedRename |= hasFailed && result instanceof Folder.Outcome.Failed;
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void strike(String step) throws IOException {
        if (isDead) throw new Kill();
        Faults.Kind kind = isActing && faultCount < faultLimit ? faults.at(this) : null;
        if (kind == null) return;
        team.log("  " + name + " has a " + kind + " " + step.replaceAll("\\.[0-9a-f]{8}\\.", "."));
        hasFailed = true;
        faultCount++;
        switch (kind) {
            case KILL -> {
                isDead = true;
                throw new Kill();
            }
            case FAILED_CALL -> throw new FileSystemException(step, null, "Input/output error");
            case FULL_DISK -> {
                if (actionsUntilRoom == 0) disks.setFull(true);
                actionsUntilRoom = ACTIONS_ON_A_FULL_DISK;
            }
        }
    }

    private interface Work {
        void run() throws AgentException, IOException, InterruptedException;
    }

    /** Runs work in which faults strike, and returns how it has failed. The user's own writes always find room. */
    private Optional<Event.Failed> attempt(Work work, boolean writes) {
        isActing = true;
        hasFailed = writes && actionsUntilRoom > 0;
        try {
            if (hasFailed) disks.setFull(true);
            work.run();
            return Optional.empty();
        } catch (Kill e) {
            if (!isDead) killed();
            return Optional.empty();
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            boolean isOffline = String.valueOf(e.getMessage()).matches("the (tracker is away|answer is lost)");
            if (!isOffline && !hasFailed) throw new AssertionError(e.toString(), e);
            team.log("  " + name + " fails" + (isOffline ? ": " + e.getMessage() : ""));
            ErrorCode code = isOffline ? ErrorCode.TRACKER_UNREACHABLE : ErrorCode.NOT_CURRENT;
            return Optional.of(new Event.Failed(code.exception("it fails", "wait"), /* isTableInDoubt= */ !isOffline));
        } finally {
            isActing = false;
            if (hasFailed && actionsUntilRoom > 0) {
                actionsUntilRoom--;
                RealDisk.unchecked(() -> disks.setFull(false));
            }
            if (isDead) reopen(this::start);
            isDead = false;
            if (writes) noteFolder();
        }
    }

    /** Loses all that is not committed. A service starts a killed agent again at once. */
    private void reopen(Runnable start) {
        int calls = callsToKill;
        kill();
        start.run();
        callsToKill = calls;
    }

    private void hear(AgentEvent event) {
        if (event instanceof AgentEvent.Warning warning && warning.text().startsWith("history cannot take"))
            refusals.add(warning.text());
    }

    /** The user deletes the former files that a warning has named, because history had no room for them. */
    private void noteFolder() {
        Map<String, PathEntry> before = disk.entries();
        folder.look();
        for (String path : List.copyOf(disk.nodes.keySet())) {
            if (refusals.stream().anyMatch(text -> text.contains(TreePaths.quote(path)))) disk.delete(path);
        }
        refusals.clear();
        if (!before.equals(disk.entries()))
            team.log("  " + name + " places, and has " + SimulatedTeam.describe(disk.entries()));
    }

    // Actions

    /** Lets the sync take turns until a step has changed something. Returns false if nothing has changed for some seconds. */
    @Override
    boolean step() {
        List<Object> before = progress();
        life.on(Event.News.RESULT, nanos);
        for (long end = nanos + PATIENCE_NANOS; nanos < end; ) {
            Task task = life.begin(nanos).orElse(null);
            if (task == null) {
                nanos += Math.clamp(life.nanosToNext(nanos), 1, end - nanos);
                continue;
            }
            perform(task);
            if (!isRunning() || (task.action() == Action.STEP && !progress().equals(before))) return true;
        }
        return life.isPending(nanos)
                || life.state() != SyncMachine.State.RUNNING
                || !progress().equals(before);
    }

    private List<Object> progress() {
        boolean isOpen = life.state() == SyncMachine.State.RUNNING;
        return List.of(
                faultCount,
                actionsUntilRoom,
                Map.copyOf(supplies),
                Optional.ofNullable(table.state().head()),
                isOpen
                        ? table.below("")
                                .filter(row -> row.isTracked() || row.disk().exists())
                                .toList()
                        : life.state());
    }

    /** Stands for {@code SyncActions}. What that asks the tracker is answered at once. */
    private void perform(Task task) {
        SyncMachine asking = life;
        Action action = task.action();
        if (action == Action.CLOSE) reopen(super::start);
        boolean writes = List.of(Action.OPEN, Action.STEP, Action.REST).contains(action);
        Optional<Event.Failed> failure = attempt(() -> work(task), writes);
        if (!isRunning() || !life.equals(asking)) return;
        if (failure.isPresent()) {
            life.on(failure.get(), nanos);
            if (failure.get().isTableInDoubt()) perform(life.begin(nanos).orElseThrow());
            return;
        }
        life.on(
                action == Action.REPORT
                        ? new Event.Reported(false)
                        : new Event.Done(actions().view(!reads.isEmpty())),
                nanos);
        switch (action) {
            case CHECK_DELIVERY -> life.on(new Event.DeliveryChecked(true), nanos);
            case NARROW -> life.on(new Event.Narrowed(false), nanos);
            case AUDIT -> life.on(new Event.Audited(TIMING.minuteNanos()), nanos);
            case CHECK_ROLE -> life.on(new Event.RoleChecked(isWriter), nanos);
            default -> {}
        }
    }

    private FolderActions actions() {
        return new FolderActions(table, replica, onDisk);
    }

    private void work(Task task) throws AgentException, IOException, InterruptedException {
        switch (task.action()) {
            case OPEN -> home.recorder.recover(folder.root, this::hear);
            case LOOK -> {
                actions().look(task.paths());
                noteIgnored();
            }
            case PROBE_FILES -> actions().probeFiles();
            case RETRY -> {
                replica.lookAtDisks();
                actions().retry();
            }
            case ROUTINE -> actions().routine();
            case AUDIT -> {
                try (StoredTable.Frozen rows = home.file.freeze()) {
                    actions().look(FolderAudit.findChanges(folder.root, rows, () -> false));
                }
            }
            case REST -> {
                replica.renewMarker();
                home.file.compact();
            }
            case STEP -> {
                replica.become(role());
                replica.step();
            }
            default -> {}
        }
    }

    private void noteIgnored() {
        for (String path : disk.nodes.keySet()) {
            if (table.get(path).disk().isBlockedBy(Obstacle.OfDisk.IGNORED) && disk.isIgnored(path))
                disk.contents(path).forEach(content -> team.sawIgnored(this, content));
        }
    }

    /** A step that has changed nothing may have asked for a file that was open. */
    @Override
    boolean work() {
        boolean hasNews = hearEvents();
        hasNews |= finishFetches();
        hasNews |= hearOfOthers();
        finishReads();
        return step() || hasNews || (finishReads() && step());
    }

    @Override
    void awaitOpening() {
        Faults usual = faults;
        faults = Faults.NONE;
        actionsUntilRoom = 0;
        life.on(Event.Command.REQUEST, nanos);
        while (life.state() != SyncMachine.State.RUNNING)
            perform(life.begin(nanos).orElseThrow());
        faults = usual;
    }

    @Override
    void narrow() {
        if (life.state() != SyncMachine.State.RUNNING) return;
        if (attempt(super::narrow, /* writes= */ true).isPresent()) reopen(this::start);
        team.released();
    }

    @Override
    void failed(IOException cause) {
        throw new UncheckedIOException(cause);
    }

    @Override
    void killed() {
        if (!isDead) super.killed();
    }

    /** Only the sync's own schedule tries the paths again. */
    @Override
    void retryAll() {
        nanos += TIMING.minuteNanos();
        supplies.keySet().forEach(replica::supplyChanged);
    }

    /** As {@code FolderWatch} does. */
    @Override
    boolean hearEvents() {
        List<String> paths = List.copyOf(disk.events);
        disk.events.clear();
        if (!paths.isEmpty()) faultLimit = faultCount + FAULTS_PER_CHANGE;
        for (String path : paths) {
            if (!disk.nodes.containsKey(path) && table.get(path).isTracked()) changes.addVanished(path, nanos);
            else changes.add(path, nanos);
            if (path.equals(ScanOptions.IGNORE_FILE)) changes.add(RecentChanges.ALL, nanos);
            life.on(Event.News.PATH_TOUCHED, nanos);
        }
        return !paths.isEmpty();
    }

    @Override
    boolean finishReads() {
        if (reads.isEmpty()) return false;
        reads.values().forEach(hasher::add);
        List<String> order = List.copyOf(reads.keySet());
        reads.clear();
        while (hasher.hasSmallFiles()) LockSupport.parkNanos(200_000);
        hashed.stream()
                .sorted(Comparator.comparingInt(
                        result -> order.indexOf(result.getKey().path())))
                .forEach(result -> replica.hashed(result.getKey(), result.getValue()));
        hashed.clear();
        return true;
    }

    // The simulated transfers, which end in the real staging folder

    @Override
    boolean finishFetches() {
        boolean hasChanged = super.finishFetches();
        supplies.forEach((content, supply) -> {
            if (supply == Supply.READY && !folder.isStaged(content))
                RealDisk.unchecked(() -> {
                    staging.create();
                    Files.deleteIfExists(staging.fileOf(content));
                    Files.write(staging.fileOf(content), RealDisk.bytesOf(content.sizeBytes()));
                });
        });
        return hasChanged;
    }

    @Override
    public Supply want(ContentId content) {
        if (!staging.has(content)) supplies.remove(content, Supply.READY);
        return super.want(content);
    }

    @Override
    boolean isObtainable(ContentId content) {
        return folder.isStaged(content)
                || home.keptFiles().anyMatch(kept -> kept.content().equals(content.toString()))
                || super.isObtainable(content);
    }

    @Override
    boolean serves(ContentId content) {
        return home.originals().find(home.keyOf(content)).isPresent() || super.serves(content);
    }

    @Override
    public boolean isFormer(String path, ContentId content) {
        return home.keptFiles()
                .anyMatch(kept -> kept.path().equals(path) && kept.content().equals(content.toString()));
    }
}
