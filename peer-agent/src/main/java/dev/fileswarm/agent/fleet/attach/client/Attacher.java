package dev.fileswarm.agent.fleet.attach.client;

import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.hook.Hook;
import dev.fileswarm.agent.service.AgentException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A consumer: keeps a link at a locked version of a subscribed folder, and with a hook follows the agent's switches. Not thread-safe. */
public final class Attacher implements AutoCloseable {
    /** Neither a mount nor a folder that does not exist yet can be watched. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /**
     * What to attach, with absolute paths.
     *
     * @param onUpdate null to stay at the first version
     */
    public record Options(
            Path folder, Path link, String name, @Nullable String onUpdate, long hookTimeoutSeconds) {}

    /** Hears what the user should know, on any thread. */
    public interface Listener {
        void waitingFor(String what);

        /** The link has its first version, or a hook has succeeded. */
        void attached(Reference tag, long version);

        void reconnected(Path folder);

        void warn(String problem);
    }

    private final Options options;
    private final Listener listener;
    private final AttachPoint point;
    private final ConsumerLink link;
    private final VersionLocks locks;
    private final AgentConnection agent;

    /** The version that a failed hook goes back to. */
    private volatile long settled;

    private long linked;

    /** Why the last hook failed. */
    private Optional<String> problem = Optional.empty();

    public Attacher(Options options, Listener listener) throws AgentException, IOException {
        this.options = options;
        this.listener = listener;
        this.point = new AttachPoint(options.folder());
        this.link = new ConsumerLink(point, options.link());
        this.locks = new VersionLocks(point);
        long timeoutSeconds = options.onUpdate() == null ? 0 : options.hookTimeoutSeconds();
        this.agent =
                new AgentConnection(point, () -> new Message.Hello(options.name(), settled, timeoutSeconds), listener);
    }

    /** Runs until the thread is interrupted. */
    public void run() throws AgentException, IOException, InterruptedException {
        Reference tag = start();
        while (true) {
            Optional<Message.Request> request = agent.awaitRequest(POLL_INTERVAL);
            if (request.isPresent()) serve(tag, request.get());
            else locks.acquire(linked); // a folder that was wiped and downloaded again needs a new lock
        }
    }

    private Reference start() throws AgentException, IOException, InterruptedException {
        Optional<Long> before = link.version();
        Optional<Long> fallback = before.isPresent() ? link.fallback() : Optional.empty();
        if (before.isPresent() && !locks.acquire(before.get()))
            listener.warn("v" + before.get() + " has been deleted since " + options.link() + " was last attached");
        Reference tag = awaitVersion(fallback.or(() -> before));
        // A server that has outlived an earlier run may have another version loaded.
        boolean isHookDue =
                options.onUpdate() != null && before.isPresent() && (fallback.isPresent() || before.get() != settled);
        if (isHookDue) link.setFallback(settled);
        else finishSwitch();
        link.pointTo(settled);
        linked = isHookDue ? before.get() : settled;
        agent.start();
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
            link.pointTo(target);
            linked = target;
            listener.warn("the hook failed in both directions; " + options.link() + " stays at v" + target);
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
        if (failure.isPresent()) listener.warn("the hook for v" + version + " " + failure.get());
        else listener.attached(tag, version);
        return failure;
    }

    private Optional<String> linkAndRunHook(Reference tag, long version, boolean isRevert)
            throws IOException, InterruptedException {
        if (!locks.acquire(version))
            throw new NoSuchFileException(point.folderOf(version).toString());
        Hook.Run run =
                new Hook.Run(tag, options.link(), link.hookLog(), version, linked == version ? null : linked, isRevert);
        if (isRevert) settled = version;
        link.setFallback(settled);
        link.pointTo(version);
        linked = version;
        Hook hook = new Hook(
                Objects.requireNonNull(options.onUpdate()),
                options.hookTimeoutSeconds(),
                /* isStopping= */ () -> false);
        problem = hook.run(
                run,
                () -> agent.request().filter(next -> next.version() != version).isPresent());
        if (problem.isEmpty()) {
            settled = version;
            finishSwitch();
        }
        return problem;
    }

    private void finishSwitch() throws IOException {
        link.clearFallback();
        locks.releaseAllBut(settled);
    }

    @Override
    public void close() {
        agent.close();
        locks.close();
        link.close();
    }
}
