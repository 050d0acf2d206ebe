package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts and lists rollouts. {@link TagAction} has the actions on an existing rollout. */
@CommandLine.Command(
        name = "rollout",
        description = "Roll a version out to subscribers, or show or steer rollouts",
        footer = {
            "",
            "Examples:",
            "  fileswarm rollout start model:v7 --canary 10%% --wait",
            "  fileswarm rollout start model:beta --tag stable --together",
            "  fileswarm rollout start model:v7 --canary @staging --pause --batch 10%%",
            "  fileswarm rollout promote model --wait",
            "  fileswarm rollout list",
            "  fileswarm rollout status anna/model --watch",
            "  fileswarm rollout retry model --wait",
            "  fileswarm rollout history model"
        })
public final class RolloutCommand extends CommandGroup {
    @Override
    public List<Command> actions() {
        return List.of(
                new Start(),
                new TagAction.Status(),
                new TagAction.Retry(),
                new TagAction.Promote(),
                new Listing(),
                new History());
    }

    @CommandLine.Command(name = "start", description = "Move a tag to a version, and supersede its running rollout")
    @OptionGroup(title = "Release in stages", options = RolloutOptions.STAGES)
    @OptionGroup(title = "Wait for the result", options = RolloutOptions.WAITING + " --watch")
    static final class Start extends Command {
        @Parameters(paramLabel = "REF", description = "The version: [OWNER/]NAME[:VERSION or :TAG].")
        String name = "";

        @Option(
                names = "--tag",
                paramLabel = "TAG",
                description = "The tag to move (default: latest, unless REF names another).")
        @Nullable
        String movedTag;

        @Mixin
        RolloutOptions options = new RolloutOptions();

        @Option(names = "--watch", description = "The same as --wait.")
        boolean watch;

        @Option(
                names = "--allow-empty",
                description = "Move the tag even if the version has no data and the tag's version has some.")
        boolean allowEmpty;

        @Option(names = "--allow-no-source", description = "Move the tag even if no online machine has the version.")
        boolean allowNoSource;

        @Override
        protected Optional<Effect> effect() {
            return Optional.of(TagMoves.effectOn(name));
        }

        @Override
        protected ExitStatus run() throws IOException, AgentException, InterruptedException {
            options.outcome.waiting.live |= watch;
            Goal goal = options.goal();
            Reference version = ArtifactLookup.parse(name);
            if (movedTag == null
                    && version.selector() instanceof Reference.Tag source
                    && !source.equals(Reference.Tag.LATEST)) {
                throw CommandFailure.usage(
                        "name the tag that is to move to the version of " + version,
                        "add --tag " + source + " to roll that tag out again, or --tag latest to promote it");
            }
            Reference.Tag tag = movedTag == null ? Reference.Tag.LATEST : UserInput.tag(movedTag);
            RolloutRequest request = new RolloutRequest(version, tag, options.strategy());
            AgentService agent = agent().start();
            agent.trees().checkRollout(request);
            TagMoves.provideSource(
                    invocation(), agent, request.reference(), TagMoves.WithoutSource.allowedIf(allowNoSource));
            TagChange change = agent.trees().startRollout(request, allowEmpty);
            RolloutId id = RolloutId.of(change.version(), tag, change.counter());
            Map<String, @Nullable Object> fields =
                    TagMoves.announce(invocation(), "rolling out", change, id.tag(), goal);
            fields.putAll(options.await(invocation(), id, goal, !change.moved()));
            output().result(fields);
            return ExitStatus.OK;
        }
    }

    @CommandLine.Command(name = "list", description = "List the rollouts that have subscribers")
    static final class Listing extends Command {
        @Parameters(arity = "0..1", paramLabel = "REF", description = "Only those of this artifact.")
        @Nullable
        String name;

        @Override
        protected ExitStatus run() throws IOException, AgentException, InterruptedException {
            PeerName owner = name == null ? null : new ArtifactLookup(invocation()).ownerOf(ArtifactLookup.parse(name));
            ArtifactName artifact =
                    name == null ? null : ArtifactLookup.parse(name).name();
            RolloutLists.print(
                    output(),
                    member().read(tracker ->
                            Page.all(after -> tracker.rollouts().list(owner, artifact, after, Page.MAX_LIMIT))));
            return ExitStatus.OK;
        }
    }

    @CommandLine.Command(name = "history", description = "List a tag's recent moves")
    static final class History extends Command {
        @Parameters(paramLabel = "REF", description = "The tag: [OWNER/]NAME[:TAG].")
        String name = "";

        @Override
        protected ExitStatus run() throws IOException, AgentException, InterruptedException {
            Reference reference = ArtifactLookup.parse(name);
            Reference.Tag tag = TagMoves.tagOf(reference);
            PeerName owner = new ArtifactLookup(invocation()).ownerOf(reference);
            RolloutLists.printHistory(
                    output(),
                    owner,
                    new Reference(owner, reference.name(), tag),
                    TagAction.ask(
                            this, reference, tracker -> tracker.rollouts().history(owner, reference.name(), tag)));
            return ExitStatus.OK;
        }
    }
}
