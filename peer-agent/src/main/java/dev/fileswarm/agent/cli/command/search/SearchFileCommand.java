package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ContentResolver;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.offer.Holders;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "search-file",
        description = "List the online machines that have a file",
        footer = {
            "",
            "Examples:",
            "  fileswarm search-file big.iso",
            "  fileswarm search-file 3fa9c1d2 --json",
            "  fileswarm search-file big.iso --wait 600 && fileswarm get big.iso"
        })
public final class SearchFileCommand extends Command {
    private static final long LOOK_EVERY_SECONDS = 1;

    @Parameters(
            index = "0",
            paramLabel = "FILE|ID",
            description = "A file name, a content id, or at least the first 8 digits of one.")
    String file;

    @Option(
            names = "--wait",
            paramLabel = Seconds.LABEL,
            converter = Seconds.class,
            description = "Wait up to this long for the whole file to be online, or fail.")
    Long wait;

    @Override
    protected ExitStatus run() throws IOException, InterruptedException {
        Holding.answer(output(), wait == null ? look() : awaitAll(), null);
        return ExitStatus.OK;
    }

    private Holders look() throws IOException {
        ContentId content = new ContentResolver(invocation()).resolve(file).content();
        return member().read(tracker -> tracker.holders(content, List.of(), Holding.MAX_HOLDERS));
    }

    /** Whoever waits may be there before the file is offered at all. */
    private Holders awaitAll() throws IOException, InterruptedException {
        if (wait < 0) throw CommandFailure.usage("invalid value " + wait + " for --wait", "use 0 or more seconds");
        long startNanos = System.nanoTime();
        while (true) {
            boolean isLast = System.nanoTime() - startNanos >= TimeUnit.SECONDS.toNanos(wait);
            try {
                Holders holders = look();
                if (holders.available()) return holders;
                if (isLast) throw missing();
            } catch (CommandFailure | TrackerException e) {
                if (isLast || !mayPass(e)) throw e;
            }
            TimeUnit.SECONDS.sleep(LOOK_EVERY_SECONDS);
        }
    }

    /** Nobody may have offered it yet, and the tracker may be starting again. */
    private static boolean mayPass(Exception why) {
        return switch (why) {
            case CommandFailure failure -> failure.status() == ExitStatus.NOT_FOUND;
            case TrackerProblemException problem when problem.status() == 404 -> true;
            case TrackerException failure -> failure.isPassing();
            default -> false;
        };
    }

    private CommandFailure missing() {
        return new CommandFailure(
                ErrorCode.NOT_COMPLETE,
                Printable.escaped(file) + " is still not fully available after " + Count.of(wait, "second"),
                Advice.of("see what each machine has: ").command("search-file " + ShellWord.of(file)));
    }
}
