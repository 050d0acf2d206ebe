package dev.fileswarm.agent.cli.command.shell;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The agent behind a shell: keeps one running while this home is signed in, and shows what happens there above the prompt. One
 * virtual thread, from {@link #start} to {@link #close}.
 */
final class ShellAgent implements AutoCloseable {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));
    private static final long END_LIMIT_MILLIS = 1_000;

    private final Invocation invocation;
    private final ShellNotices notices;
    private final Consumer<Notice> heard;
    private final Thread thread = Supervisor.unstarted("shell notices", this::run);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private Advice lastWarning; // the thread's
    private boolean isWanted; // guarded by lock
    private boolean isStarter; // guarded by lock
    private boolean isStopped; // by somebody, here or elsewhere; guarded by lock
    private boolean isCommandRunning; // guarded by lock
    private boolean isClosed; // guarded by lock

    /**
     * @param invocation whose output appears above the prompt
     * @param heard hears each notice too
     */
    ShellAgent(Invocation invocation, Consumer<Notice> heard) {
        this.invocation = invocation;
        this.notices = new ShellNotices(invocation.output());
        this.heard = heard;
    }

    void start() {
        thread.start();
    }

    /**
     * @param follow whether to follow the agent
     * @param start whether to start one where none runs, unless somebody has stopped it
     */
    void want(boolean follow, boolean start) {
        lock.lock();
        try {
            isWanted = follow;
            isStarter = start;
            isCommandRunning = false;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** It may be one that ends the agent: none is started until {@link #want} is called again. */
    void commandRuns() {
        lock.lock();
        try {
            isCommandRunning = true;
        } finally {
            lock.unlock();
        }
    }

    private boolean isCommandRunning() {
        lock.lock();
        try {
            return isCommandRunning;
        } finally {
            lock.unlock();
        }
    }

    /** Somebody has stopped the agent, here or elsewhere, and means it: a command that needs one starts it. */
    void stopped() {
        lock.lock();
        try {
            isStopped = true;
        } finally {
            lock.unlock();
        }
    }

    /** Whoever signs in wants an agent, though it was stopped before. */
    void wantAgain() {
        lock.lock();
        try {
            isStopped = false;
        } finally {
            lock.unlock();
        }
    }

    private void run() throws InterruptedException {
        int retries = 0;
        while (awaitWanted()) {
            boolean wasThere = false;
            try {
                Optional<AgentService> agent = agent();
                if (agent.isPresent()) {
                    wasThere = true;
                    follow(agent.get().people());
                }
            } catch (ConnectException e) {
                wasThere = false; // it is just ending
            } catch (CommandFailure e) {
                warn(e.inOneLine());
            } catch (IOException | AgentException e) {
                if (!wasThere) warn(Advice.of(e.getMessage()));
            }
            if (wasThere) lastWarning = null;
            retries = wasThere ? 0 : retries + 1;
            awaitChange(BACKOFF.delay(retries).toMillis());
        }
    }

    private void follow(PeopleService people) throws AgentException, IOException, InterruptedException {
        List<Long> summedUp = notices.sumUpUploads(people.unread());
        if (!summedUp.isEmpty()) people.markRead(summedUp);
        people.follow(this::show);
    }

    /** Once, however often it is tried again. */
    private void warn(Advice text) {
        if (!text.equals(lastWarning)) invocation.output().warn(text);
        lastWarning = text;
    }

    /** The running agent, which is started first if this shell may do so. */
    Optional<AgentService> agent() throws IOException, InterruptedException {
        boolean mayStart;
        lock.lock();
        try {
            mayStart = isStarter && !isStopped && !isCommandRunning;
        } finally {
            lock.unlock();
        }
        // Settings may have changed since the last time.
        return mayStart
                ? Optional.of(invocation.at(invocation.surroundings()).agent().start())
                : invocation.agent().running();
    }

    private boolean awaitWanted() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!isWanted && !isClosed) changed.await();
            return !isClosed;
        } finally {
            lock.unlock();
        }
    }

    private void awaitChange(long millis) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!isClosed) changed.awaitNanos(Duration.ofMillis(millis).toNanos());
        } finally {
            lock.unlock();
        }
    }

    private void show(NoticeEntry entry) {
        boolean isStop = entry.notice() instanceof Notice.AgentStopped;
        if (isStop) stopped();
        if (!isStop || !isCommandRunning()) notices.show(entry); // a command tells itself what it has stopped
        heard.accept(entry.notice());
        try {
            invocation.output().requireWritten();
            Optional<AgentService> agent = invocation.agent().running();
            if (agent.isPresent()) agent.get().people().markRead(List.of(entry.number()));
        } catch (IOException | AgentException | CommandFailure e) {
            // it is shown again, which is better than never
        }
    }

    /** Ends an agent that this shell has started and that nobody else needs; says so of one that goes on. After {@link #close}. */
    void leave() {
        try {
            thread.join(END_LIMIT_MILLIS); // or it would seem to be somebody else who follows
            Optional<AgentService> agent = invocation.agent().startedHere();
            if (agent.isEmpty()) return;
            AgentStatus status = agent.get().status();
            boolean isIdle = status.shares() == 0 && status.downloads() == 0;
            if (isIdle && agent.get().stopUnlessNeeded()) return;
            String why = isIdle
                    ? "a private link or another command is using it"
                    : Count.of(status.shares(), "file") + " shared, " + Count.of(status.downloads(), "download")
                            + " running";
            invocation
                    .output()
                    .note(Advice.of("the agent is still running (" + why + "); to stop it: ")
                            .command("stop"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | AgentException e) {
            // it has ended by itself
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        thread.interrupt();
    }
}
