package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.app.daemon.KeptFolders;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Lacking;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.shell.ShellHost.Question;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.download.job.StoredDownloads;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What the commands have in common that do something with downloads which are there. */
abstract class DownloadCommand extends Command implements Lacking {
    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description =
                    "Name, path or content id (8 or more digits) of a download. For pause and resume, also a synced folder.")
    List<String> files = List.of();

    @Option(names = "--all", description = "Apply to all of them.")
    boolean all;

    private int syncs;

    @Override
    public Optional<Question> lacks() {
        boolean isNoneNamed = files.isEmpty() && !all;
        return isNoneNamed ? Optional.of(new Question("Which download?", "", true)) : Optional.empty();
    }

    final DownloadsService downloads() throws IOException, AgentException, InterruptedException {
        if (files.isEmpty() == !all) {
            throw CommandFailure.usage(
                    "specify either downloads or --all",
                    Advice.of("list them: ").command("downloads"));
        }
        agent().checkIfStopped(store -> StoredDownloads.requireKnown(store, chosen(), deletesData()));
        return agent().start().downloads();
    }

    /**
     * Pauses or resumes the synced folders among the operands, and takes them off that list.
     *
     * @return whether downloads are meant too
     */
    final boolean setSyncsPaused(boolean isPaused) throws IOException, AgentException, InterruptedException {
        if (files.isEmpty() == !all
                || KeptFolders.storedPaths(home().file(HomeFile.STORE)).isEmpty()) return true;
        AgentService agent = agent().start();
        List<String> named = files;
        for (WatchStatus sync : agent.trees().watches()) {
            Predicate<String> isMeant = word -> word.equals(sync.artifact().toString()) || leadsTo(word, sync.path());
            if (sync.sync() == null || (!all && named.stream().noneMatch(isMeant))) continue;
            files = files.stream().filter(isMeant.negate()).toList();
            boolean isChanged = agent.syncs().setPaused(sync.path(), isPaused);
            if (all && !isChanged) continue;
            syncs++;
            output().done(
                            isChanged
                                    ? (isPaused ? "paused " : "resumed ") + sync.subject()
                                    : sync.subject() + (isPaused ? " is paused already" : " is not paused"));
            output().event(
                            "sync",
                            Map.of(
                                    "path",
                                    sync.path(),
                                    "artifact",
                                    sync.artifact().toString(),
                                    "paused",
                                    isPaused));
        }
        return all || !files.isEmpty();
    }

    private boolean leadsTo(String word, String folder) {
        try {
            return RealPaths.ofOrSame(surroundings().resolve(Path.of(word)).normalize())
                    .toString()
                    .equals(folder);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    boolean deletesData() {
        return false;
    }

    /** What was named; empty for all. */
    final List<String> chosen() {
        return files.stream().map(surroundings()::absoluteIfPath).toList();
    }

    final ExitStatus tell(List<DownloadStatus> downloads, String whenEmpty) {
        if (downloads.isEmpty() && syncs == 0) output().done(whenEmpty);
        for (DownloadStatus download : downloads) output().event("download", RecordFields.of(download));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("count", downloads.size() + syncs);
        output().result(fields);
        return ExitStatus.OK;
    }
}
