package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.page.WebPage;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "page",
        description = "Open the agent's web page in a browser",
        footer = {
            "",
            "The link works once, for ten minutes, on this machine only. To use it from another machine, first forward its",
            "port: ssh -L PORT:127.0.0.1:PORT HOST",
            "",
            "Examples:",
            "  fileswarm page",
            "  fileswarm page --no-browser"
        })
public final class PageCommand extends Command {
    @Option(names = "--no-browser", description = "Print the link without opening it.")
    boolean noBrowser;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        agent().start();
        LocalApiAddress address = agent().address()
                .orElseThrow(() -> new CommandFailure(
                        ErrorCode.AGENT_ENDED,
                        "the agent stopped unexpectedly",
                        Advice.toRepeat("run the command again")));
        String link = WebPage.link(address);
        output().line(link);
        boolean isOpened = !noBrowser && Browser.open(link, surroundings().environment());
        if (isOpened) output().done("opened in the browser");
        output().result(Map.of("link", link, "opened", isOpened));
        return ExitStatus.OK;
    }
}
