package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.cli.process.DroppingOutput;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.fleet.serving.ServerOutput;
import dev.fileswarm.agent.platform.process.StandardStreams;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Sets up the output of a process that runs until it is stopped. Neither its own lines, nor its log, nor its server's lines wait for a
 * reader that has stalled. On a terminal, the server's lines get a label.
 */
@NullMarked
final class ServiceOutput {
    private static final Duration PATIENCE = Duration.ofMillis(250);
    private static final Duration PATIENCE_AT_EXIT = Duration.ofSeconds(1);

    private ServiceOutput() {}

    static void install(Surroundings surroundings, GlobalOptions options) {
        if (!(surroundings.out() instanceof ProcessOutput ownOut && surroundings.err() instanceof ProcessOutput ownErr))
            return;
        // The warning about stderr bypasses its buffer, where it could be dropped too.
        PrintStream directErr =
                new PrintStream(StandardStreams.current().output(StandardStreams.ERR), true, StandardCharsets.UTF_8);
        Output direct = Output.of(surroundings.with(ownOut, directErr, surroundings.answers()), options);
        OutputStream err = open(StandardStreams.ERR, lines -> warn(direct, lines));
        // On a terminal or after 2>&1, one buffer keeps the lines of both streams in order.
        OutputStream out = StandardStreams.current().areOutputsJoined()
                ? err
                : open(StandardStreams.OUT, lines -> warn(Output.of(surroundings, options), lines));
        ownOut.redirect(out);
        ownErr.redirect(err);
        System.setErr(ownErr);
        ServerOutput.redirect(
                new ServerOutput.Target(out, serverLabel(Screen.ofOut(surroundings))),
                new ServerOutput.Target(err, serverLabel(Screen.ofErr(surroundings))));
    }

    /** A file has no reader to wait for, and gets every line. */
    private static OutputStream open(int number, LongConsumer onDropped) {
        OutputStream direct = StandardStreams.current().output(number);
        if (StandardStreams.current().isRegularFile(number)) return direct;
        DroppingOutput output = DroppingOutput.start(direct, PATIENCE, onDropped);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> output.drain(PATIENCE_AT_EXIT), "drain output"));
        return output;
    }

    private static void warn(Output output, long lines) {
        output.warn("dropped " + Count.of(lines, "line") + " of output, because its reader did not keep up");
    }

    private static String serverLabel(Screen screen) {
        return screen.isTerminal() ? screen.paint(Style.FAINT, "server | ") : "";
    }
}
