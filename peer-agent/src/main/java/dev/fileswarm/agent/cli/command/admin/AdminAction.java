package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.Invitation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Prints a new join link, and returns its fields for the JSON result. */
    final Map<String, @Nullable Object> printLink(
            Operator operator, Invitation.Issued issued, Optional<String> hostAndPort) throws IOException {
        Invitation invitation = issued.invitation();
        String link = withAddress(
                issued.link() != null ? issued.link() : operator.tracker().url() + "#." + issued.secret(), hostAndPort);
        String installLine = issued.installLine() == null ? null : withAddress(issued.installLine(), hostAndPort);
        output().line(link);
        output().note("invitation " + invitation.id() + " admits "
                + (invitation.uses() == null
                        ? "any number of machines"
                        : Count.of(invitation.uses() - invitation.used(), "machine"))
                + " until " + (invitation.expiresAt() == null ? "it is revoked" : Cells.time(invitation.expiresAt()))
                + "; its link is shown only once");
        if (installLine != null && !output().isJson() && !invocation().options().quiet) {
            output().note("to install the agent and join, run this on a new machine:");
            // A note would be wrapped, which breaks a pasted command.
            invocation().surroundings().err().println(Printable.of(installLine));
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("link", link);
        fields.put("installLine", installLine);
        fields.put("invitation", RecordFields.of(invitation));
        return fields;
    }

    private static String withAddress(String text, Optional<String> hostAndPort) {
        return hostAndPort
                .map(address -> text.replaceAll("://[^/#]+", "://" + address))
                .orElse(text);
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
