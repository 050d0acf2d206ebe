package dev.fileswarm.agent.cli.command.gateway;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.access.FirstSteps;
import dev.fileswarm.agent.cli.access.GatewayOptions;
import dev.fileswarm.agent.cli.access.GuestGateway;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.gateway.NewGuestLink;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a link to the gateway. */
@CommandLine.Command(
        name = "link",
        description = "Print a URL with which a browser or phone gets or sends files",
        footer = {
            "",
            "The link needs neither Fileswarm nor a password, and opens nothing else. It keeps the files as they were last pushed, also after later pushes. The owner and the writers can link a private artifact. It works while this machine's gateway runs; \"shares\" lists it, and \"withdraw\" revokes it.",
            "",
            "Examples:",
            "  fileswarm link talk.mp4",
            "  fileswarm link anna/docs/protocols",
            "  fileswarm link ./docs --follow --expires 30d",
            "  fileswarm link --upload ~/incoming --expires 7d",
            "  fileswarm link anna/model:v7 --expires 3d"
        })
public final class LinkCommand extends Command {
    @Parameters(
            index = "0",
            paramLabel = "REF|FILE",
            description =
                    "An artifact, OWNER/NAME/PATH inside one, a path of this machine, or the name or id of an offered file.")
    String target = "";

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            description = "How long the link works, such as 10m or 7d. Default: 1h.")
    String expires = "1h";

    @Option(names = "--follow", description = "Always open what the tag has at that time.")
    boolean follow;

    @Option(
            names = "--start-gateway",
            description = "If no gateway runs, run one on all addresses until the last link has ended.")
    boolean startGateway;

    @Mixin
    AllowOption allow = new AllowOption();

    @Option(names = "--share", description = "If the path is not shared yet, share it only through links.")
    boolean share;

    @Mixin
    UploadOptions upload = new UploadOptions();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        long lifetimeSeconds = Times.parse("--expires", expires).toSeconds();
        Optional<GuestLinkRequest.Upload> folder = upload.into(target, surroundings());
        if (folder.isPresent() && follow)
            throw CommandFailure.usage("--follow cannot be combined with --upload", "leave one of them out");
        GuestLinkTarget subject = new GuestLinkTarget(invocation(), target, share, allow);
        if (folder.isEmpty()) subject.requireWellFormed();
        boolean hasConsent = startGateway || GatewayOptions.isForLinks(config());
        boolean mayStart = hasConsent || new Confirmation(invocation()).isInteractive();
        if (!mayStart
                && !agent().isRunning()
                && GatewayOptions.configured(invocation()).isEmpty())
            throw withOption(GatewayService.notRunning(), subject);
        AgentService agent = agent().start();
        GuestLinkRequest request = folder.isPresent()
                ? new GuestLinkRequest(null, null, null, lifetimeSeconds, follow, folder.get())
                : subject.request(agent, lifetimeSeconds, follow);
        try {
            print(agent.gateway().link(request));
        } catch (AgentException e) {
            if (!e.is(ErrorCode.GATEWAY_NOT_RUNNING)) throw subject.explain(e);
            if (!mayStart) throw withOption(e, subject);
            GuestGateway gateway = new GuestGateway(invocation());
            output().note("links need the gateway, this machine's web server. " + gateway.describe());
            if (!hasConsent && !new Confirmation(invocation()).ask("Start the gateway?")) throw e;
            gateway.start(agent.gateway());
            print(agent.gateway().link(request));
        }
        return ExitStatus.OK;
    }

    /** The command {@code gateway} would run in the foreground, or end with the agent. */
    private AgentException withOption(AgentException notRunning, GuestLinkTarget subject) {
        if (config().name().isEmpty())
            return notRunning.reworded(String.valueOf(notRunning.getMessage()), FirstSteps.howToGetName(invocation()));
        Advice advice = Advice.of("to run it until the last link has ended, repeat this with your other options: ")
                .command("link " + (upload.isWanted ? "--upload " : "") + ShellWord.of(target)
                        + (!upload.isWanted && subject.existsHere() ? " --share" : "") + " --start-gateway");
        return notRunning.reworded(String.valueOf(notRunning.getMessage()), advice);
    }

    private void print(NewGuestLink link) {
        output().line(link.url());
        if (output().isForPerson()) QrCodes.draw(link.url(), output().columns()).forEach(output()::line);
        output().note(Advice.of("expires at " + Times.local(link.expires().toString()) + "; to revoke it: ")
                .command("withdraw " + link.name()));
        if (upload.isWanted)
            output().note("guests open it in a browser, or run curl -T FILE with it; your inbox says what came");
        if (link.caveat() != null) output().note(link.caveat());
        if (link.loopback())
            output().warn("this link works only on this machine; for others, run the gateway with --bind 0.0.0.0");
        output().result(RecordFields.of(link));
    }
}
