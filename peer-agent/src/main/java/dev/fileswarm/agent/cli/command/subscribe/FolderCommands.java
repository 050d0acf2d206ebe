package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import java.util.Objects;

/** Makes the commands of an attached server run as they would under the agent: in the subscribed folder, and on its {@code current}. */
record FolderCommands(Subscription subscription) {
    /**
     * After a failed switch, the server goes back before the agent has moved {@code current} back, and must not load the failed version.
     * The wait ends before a server without a check would count as started.
     */
    private static final String AWAIT_LINK = "(n=0; until [ current -ef \"$FILESWARM_VERSION_PATH\" ]; do"
            + " [ $((n += 1)) -le 60 ] || { echo \"the agent has not moved current to $FILESWARM_VERSION\" >&2; exit 1; };"
            + " sleep 0.1; done) || exit; ";

    WorkloadOptions workload() {
        String hook = subscription.workload().onUpdate();
        HealthCheck check = subscription.workload().check();
        ServerCommand server = Objects.requireNonNull(subscription.workload().server());
        return new WorkloadOptions(
                hook == null ? null : inFolder(AWAIT_LINK + hook),
                check == null
                        ? null
                        : new HealthCheck(
                                targetOf(check),
                                check.timeoutSeconds(),
                                check.startupCheck().map(this::targetOf).orElse(null)),
                new ServerCommand(
                        inFolder(AWAIT_LINK + server.command()),
                        server.drainMillis(),
                        server.stopTimeoutMillis(),
                        server.mergesOutput()),
                subscription.workload().timeoutSeconds());
    }

    private String targetOf(HealthCheck check) {
        return check.url().isPresent() ? check.target() : inFolder(check.target());
    }

    /** Adds no line, so that the line numbers in the shell's errors stay right. */
    private String inFolder(String command) {
        return "cd '" + subscription.folder().replace("'", "'\\''") + "' || exit; FILESWARM_PATH=$PWD/current; "
                + command;
    }
}
