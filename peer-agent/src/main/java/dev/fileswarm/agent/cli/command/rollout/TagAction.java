package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.Member;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.artifact.ArtifactFinder;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** An action on a tag's current rollout, which can wait for its result. */
abstract class TagAction extends Command {
    @Parameters(paramLabel = "REF", description = "The tag: [OWNER/]NAME[:TAG].")
    String name = "";

    @Mixin
    OutcomeOptions options = new OutcomeOptions();

    @Option(names = "--watch", description = "The same as --wait.")
    boolean watch;

    abstract void runOn(Reference reference, Goal goal) throws IOException, AgentException, InterruptedException;

    /** The others change a rollout without the agent, so its exit must not fail them. */
    @Override
    protected boolean needsOwnProcess() {
        return !(this instanceof Status);
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        options.waiting.live |= watch;
        Goal goal = goal();
        Reference reference = ArtifactLookup.parse(name);
        if (options.rollbackOnFailure) requireRightToRollBack(reference);
        runOn(reference, goal);
        return ExitStatus.OK;
    }

    Goal goal() {
        return options.validated(options.waiting.goal());
    }

    @CommandLine.Command(name = "status", description = "Show a tag's rollout on each subscriber")
    static final class Status extends TagAction {
        @Option(names = "--all", description = "List every subscriber, also on a terminal.")
        boolean all;

        @Override
        Goal goal() {
            Goal goal = super.goal();
            if (all && goal.waits())
                throw CommandFailure.usage("--all is only for rollout status without waiting", "leave it out");
            return goal;
        }

        @Override
        void runOn(Reference reference, Goal goal) throws IOException, AgentException, InterruptedException {
            Reference.Tag tag = TagMoves.tagOf(reference);
            PeerName owner = new ArtifactLookup(invocation()).ownerOf(reference);
            Rollout rollout = ask(this, reference, tracker -> tracker.rollouts().rollout(owner, reference.name(), tag));
            if (goal.waits()) {
                await(rollout, goal);
                return;
            }
            RolloutSnapshot snapshot = new RolloutSnapshot(
                    rollout,
                    ask(this, reference, tracker -> tracker.rollouts().subscribers(owner, reference.name(), tag)));
            RolloutDisplay display = new RolloutDisplay(invocation());
            display.print(snapshot, all);
            display.explainObstacles(snapshot);
            ask(this, reference, tracker -> tracker.rollouts().archives(owner, reference.name())).stream()
                    .filter(archive -> archive.follows(tag))
                    .forEach(archive -> output().note(archive.describe(rollout.version())));
            if (snapshot.subscribers().isEmpty()) display.explainNoSubscribers(snapshot);
            else if (!output().isJson()) advise(snapshot);
            if (snapshot.subscribers().isEmpty() || tag.equals(Reference.Tag.LATEST))
                display.showOtherTags(RolloutWatch.inThisProcess(invocation()).otherTags(rollout.reference()));
            printResult(rollout, Map.of("rollout", RolloutJson.of(snapshot)));
        }

        /** Adds what the table leaves out. A pipe's stdout has only the table. */
        private void advise(RolloutSnapshot snapshot) throws IOException {
            if (snapshot.rollout().failed()) {
                CommandFailure failure = new RolloutFailures(invocation())
                        .failed(
                                snapshot,
                                RolloutWatch.inThisProcess(invocation()).rollbackTarget(snapshot));
                if (failure.why() != null && output().isForPerson()) output().paragraph("why: ", failure.why());
                else if (failure.why() != null) output().note(failure.why());
                output().note(failure.whatToTry());
            }
            if (!all && output().isForPerson() && snapshot.subscribers().size() > RolloutTable.SCREEN_ROWS)
                output().note("--all lists every subscriber");
        }
    }

    @CommandLine.Command(
            name = "retry",
            description = "Make failed subscribers try again, and resume a halted rollout",
            footer = {"", "It also restarts unhealthy servers that --run started, even after the release."})
    static final class Retry extends TagAction {
        @Override
        void runOn(Reference reference, Goal goal) throws IOException, AgentException, InterruptedException {
            Reference.Tag tag = TagMoves.tagOf(reference);
            PeerName self = member().requireName();
            PeerName owner = Objects.requireNonNullElse(reference.owner(), self);
            Rollout rollout = ask(
                    this,
                    new Reference(owner, reference.name(), tag),
                    tracker -> tracker.rollouts().retry(owner, reference.name(), tag));
            output().note("failed subscribers try again, and unhealthy servers that --run started are restarted");
            resume("retrying", rollout, goal);
        }
    }

    @CommandLine.Command(
            name = "promote",
            description = "Continue a rollout that is paused, soaks or has no eligible canary")
    static final class Promote extends TagAction {
        @Override
        void runOn(Reference reference, Goal goal) throws IOException, AgentException, InterruptedException {
            Reference.Tag tag = TagMoves.tagOf(reference);
            PeerName owner = Objects.requireNonNullElse(reference.owner(), member().requireName());
            Reference owned = new Reference(owner, reference.name(), tag);
            Rollout rollout = ask(this, owned, tracker -> tracker.rollouts().rollout(owner, reference.name(), tag));
            if (rollout.paused() || rollout.soakRemainingSeconds() != null || rollout.noEligibleCanary())
                resume(
                        "promoted",
                        ask(this, owned, tracker -> tracker.rollouts().promote(owner, reference.name(), tag)),
                        goal);
            else if (rollout.rolling() || rollout.released()) resume("no promotion is needed for", rollout, goal);
            else throw new RolloutFailures(invocation()).notPaused(rollout);
        }
    }

    /** Fails before the wait, and not when the rollback is due. */
    private void requireRightToRollBack(Reference reference) throws IOException, AgentException, InterruptedException {
        Reference.Tag tag = TagMoves.tagOf(reference);
        Reference owned = new Reference(new ArtifactLookup(invocation()).ownerOf(reference), reference.name(), tag);
        agent().start().trees().checkRollout(new RolloutRequest(owned, tag, Strategy.NONE));
    }

    void resume(String verb, Rollout rollout, Goal goal) throws IOException, AgentException, InterruptedException {
        agent().start(); // serves the version, if this machine has it
        output().done(verb + " " + RolloutId.of(rollout).text());
        if (!goal.waits())
            output().note(Advice.of("follow it: ").and(RolloutFailures.watchCommand(rollout.reference())));
        await(rollout, goal);
    }

    void await(Rollout rollout, Goal goal) throws IOException, AgentException, InterruptedException {
        printResult(rollout, options.await(invocation(), RolloutId.of(rollout), goal, /* isRepeat= */ false));
    }

    void printResult(Rollout rollout, Map<String, Object> details) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("reference", rollout.owner() + "/" + rollout.name() + ":v" + rollout.version());
        fields.put("tag", rollout.tag());
        fields.put("version", rollout.version());
        fields.putAll(details);
        output().result(fields);
    }

    static <T> T ask(Command command, Reference reference, Member.Call<T> call) throws IOException, AgentException {
        try {
            return command.member().read(call);
        } catch (TrackerProblemException e) {
            throw new ArtifactFinder(command.invocation().tracker().artifacts()).explain(e, reference);
        }
    }
}
