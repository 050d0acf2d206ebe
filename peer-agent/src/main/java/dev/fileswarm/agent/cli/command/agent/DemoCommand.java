package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.demo.Demo;
import dev.fileswarm.agent.cli.demo.DemoFailure;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "demo",
        description = "Show file sharing, a sync and rollouts on this machine",
        footer = {
            "",
            "It then stays up until Ctrl-C, with the tracker's page and a guest's page to open.",
            "",
            "Examples:",
            "  fileswarm demo",
            "  fileswarm demo --once"
        })
public final class DemoCommand extends Command {
    @Option(names = "--once", description = "Exit after the rollouts, with status 0 only if all copies are identical.")
    boolean once;

    @Override
    protected ExitStatus run() throws IOException, InterruptedException, AgentException {
        String launcher = System.getProperty("fileswarm.launcher");
        if (launcher == null) {
            throw CommandFailure.usage("the demo requires the launcher script", "./fileswarm demo");
        }
        try (Demo demo = new Demo(launcher, output()::paragraph)) {
            Thread cleanUp = new Thread(() -> closeQuietly(demo), "demo clean-up");
            Runtime.getRuntime().addShutdownHook(cleanUp); // Ctrl-C ends the JVM without coming back here
            // With --once, the pages are gone before a person could open them.
            boolean identical = demo.run(!once);
            boolean staysUp = !once && identical;
            if (staysUp) demo.showGuestPage();
            output().result(Map.of("identical", identical));
            if (staysUp) {
                output().line("");
                output().line("  Press Ctrl-C to stop the demo.");
                new CountDownLatch(1).await();
            }
            Runtime.getRuntime().removeShutdownHook(cleanUp);
            return identical ? ExitStatus.OK : ExitStatus.INTEGRITY;
        } catch (DemoFailure failure) {
            throw new CommandFailure(ErrorCode.DEMO_FAILED, "the demo failed", failure.getMessage(), Advice.NONE);
        }
    }

    private void closeQuietly(Demo demo) {
        try {
            demo.close();
        } catch (IOException e) {
            output().warn("could not delete all demo files: " + e.getMessage());
        }
    }
}
