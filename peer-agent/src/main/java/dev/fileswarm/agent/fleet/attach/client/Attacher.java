package dev.fileswarm.agent.fleet.attach.client;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.hook.Hook;
import dev.fileswarm.agent.fleet.hook.LinkedVersion;
import dev.fileswarm.agent.fleet.serving.Workload;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A consumer: keeps a link at a locked version of a subscribed folder, and with a workload follows the agent's switches. Not thread-safe. */
public final class Attacher implements AutoCloseable {
    /** Neither a mount nor a folder that does not exist yet can be watched. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /**
     * What to attach, with absolute paths.
     *
     * @param workload without a command, the link stays at the first version
     */
    public record Options(Path folder, Path link, String name, Workload.Options workload) {}

    /** Hears what the user should know, on any thread. */
    public interface Listener {
        void waitingFor(String what);

        /** The link has its first version, or a hook has succeeded. */
        void attached(Reference tag, long version);

        void reconnected(Path folder);

        /** The server starts or stops, or its health has changed. */
        void notice(String sentence);

        void warn(String problem);
    }

    private final Options options;
    private final Listener listener;
    private final AttachPoint point;
    private final ConsumerLink link;
    private final VersionLocks locks;
    private final AgentConnection agent;
    private final Workload workload;

    /** The version that a failed hook goes back to. */
    private volatile long settled;

    private long linked;
    private volatile boolean isAttached;

    /** Why the last hook failed. */
    private Optional<String> problem = Optional.empty();

    public Attacher(Options options, Listener listener) throws AgentException, IOException {
        this.options = options;
        this.listener = listener;
        this.point = new AttachPoint(options.folder());
        this.link = new ConsumerLink(point, options.link());
        this.locks = new VersionLocks(point);
        this.agent = new AgentConnection(point, this::hello, listener);
        this.workload = new Workload(options.workload(), /* isStopping= */ () -> false, new WorkloadListener());
    }

    private Message.Hello hello() {
        Workload.Options commands = options.workload();
        if (!commands.monitorsHealth())
            return new Message.Hello(
                    options.name(), settled, commands.judgesSwitches() ? commands.timeoutSeconds() : 0);
        return new Message.Hello(
                options.name(),
                settled,
                commands.timeoutSeconds(),
                runsServer() ? Message.Role.SERVER : Message.Role.CHECK,
                commands.extraSeconds());
    }

    private boolean runsServer() {
        return options.workload().server() != null;
    }

    /** Whether the server takes requests, or without one, whether the link leads to a version. May be called by any thread. */
    public boolean isReady() {
        return runsServer() ? workload.isReady() : isAttached && Files.exists(options.link());
    }

    /** Runs until the thread is interrupted. */
    public void run() throws AgentException, IOException, InterruptedException {
        Reference tag = start();
        while (true) {
            if (agent.request().isEmpty()) workload.serve(linkedVersion(tag, linked, null));
            Optional<Message.Request> request = agent.awaitRequest(POLL_INTERVAL);
            if (request.isPresent()) serve(tag, request.get());
            else locks.acquire(linked); // a folder that was wiped and downloaded again needs a new lock
        }
    }

    private Reference start() throws AgentException, IOException, InterruptedException {
        workload.open(link.stateFolder());
        // The linked version may be what has killed the server, and nothing has it loaded any more.
        Optional<Long> before = runsServer() ? Optional.empty() : link.version();
        Optional<Long> fallback = before.isPresent() ? link.fallback() : Optional.empty();
        if (before.isPresent() && !locks.acquire(before.get()))
            listener.warn("v" + before.get() + " has been deleted since " + options.link() + " was last attached");
        Reference tag = awaitVersion(fallback.or(() -> before));
        // A server that has outlived an earlier run may have another version loaded.
        boolean isHookDue = options.workload().onUpdate() != null
                && before.isPresent()
                && (fallback.isPresent() || before.get() != settled);
        if (isHookDue) link.setFallback(settled);
        else finishSwitch();
        link.pointTo(settled);
        linked = isHookDue ? before.get() : settled;
        if (!isHookDue) workload.serve(linkedVersion(tag, linked, null));
        agent.start();
        isAttached = true;
        listener.attached(tag, settled);
        if (isHookDue && fallback.equals(Optional.of(settled))) goBack(tag);
        else if (isHookDue) switchTo(tag, settled, /* isRevert= */ true);
        return tag;
    }

    /** Settles on the preferred version or else on the live one, and returns the folder's tag. */
    private Reference awaitVersion(Optional<Long> preferred) throws AgentException, IOException, InterruptedException {
        String announced = "";
        while (true) {
            Optional<Reference> tag = point.tag();
            if (options.workload().monitorsHealth()) locks.announce();
            if (tag.isPresent() && (trySettle(preferred) || trySettle(point.live()))) return tag.get();
            String missing = FolderCheck.whatIsMissing(point);
            if (!missing.equals(announced)) listener.waitingFor(missing);
            announced = missing;
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private boolean trySettle(Optional<Long> version) throws IOException, InterruptedException {
        if (version.isEmpty() || !locks.acquire(version.get())) return false;
        settled = version.get();
        return true;
    }

    private void serve(Reference tag, Message.Request request) throws InterruptedException {
        long version = request.version();
        boolean isDone = version == linked && (problem.isEmpty() || request.isRevert());
        agent.answer(version, isDone ? problem : switchTo(tag, version, request.isRevert()));
        // The agent may be down, so a failed hook does not wait for its revert.
        if (linked != settled && agent.request().isEmpty()) goBack(tag);
    }

    /**
     * Undoes a switch that failed or was interrupted. If the hook fails in this direction too, a rollback ends at its target, so that
     * the server recovers at its next start. The channel does not mark rollbacks, so any switch to an earlier version counts as one.
     */
    private void goBack(Reference tag) throws InterruptedException {
        long target = linked;
        if (switchTo(tag, settled, /* isRevert= */ true).isEmpty() || target >= settled) return;
        boolean agentDecides = agent.request()
                .filter(next -> next.isRevert() || next.version() != settled)
                .isPresent();
        try {
            if (agentDecides || !trySettle(Optional.of(target))) return;
            link.setFallback(target);
            workload.beforeSwitch(target);
            link.pointTo(target);
            linked = target;
            listener.warn(subject() + " failed in both directions; " + options.link() + " stays at v" + target);
        } catch (IOException e) {
            listener.warn(
                    StoreException.of(e, "link to", point.folderOf(target)).problem());
        }
    }

    /** Returns why the switch failed. */
    private Optional<String> switchTo(Reference tag, long version, boolean isRevert) throws InterruptedException {
        Optional<String> failure;
        try {
            failure = linkAndRunHook(tag, version, isRevert);
        } catch (IOException e) {
            failure = Optional.of("could not be run: "
                    + StoreException.of(e, "link to", point.folderOf(version)).problem());
        }
        if (failure.isPresent()) listener.warn(subject() + " for v" + version + " " + failure.get());
        else listener.attached(tag, version);
        return failure;
    }

    private String subject() {
        return options.workload().monitorsHealth() ? "the switch" : "the hook";
    }

    private Optional<String> linkAndRunHook(Reference tag, long version, boolean isRevert)
            throws IOException, InterruptedException {
        if (!locks.acquire(version))
            throw new NoSuchFileException(point.folderOf(version).toString());
        Hook.Run run =
                new Hook.Run(linkedVersion(tag, version, linked == version ? null : linked), link.hookLog(), isRevert);
        Workload.Wait wait = isRevert || version <= linked ? Workload.Wait.LENIENT : Workload.Wait.STRICT;
        if (isRevert) settled = version;
        link.setFallback(settled);
        workload.beforeSwitch(version);
        link.pointTo(version);
        linked = version;
        Workload.Verdict verdict = workload.afterSwitch(
                run,
                wait,
                () -> agent.request().filter(next -> next.version() != version).isPresent());
        problem = options.workload().monitorsHealth()
                ? verdict.problem().map(why -> "failed: " + why)
                : Optional.ofNullable(verdict.hookProblem());
        if (problem.isEmpty()) {
            settled = version;
            finishSwitch();
        }
        return problem;
    }

    private LinkedVersion linkedVersion(Reference tag, long version, @Nullable Long former) {
        return new LinkedVersion(tag, options.link(), point.folderOf(version), version, former);
    }

    private void finishSwitch() throws IOException {
        link.clearFallback();
        locks.releaseAllBut(settled);
    }

    @Override
    public void close() {
        agent.close(); // first, so that a server which is killed for stopping slowly has not vanished
        workload.close();
        locks.close();
        link.close();
    }

    private final class WorkloadListener implements Workload.Listener {
        @Override
        public void healthChanged(@Nullable Health health) {
            agent.report(health);
        }

        @Override
        public void notice(String sentence) {
            listener.notice(sentence);
        }
    }
}
