package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.home.Tilde;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.MissingPath;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.SeedListener;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "seed",
        description = "Offer every file in a folder and watch for changes",
        footer = {
            "",
            "Runs in the foreground, as the agent or beside a running one. Symbolic links and dot files are skipped. A new file is offered once it has",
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

    @Mixin
    AllowOption allow = new AllowOption();

    private Path seeded;
    private volatile boolean isSeeding;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Path wanted = surroundings().resolve(Tilde.expand(folder, surroundings()));
        if (!Files.isDirectory(wanted)) {
            throw MissingPath.failure(
                    wanted, ErrorCode.NO_SUCH_FOLDER, "folder", "check the path, or create the folder");
        }
        seeded = RealPaths.of(wanted);
        if (!agent().isRunning())
            return runAgent(name != null ? name : config().name().orElse("seed"), bind);
        return besideAgent();
    }

    private ExitStatus besideAgent() throws IOException, AgentException, InterruptedException {
        requireNoStartOptions();
        PeerName peer = member().requireName();
        if (bind != null || (name != null && !Names.parse(name).equals(peer))) {
            throw CommandFailure.usage(
                    "the agent of " + peer + " is already running, and keeps its name and address",
                    Advice.of("omit --name and --bind, or first run: ").command("stop"));
        }
        try {
            seed(agent().start());
        } catch (AgentEndedException e) {
            if (!isSeeding) throw e;
        }
        say("the agent has stopped, so " + seeded + " is no longer watched");
        output().result(Map.of("name", peer));
        return ExitStatus.OK;
    }

    @Override
    protected void started(Agent agent) throws AgentException, IOException, InterruptedException {
        seed(agent);
    }

    private void seed(AgentService agent) throws AgentException, IOException, InterruptedException {

        AgentReporter reporter = new AgentReporter(output());
        SeedListener listener = new SeedListener() {
            @Override
            public void on(AgentEvent event) {
                reporter.on(event);
            }

            @Override
            public void started(OfferReport report) {
                isSeeding = true;
                say("seeding " + seeded + ": " + Count.of(report.offered() + report.alreadyOffered(), "file")
                        + ", watching for changes");
            }
        };
        OfferRequest request =
                new OfferRequest(List.of(seeded.toString()), null, null, /* sha1= */ false, /* watch= */ true);
        new Confirmation(invocation())
                .reviewed("Offer anyway?", allow.allowed(surroundings(), List.of(seeded)), allowed -> {
                    agent.seed(request.allowing(allowed), listener);
                    return allowed;
                });
    }
}
