package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** An action that calls the tracker as its operator. */
abstract class AdminAction extends Command {
    @Spec
    CommandSpec spec = CommandSpec.create();

    abstract void runAs(Operator operator) throws IOException, AgentException, InterruptedException;

    @Override
    protected final ExitStatus run() throws IOException, AgentException, InterruptedException {
        AdminCommand admin = spec.parent().commandLine().getCommand();
        invocation().options().ofAdmin = typed("--data", admin.dataFolder) + typed("--token-file", admin.tokenFile);
        try (Operator operator = new Operator(invocation(), admin.tokenFile, admin.dataFolder)) {
            runAs(operator);
        } catch (TrackerProblemException e) {
            if (!e.isTokenEnded() && !e.is("not-allowed")) throw e;
            throw Operator.rejected();
        }
        return ExitStatus.OK;
    }

    private static String typed(String option, @Nullable Path value) {
        return value == null ? "" : " " + option + " " + ShellWord.of(value.toString());
    }

    /** The action's own options that the command line has. */
    final List<String> givenOptions() {
        return spec.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> !option.inherited())
                .map(OptionSpec::longestName)
                .distinct()
                .toList();
    }
}
