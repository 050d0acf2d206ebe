package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.command.rollout.Goal;
import dev.fileswarm.agent.cli.command.rollout.RolloutId;
import dev.fileswarm.agent.cli.command.rollout.RolloutOptions;
import dev.fileswarm.agent.cli.command.rollout.TagMoves;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates or moves a tag. */
@NullMarked
@CommandLine.Command(
        name = "tag",
        description = "Point a tag at a version of an artifact that you own or write",
        footer = {
            "",
            "Examples:",
            "  fileswarm tag model:v7 stable",
            "  fileswarm tag model:beta stable",
            "  fileswarm tag model:v7 stable --canary 1 --soak 10m --wait",
            "  fileswarm tag model:v6 latest"
        })
@OptionGroup(title = "Release in stages", options = RolloutOptions.STAGES)
@OptionGroup(title = "Wait for the result", options = RolloutOptions.WAITING)
public final class TagCommand extends Command {
    @Parameters(index = "0", paramLabel = "REF", description = "The version: [OWNER/]NAME[:VERSION or :TAG].")
    String reference = "";

    @Parameters(index = "1", paramLabel = "TAG", description = "The tag to create or move.")
    String tag = "";

    @Option(
            names = "--allow-empty",
            description = "Move the tag even if the version has no data and the tag's version has some.")
    boolean allowEmpty;

    @Option(names = "--allow-no-source", description = "Move the tag even if no online machine has the version.")
    boolean allowNoSource;

    @Mixin
    RolloutOptions rolloutOptions = new RolloutOptions();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Reference source = ArtifactLookup.parse(reference);
        Reference.Tag moved = UserInput.tag(tag);
        Strategy strategy = rolloutOptions.strategy();
        Goal goal = rolloutOptions.goal();
        if (goal.waits() || !strategy.equals(Strategy.NONE))
            agent().start(); // serves the version, if this machine has it
        RolloutRequest request = new RolloutRequest(source, moved, strategy);
        AtomicBoolean isServedHere = new AtomicBoolean();
        TagChange change = agent().call(agent -> {
            agent.trees().checkRollout(request);
            if (TagMoves.provideSource(invocation(), agent, source, TagMoves.WithoutSource.allowedIf(allowNoSource)))
                isServedHere.set(true);
            return strategy.equals(Strategy.NONE)
                    ? agent.trees().tag(source, moved, allowEmpty)
                    : agent.trees().startRollout(request, allowEmpty);
        });
        if (isServedHere.get()) agent().start();
        output().done(describe(change));
        Map<String, @Nullable Object> fields = TagMoves.report(invocation(), change, tag);
        RolloutId id = RolloutId.of(change.version(), moved, change.counter());
        fields.putAll(rolloutOptions.await(invocation(), id, goal, !change.moved()));
        output().result(fields);
        return ExitStatus.OK;
    }

    private String describe(TagChange change) {
        String version = change.version().reference().toString();
        if (!change.moved()) return version + " is already tagged " + tag;
        return "tagged " + version + " as " + tag
                + (change.previous() == null ? "" : " (was v" + change.previous() + ")");
    }
}
