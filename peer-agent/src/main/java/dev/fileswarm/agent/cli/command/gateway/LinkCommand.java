package dev.fileswarm.agent.cli.command.gateway;

import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.ContentResolver;
import dev.fileswarm.agent.cli.access.GatewayOptions;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.gateway.LinkRequest;
import dev.fileswarm.agent.service.gateway.SignedLink;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a signed link to the gateway. */
@CommandLine.Command(
        name = "link",
        description = "Print an expiring URL for one file, folder or artifact, with a QR code",
        footer = {
            "",
            "The link needs neither Fileswarm nor the gateway's token, and works while this machine's gateway runs. A link",
            "to a tag keeps the version that the tag has now. A link to a path opens nothing else of the artifact.",
            "",
            "Examples:",
            "  fileswarm link talk.mp4",
            "  fileswarm link anna/docs/protocols",
            "  fileswarm link anna/model:v7 --expires 3d"
        })
public final class LinkCommand extends Command {
    @Parameters(
            index = "0",
            paramLabel = "REF|FILE",
            description = "An artifact, OWNER/NAME/PATH inside one, or the name or id of an offered file.")
    String target = "";

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            description = "How long the link works, such as 10m or 7d. Default: 1h.")
    String expires = "1h";

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        boolean hasPath = target.indexOf('/') != target.lastIndexOf('/');
        if (hasPath && PathReference.tryParse(target).isEmpty()) {
            throw CommandFailure.usage(
                    target + " is not a path inside an artifact", "write OWNER/NAME/PATH, without \"..\"");
        }
        long lifetimeSeconds = Times.parse("--expires", expires).toSeconds();
        if (!agent().isRunning() && GatewayOptions.configured(invocation()).isEmpty())
            throw GatewayService.notRunning();
        GatewayService gateway = agent().start().gateway();
        SignedLink link =
                gateway.link(hasPath ? LinkRequest.ofArtifact(target, lifetimeSeconds) : lookUp(lifetimeSeconds));
        output().line(link.url());
        if (output().isForPerson()) QrCodes.draw(link.url(), output().columns()).forEach(output()::line);
        output().note("expires at " + Times.local(link.expires().toString()));
        if (link.loopback())
            output().warn("this link works only on this machine; for others, run the gateway with --bind 0.0.0.0");
        output().result(Map.of("url", link.url(), "expires", link.expires(), "loopback", link.loopback()));
        return ExitStatus.OK;
    }

    private LinkRequest lookUp(long lifetimeSeconds) throws IOException {
        ArtifactLookup.Meaning meaning = new ArtifactLookup(invocation())
                .interpret(target, () -> new ContentResolver(invocation()).resolve(target));
        return switch (meaning) {
            case ArtifactLookup.Meaning.Artifact artifact ->
                LinkRequest.ofArtifact(artifact.reference().toString(), lifetimeSeconds);
            case ArtifactLookup.Meaning.File file ->
                LinkRequest.ofFile(
                        file.found().content().toString(), file.found().name(), lifetimeSeconds);
        };
    }
}
