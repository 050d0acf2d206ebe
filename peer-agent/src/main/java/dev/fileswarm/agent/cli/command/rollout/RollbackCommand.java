package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.history.Revival;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves a tag back to its last good version. */
@CommandLine.Command(
        name = "rollback",
        description = "Take the subscribers of a tag back to its last good version",
        footer = {
            "",
            "That is the newest earlier version that was released and became live on more",
            "subscribers than it failed on. Repeating the command changes nothing.",
            "Machines that have kept it download nothing. The rollback keeps the batch size of",
            "the rollout that it ends; --batch 100%% switches all machines at once, also in a",
            "rollback that is already running.",
            "A version that no machine serves is rebuilt from this machine's history.",
            "",
            "Examples:",
            "  fileswarm rollback model --wait",
            "  fileswarm rollback model --further",
            "  fileswarm rollback anna/model:stable"
        })
public final class RollbackCommand extends Command {
    @Parameters(index = "0", paramLabel = "REF", description = "The tag: [OWNER/]NAME[:TAG].")
    String name = "";

    @Option(names = "--further", description = "After a rollback, go back to the good version before that.")
    boolean further;

    @Mixin
    StrategyOptions strategy = new StrategyOptions();

    @Mixin
    WaitOptions waiting = new WaitOptions();

    @Override
    protected Optional<Effect> effect() {
        return Optional.of(TagMoves.effectOn(name));
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Reference reference = ArtifactLookup.parse(name);
        Reference.Tag tag = TagMoves.tagOf(reference);
        Goal goal = waiting.goal().needingSource();
        RolloutRequest request = new RolloutRequest(reference, tag, strategy.strategy(/* soakSeconds= */ 0));
        AgentService agent = agent().start();
        Reference target = agent.trees().rollbackTarget(request, further);
        boolean isSynced = SyncMark.in(agent.trees()
                        .resolve(target.withSelector(reference.selector()))
                        .version()
                        .attributes())
                != SyncMark.NONE;
        boolean isChained = agent.trees().followsChain(request);
        // The syncs of the tag would wait for ever for a version without a source.
        if (!isChained)
            TagMoves.provideSource(
                    invocation(),
                    agent,
                    target,
                    isSynced ? TagMoves.WithoutSource.FAIL : TagMoves.WithoutSource.ASK_OR_MOVE);
        TagChange change = agent.trees().rollBack(request, further);
        // The members of a sync fetch the files by themselves.
        if (isChained && !isSynced) serve(agent, change.version(), target);
        Map<String, @Nullable Object> fields = TagMoves.announce(invocation(), "rolling back to", change, tag, goal);
        for (FolderStatus folder : agent.trees().folders()) {
            if (output().isForPerson()
                    && !isSynced
                    && folder.tag().equals(tag.name())
                    && folder.artifact().equals(change.version().artifact()))
                output().note(Advice.of("your folder keeps its files; to take it back too: ")
                        .command("get "
                                + ShellWord.of(change.version().artifact().at(tag)) + " -o "
                                + ShellWord.of(folder.path()) + " --force"));
        }
        fields.putAll(RolloutWatch.await(invocation(), RolloutId.of(change.version(), tag, change.counter()), goal));
        output().result(fields);
        return ExitStatus.OK;
    }

    /** A chain goes back by a new version, which this machine serves if it has the files. Otherwise the holders of the former one do. */
    private void serve(AgentService agent, ArtifactVersion made, Reference restored)
            throws AgentException, IOException, InterruptedException {
        boolean isRebuilt = agent.history().revive(made.reference(), _ -> {}).outcome() == Revival.Outcome.REBUILT;
        output().note(made.reference() + " has the files of " + restored.selector()
                + (isRebuilt ? ", and is served as a snapshot" : ""));
    }
}
