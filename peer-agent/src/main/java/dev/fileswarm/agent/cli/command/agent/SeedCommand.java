package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.home.Tilde;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.MissingPath;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "seed",
        description = "Offer every file in a folder and watch for changes",
        footer = {
            "",
            "Runs the agent in the foreground. Symbolic links and dot files are skipped. A new file is offered once it has",
            "stopped growing.",
            "",
            "Examples:",
            "  fileswarm seed /srv/files",
            "  fileswarm seed /srv/files --name archive"
        })
public final class SeedCommand extends AgentCommand {
    @Parameters(index = "0", paramLabel = "DIR", description = "The folder to share.")
    Path folder;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Your name. Default: the registered name, or \"seed\".")
    String name;

    @Option(names = "--bind", paramLabel = "ADDR", description = "Listen on this address only. Default: all addresses.")
    String bind;

    private Path seeded;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Path wanted = surroundings().resolve(Tilde.expand(folder, surroundings()));
        if (!Files.isDirectory(wanted)) {
            throw MissingPath.failure(
                    wanted, ErrorCode.NO_SUCH_FOLDER, "folder", "check the path, or create the folder");
        }
        seeded = wanted.toRealPath();
        return runAgent(name != null ? name : config().name().orElse("seed"), bind);
    }

    @Override
    protected void started(Agent agent) throws AgentException, IOException, InterruptedException {
        OfferRequest request = new OfferRequest(List.of(seeded.toString()), null, null, false, true);
        new Confirmation(invocation()).beforeOffer(agent.trees(), request.paths());
        OfferReport report = agent.offer(request, new AgentReporter(output()));
        say("seeding " + seeded + ": " + Count.of(report.offered() + report.alreadyOffered(), "file")
                + output().wording(", watching for changes", ", and what comes to it"));
    }
}
