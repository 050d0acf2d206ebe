package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LocalPath;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Runs {@code get --history PATH} for a path in a working copy: the deleted files at and below it come back in their places. */
@NullMarked
record DeletedPath(Invocation invocation, LocalPath local, String typed) {
    /** Returns whether a sync was holding a deletion there. Its members have the files, also those that history lacks. */
    boolean takeBack() throws AgentException, IOException, InterruptedException {
        long files = invocation
                .agent()
                .call(agent -> agent.trees().takeBackDeletions(local.copy().path(), local.relative()));
        if (files == 0) return false;
        invocation.output().done(Advice.of("took back the deletion of " + Count.of(files, "file")));
        invocation.output().result(Map.of("path", typed, "files", files));
        return true;
    }

    GetResult restore(boolean takesRest) throws AgentException, IOException, InterruptedException {
        FetchReport report = invocation.agent().call(agent -> {
            try {
                return agent.history()
                        .restoreDeleted(
                                local.copy(),
                                List.of(local.relative()),
                                takesRest,
                                new AgentReporter(invocation.output()));
            } catch (AgentException e) {
                if (!e.is(ErrorCode.NOT_IN_HISTORY)) throw e;
                Advice list = Advice.of("list its earlier states: ").command("versions " + ShellWord.printable(typed));
                // For a sync, the agent says whom it has asked. That is no help if the file is there.
                if (!Files.isRegularFile(local.place())
                        && agent.trees().watches().stream()
                                .anyMatch(watch -> watch.sync() != null
                                        && watch.path().equals(local.copy().path())))
                    throw e.reworded(String.valueOf(e.getMessage()), list);
                throw new CommandFailure(
                        ErrorCode.NOT_IN_HISTORY,
                        "this machine's history has no deleted file at " + Printable.escaped(typed),
                        list);
            }
        });
        invocation.output().progress("");
        return new GetResult.Saved(typed, report, false);
    }
}
