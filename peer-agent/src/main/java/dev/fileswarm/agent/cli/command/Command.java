package dev.fileswarm.agent.cli.command;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.cli.access.AgentClient;
import dev.fileswarm.agent.cli.access.BackgroundAgent;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Member;
import dev.fileswarm.agent.cli.failure.Failures;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.Effect;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * What all commands share. A command declares its options with picocli's annotations, prints through {@link #output()}, and
 * throws a {@link CommandFailure} when it cannot do what it was asked.
 */
public abstract class Command implements Callable<Integer> {
    private Invocation invocation;

    public void attach(Invocation newInvocation) {
        this.invocation = newInvocation;
    }

    protected abstract ExitStatus run() throws Exception;

    /** What the command has the agent change, if an agent that exits must not read as "nothing happened". */
    protected Optional<Effect> effect() {
        return Optional.empty();
    }

    /** Returns the error for an agent that has exited during this command. */
    public final Exception explain(AgentEndedException ended) {
        return effect().<Exception>map(Failures.ofEndedAgent()::leavingUnknown).orElse(ended);
    }

    /**
     * Lets a warm command refuse parsed arguments with which it would behave differently in the agent. The warm server has by then refused
     * what it can tell without parsing, since an unknown command must not reach this point in the agent.
     */
    protected boolean needsOwnProcess() {
        return false;
    }

    @Override
    public final Integer call() throws Exception {
        Program program = surroundings().program();
        if (program.isInAgent() && needsOwnProcess()) return Program.DECLINED;
        try {
            ExitStatus status = run();
            if (status == ExitStatus.OK) program.checkpoint(Program.FINISHED);
            return status.code();
        } catch (AgentException e) {
            if (e.is(ErrorCode.NOT_SIGNED_IN)) member().requireNotBanned();
            throw e;
        } catch (IOException e) {
            // An agent exits if the tracker refuses it at its start.
            if (invocation.hasStartedAgent() && BackgroundAgent.hasEnded(e)) member().requireNotBanned();
            throw e instanceof AgentEndedException ended
                            && !Thread.currentThread().isInterrupted()
                    ? explain(ended)
                    : e;
        } catch (CommandFailure e) {
            // It may do so before this command has reached it.
            if (e.is(ErrorCode.AGENT_NOT_STARTED)) member().requireNotBanned();
            throw e;
        } finally {
            invocation.close();
        }
    }

    public final Output output() {
        return invocation.output();
    }

    public final Home home() {
        return invocation.home();
    }

    public final Config config() {
        return invocation.config();
    }

    public final Surroundings surroundings() {
        return invocation.surroundings();
    }

    /** The tracker, asked in the name of this home's peer. */
    public final Member member() {
        return invocation.member();
    }

    public final AgentClient agent() {
        return invocation.agent();
    }

    public final Invocation invocation() {
        return invocation;
    }
}
