package dev.fileswarm.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Peers that know one tracker. Closing the network ends the peers, and the tracker if the network started it. */
final class Network implements AutoCloseable {
    private final Path folder;
    private final Tracker tracker;
    private final boolean ownsTracker;
    private final List<Running> running = new ArrayList<>();

    private Network(Path folder, Tracker tracker, boolean ownsTracker) {
        this.folder = folder;
        this.tracker = tracker;
        this.ownsTracker = ownsTracker;
    }

    /** A network with a tracker of its own, for tests that kill the tracker or need an empty one. */
    static Network start(Path folder) {
        return new Network(folder, Tracker.start(folder.resolve("tracker-home")), true);
    }

    /** A network at the {@link SharedTracker}. */
    static Network join(Tracker tracker, Path folder) {
        return new Network(folder, tracker, false);
    }

    String trackerUrl() {
        return tracker.url();
    }

    Running tracker() {
        return tracker.process();
    }

    /** Starts the tracker again where it was, on the data that it left. */
    void restartTracker() {
        tracker.restart();
    }

    /** A home of this name; nothing is registered yet. */
    Fileswarm home(String name) {
        return Fileswarm.at(folder.resolve(name)).with("FILESWARM_TRACKER", tracker.url());
    }

    /** A peer that runs and is online. */
    Running peer(String name) {
        return peers(name).getFirst();
    }

    /** Peers that are started at the same time, and online. */
    List<Running> peers(String... names) {
        List<Running> peers =
                Stream.of(names).map(name -> home(name).start("peer", name)).toList();
        running.addAll(peers);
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

    @Override
    public void close() {
        try {
            List<ProcessHandle> agents = agents();
            agents.forEach(ProcessHandle::destroy);
            running.forEach(Running::askToStop);
            running.forEach(Running::close);
            agents.forEach(
                    agent -> agent.onExit().orTimeout(10, TimeUnit.SECONDS).join());
        } finally {
            if (ownsTracker) tracker.close();
        }
    }

    /** The running agents of all homes, including those that a command started in the background. */
    private List<ProcessHandle> agents() {
        try (Stream<Path> homes = Files.list(folder)) {
            return homes.map(home -> home.resolve("agent.json"))
                    .filter(Files::exists)
                    .flatMap(Network::agent)
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Stream<ProcessHandle> agent(Path file) {
        try {
            Matcher pid = Pattern.compile("\"pid\":(\\d+)").matcher(Files.readString(file));
            return pid.find() ? ProcessHandle.of(Long.parseLong(pid.group(1))).stream() : Stream.empty();
        } catch (IOException e) {
            return Stream.empty(); // it has just ended
        }
    }
}
