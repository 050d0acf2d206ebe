package dev.fileswarm.agent.cli.command.shell;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.download.DownloadTable;
import dev.fileswarm.agent.cli.command.download.FetchLines;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.shell.ShellConsole;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Shows how far the downloads of this home are below the prompt, and what they came to above it. One virtual thread; it looks
 * twice a second while one runs, and otherwise when it is told to.
 */
final class ShellDownloads implements AutoCloseable {
    private static final long LOOK_MILLIS = 500;
    private static final int MAX_LINES = 3;

    private final Invocation invocation;
    private final ShellConsole console;
    private final Semaphore looks = new Semaphore(0);
    private final Thread thread = Supervisor.unstarted("shell downloads", this::run);

    /** Those that ran at the last look, by path, and whether each is reported in full. Used by the thread. */
    private final Map<Path, Boolean> running = new HashMap<>();

    /** All downloads at the last look; null before the first. Used by the thread. */
    private Map<Path, DownloadStatus> listed;

    private volatile boolean isVerbose;

    /** @param invocation whose output appears above the prompt */
    ShellDownloads(Invocation invocation, ShellConsole console) {
        this.invocation = invocation;
        this.console = console;
    }

    void start() {
        thread.start();
    }

    /** Whether the downloads that start from now on are reported in full. */
    void setVerbose(boolean verbose) {
        isVerbose = verbose;
    }

    /** Something may have changed. */
    void look() {
        looks.release();
    }

    private void run() throws InterruptedException {
        while (true) {
            if (running.isEmpty()) looks.acquire();
            else looks.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            looks.drainPermits();
            try {
                lookNow();
            } catch (IOException | AgentException e) {
                running.clear(); // the agent has ended; the next look finds another
                console.showProgress(List.of());
            }
        }
    }

    void lookNow() throws IOException, AgentException {
        Optional<AgentService> agent = invocation.agent().ofThisRelease();
        List<DownloadStatus> all = agent.isPresent() ? agent.get().downloads().list() : List.of();
        for (DownloadStatus download : all) {
            boolean isRunning = download.state().equals(DownloadStatus.RUNNING);
            if (isRunning) running.putIfAbsent(path(download), isVerbose);
            else if (running.containsKey(path(download))) ended(agent.get(), download, running.remove(path(download)));
            else if (ranBetweenLooks(download)) ended(agent.get(), download, isVerbose);
        }
        listed = all.stream().collect(Collectors.toMap(ShellDownloads::path, download -> download, (_, last) -> last));
        running.keySet().retainAll(listed.keySet());
        List<String> lines = all.stream()
                .filter(download -> download.state().equals(DownloadStatus.RUNNING))
                .limit(MAX_LINES)
                .map(download -> Printable.of(DownloadTable.line(download)))
                .toList();
        console.showProgress(lines);
    }

    private boolean ranBetweenLooks(DownloadStatus download) {
        boolean hasEnded =
                Set.of(DownloadStatus.FINISHED, DownloadStatus.FAILED).contains(download.state());
        if (listed == null || !hasEnded) return false;
        DownloadStatus before = listed.get(path(download));
        return before == null
                || !before.state().equals(download.state())
                || !before.content().equals(download.content());
    }

    private void ended(AgentService agent, DownloadStatus download, boolean inFull) throws IOException, AgentException {
        Output output = invocation.output();
        if (download.report() != null) {
            if (inFull) {
                output.line(FetchLines.of(download.report().file(), download.report()));
                output.line(download.content());
            } else {
                FetchLines.printSummary(output, download.name(), download.report());
            }
            // Whoever waited has seen it now.
            if (download.state().equals(DownloadStatus.FINISHED)) {
                agent.downloads().cancel(List.of(path(download).toString()), false);
            }
        } else if (download.problem() != null) {
            output.warn(download.name() + " failed: " + download.problem() + "; to retry: resume "
                    + ShellWord.of(download.name()));
        }
    }

    private static Path path(DownloadStatus download) {
        return Path.of(download.folder()).resolve(download.name());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
