package dev.fileswarm.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/** Peers that know one tracker. Closing the network ends the peers, and the tracker if the network started it. */
final class Network implements AutoCloseable {
    private final Path folder;
    private final Tracker tracker;
    private final boolean ownsTracker;
    private final List<Running> running = new CopyOnWriteArrayList<>();

    private Network(Path folder, Tracker tracker, boolean ownsTracker) {
        this.folder = folder;
        this.tracker = tracker;
        this.ownsTracker = ownsTracker;
    }

    /** A network with a tracker of its own, for tests that stop the tracker or need an empty one. */
    static Network start(Path folder, String... limits) {
        return new Network(folder, Tracker.start(Fileswarm.inProcess(folder.resolve("tracker-home")), limits), true);
    }

    /** A network whose tracker is a process, for tests that kill it. Each start costs as much as many tests. */
    static Network startWithTrackerProcess(Path folder) {
        return new Network(folder, Tracker.start(Fileswarm.at(folder.resolve("tracker-home"))), true);
    }

    /** A network at the {@link SharedTracker}. */
    static Network join(Tracker tracker, Path folder) {
        return new Network(folder, tracker, false);
    }

    String trackerUrl() {
        return tracker.url();
    }

    Running tracker() {
        return tracker.running();
    }

    /** Starts a stopped or killed tracker again where it was, on the data that it left. */
    void startTrackerAgain() {
        tracker.startAgain();
    }

    /** Starts the tracker again after its last kill, without the cost of another process. */
    void startTrackerAgainInProcess() {
        tracker.startAgainInProcess();
    }

    /** A home of this name, whose commands run in this JVM; nothing is registered yet. */
    Fileswarm home(String name) {
        return Fileswarm.inProcess(folder.resolve(name))
                .with("FILESWARM_TRACKER", tracker.url())
                .onStart(running::add);
    }

    /** An agent that runs in this JVM and is online. */
    Running peer(String name) {
        return peers(name).getFirst();
    }

    /** Agents that are started in this JVM at the same time, and online. */
    List<Running> peers(String... names) {
        return online(this::home, names);
    }

    /** An online agent in a process of its own, which a test can kill. */
    Running peerProcess(String name) {
        return peerProcesses(name).getFirst();
    }

    List<Running> peerProcesses(String... names) {
        return online(name -> home(name).asProcess(), names);
    }

    /** See {@link Fileswarm#asOptimizedProcess}. */
    List<Running> optimizedPeerProcesses(String... names) {
        return online(name -> home(name).asOptimizedProcess(), names);
    }

    private List<Running> online(Function<String, Fileswarm> homes, String... names) {
        List<Running> peers = Stream.of(names)
                .map(name -> homes.apply(name).start("peer", name))
                .toList();

        peers.forEach(peer -> peer.await("is online at "));
        return peers;
    }

    /** A file of random bytes, the same for the same name and seed. */
    Path file(String name, int bytes, long seed) throws IOException {
        byte[] content = new byte[bytes];
        new Random(31 * seed + name.hashCode()).nextBytes(content);
        Path file = folder.resolve("files").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    Path folder(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name));
    }

    /** Ends all that was started in its homes, including background agents, and waits until none of it writes any more. */
    @Override
    public void close() {
        try {
            running.forEach(Running::askToStop);
            running.forEach(Running::close);
            homesWithAgents()
                    .forEach(home -> Fileswarm.inProcess(home).run("stop").expect(0));
        } finally {
            if (ownsTracker) tracker.close();
        }
    }

    private List<Path> homesWithAgents() {
        try (Stream<Path> homes = Files.list(folder)) {
            return homes.filter(home -> Files.exists(home.resolve("agent.json")))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
