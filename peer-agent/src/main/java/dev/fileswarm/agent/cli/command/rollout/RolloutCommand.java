package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.Member;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactFinder;
import dev.fileswarm.agent.service.RolloutRequest;
import dev.fileswarm.agent.service.RolloutSnapshot;
import dev.fileswarm.agent.service.TagChange;
import dev.fileswarm.agent.tracker.Page;
import dev.fileswarm.agent.tracker.Rollout;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts, shows, promotes and retries rollouts. */
@CommandLine.Command(
        name = "rollout",
        description = "Roll a version out to subscribers, or show or steer rollouts",
        footer = {
            "",
            "start moves a tag to an existing version, and supersedes the tag's running",
            "rollout. retry makes failed subscribers try again, and resumes a halted rollout.",
            "It also restarts unhealthy servers that --run started, even after the release.",
            "promote continues one that is paused, soaks or has no eligible canary. list shows",
            "the rollouts that have subscribers, and history a tag's recent moves.",
            "",
            "Examples:",
            "  fileswarm rollout start model:v7 --canary 10%% --wait",
            "  fileswarm rollout start model:beta --tag stable --together",
            "  fileswarm rollout start model:v7 --canary @staging --pause --batch 10%%",
            "  fileswarm rollout promote model --wait",
            "  fileswarm rollout list",
            "  fileswarm rollout status anna/model --watch",
            "  fileswarm rollout retry model --wait"
        })
@OptionGroup(title = "Release in stages", options = RolloutOptions.STAGES)
@OptionGroup(title = "Wait for the result", options = RolloutOptions.WAITING)
public final class RolloutCommand extends Command {
    enum Action {
        START,
        STATUS,
        RETRY,
        PROMOTE,
        LIST,
        HISTORY;

        /** The spelling in help, completion and errors. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "start, status, retry, promote, list or history.")
    Action action = Action.STATUS;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "REF",
            description = "For start, the version: [OWNER/]NAME[:VERSION or :TAG]. For list, optionally an artifact."
                    + " Otherwise the tag: [OWNER/]NAME[:TAG].")
    @Nullable
    String name;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description = "With start: the tag to move (default: latest, unless REF names another).")
    @Nullable
    String movedTag;

    @Mixin
    RolloutOptions options = new RolloutOptions();

    @Option(names = "--watch", description = "The same as --wait.")
    boolean watch;

    @Option(names = "--all", description = "With status: list every subscriber, also on a terminal.")
    boolean all;

    @Option(
            names = "--allow-empty",
            description = "With start: move the tag even if the version has no data and the tag's version has some.")
    boolean allowEmpty;

    /** These two change a rollout without the agent, so its exit must not fail them. */
    @Override
    protected boolean needsOwnProcess() {
        return action == Action.RETRY || action == Action.PROMOTE;
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {

        options.waiting.live |= watch;
        Goal goal = options.goal();
        if (action != Action.START
                && (movedTag != null
                        || options.soak != null
                        || !options.strategy().equals(Strategy.NONE))) {
            throw CommandFailure.usage(
                    "--soak, --batch, --pause, --tag, --canary and --together are only for rollout start",
                    "leave them out, and name a tag as NAME:TAG");
        }
        if (allowEmpty && action != Action.START)
            throw CommandFailure.usage("--allow-empty is only for rollout start", "leave it out");
        if (all && (action != Action.STATUS || goal.waits()))
            throw CommandFailure.usage("--all is only for rollout status without waiting", "leave it out");
        if (goal.waits() && (action == Action.LIST || action == Action.HISTORY))
            throw CommandFailure.usage(
                    "rollout " + action + " does not wait",
                    Advice.of("follow one rollout: ").command("rollout status NAME --watch"));
        if (options.rollbackOnFailure && action != Action.START) requireRightToRollBack(reference());
        switch (action) {
            case START -> start(reference(), goal);
            case STATUS -> status(reference(), goal);
            case RETRY -> retry(reference(), goal);
            case PROMOTE -> promote(reference(), goal);
            case LIST -> list();
            case HISTORY -> history(reference());
        }
        return ExitStatus.OK;
    }

    private Reference reference() {
        if (name != null) return ArtifactLookup.parse(name);
        throw CommandFailure.usage(
                "rollout " + action + " needs REF, such as anna/model",
                Advice.of("list the rollouts: ").command("rollout list"));
    }

    /** Fails before the wait, and not when the rollback is due. That includes a running agent of an earlier release. */
    private void requireRightToRollBack(Reference reference) throws IOException, AgentException, InterruptedException {
        Reference.Tag tag = TagMoves.tagOf(reference);
        Reference owned = new Reference(new ArtifactLookup(invocation()).ownerOf(reference), reference.name(), tag);
        agent().start().trees().checkRollout(new RolloutRequest(owned.toString(), tag.name(), Strategy.NONE));
    }

    private void list() throws IOException, AgentException, InterruptedException {
        PeerName owner = name == null ? null : new ArtifactLookup(invocation()).ownerOf(reference());
        ArtifactName artifact = name == null ? null : reference().name();
        RolloutLists.print(
                output(),
                member().read(tracker ->
                        Page.all(after -> tracker.rollouts().list(owner, artifact, after, Page.MAX_LIMIT))));
    }

    private void history(Reference reference) throws IOException, AgentException, InterruptedException {
        Reference.Tag tag = TagMoves.tagOf(reference);
        PeerName owner = new ArtifactLookup(invocation()).ownerOf(reference);
        RolloutLists.printHistory(
                output(),
                owner,
                new Reference(owner, reference.name(), tag),
                ask(reference, tracker -> tracker.rollouts().history(owner, reference.name(), tag)));
    }

    private void start(Reference version, Goal goal) throws IOException, AgentException, InterruptedException {
        if (movedTag == null
                && version.selector() instanceof Reference.Tag source
                && !source.equals(Reference.Tag.LATEST)) {
            throw CommandFailure.usage(
                    "name the tag that is to move to the version of " + version,
                    "add --tag " + source + " to roll that tag out again, or --tag latest to promote it");
        }
        String tag = Objects.requireNonNullElse(movedTag, Reference.Tag.LATEST.name());
        RolloutRequest request = new RolloutRequest(version.toString(), tag, options.strategy());
        TagChange change = agent().start().trees().startRollout(request, allowEmpty);
        RolloutId id = RolloutId.of(change.version(), new Reference.Tag(tag), change.counter());
        Map<String, @Nullable Object> fields = TagMoves.announce(invocation(), "rolling out", change, id.tag(), goal);
        fields.putAll(options.await(invocation(), id, goal, !change.moved()));
        output().result(fields);
    }

    private void status(Reference reference, Goal goal) throws IOException, AgentException, InterruptedException {
        Reference.Tag tag = TagMoves.tagOf(reference);
        PeerName owner = new ArtifactLookup(invocation()).ownerOf(reference);
        Rollout rollout = ask(reference, tracker -> tracker.rollouts().rollout(owner, reference.name(), tag));
        if (goal.waits()) {
            await(rollout, goal);
            return;
        }
        RolloutSnapshot snapshot = new RolloutSnapshot(
                rollout, ask(reference, tracker -> tracker.rollouts().subscribers(owner, reference.name(), tag)));
        RolloutDisplay display = new RolloutDisplay(invocation());
        display.print(snapshot, all);
        display.explainObstacles(snapshot);
        ask(reference, tracker -> tracker.rollouts().archives(owner, reference.name())).stream()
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
            CommandFailure failure = new RolloutFailures(output())
                    .failed(snapshot, RolloutWatch.inThisProcess(invocation()).rollbackTarget(snapshot));
            if (failure.why() != null && output().isForPerson()) output().paragraph("why: ", failure.why());
            else if (failure.why() != null) output().note(failure.why());
            output().note(failure.whatToTry());
        }
        if (!all && output().isForPerson() && snapshot.subscribers().size() > RolloutTable.SCREEN_ROWS)
            output().note("--all lists every subscriber");
    }

    private void retry(Reference reference, Goal goal) throws IOException, AgentException, InterruptedException {
        Reference.Tag tag = TagMoves.tagOf(reference);
        PeerName self = member().requireName();
        PeerName owner = Objects.requireNonNullElse(reference.owner(), self);
        Rollout rollout = ask(
                new Reference(owner, reference.name(), tag),
                tracker -> tracker.rollouts().retry(owner, reference.name(), tag));
        output().note("failed subscribers try again, and unhealthy servers that --run started are restarted");
        resume("retrying", rollout, goal);
    }

    private void promote(Reference reference, Goal goal) throws IOException, AgentException, InterruptedException {
        Reference.Tag tag = TagMoves.tagOf(reference);
        PeerName owner = Objects.requireNonNullElse(reference.owner(), member().requireName());
        Reference owned = new Reference(owner, reference.name(), tag);
        Rollout rollout = ask(owned, tracker -> tracker.rollouts().rollout(owner, reference.name(), tag));
        if (rollout.paused() || rollout.soakRemainingSeconds() != null || rollout.noEligibleCanary())
            resume("promoted", ask(owned, tracker -> tracker.rollouts().promote(owner, reference.name(), tag)), goal);
        else if (rollout.rolling() || rollout.released()) resume("no promotion is needed for", rollout, goal);
        else throw new RolloutFailures(output()).notPaused(rollout);
    }

    private void resume(String verb, Rollout rollout, Goal goal)
            throws IOException, AgentException, InterruptedException {
        agent().start(); // serves the version, if this machine has it
        output().done(verb + " " + RolloutId.of(rollout).text().onStdout(output()));
        if (!goal.waits())
            output().note(Advice.of("follow it: ").and(RolloutFailures.watchCommand(rollout.reference())));
        await(rollout, goal);
    }

    private void await(Rollout rollout, Goal goal) throws IOException, AgentException, InterruptedException {
        printResult(rollout, options.await(invocation(), RolloutId.of(rollout), goal, /* isRepeat= */ false));
    }

    private void printResult(Rollout rollout, Map<String, Object> details) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("reference", rollout.owner() + "/" + rollout.name() + ":v" + rollout.version());
        fields.put("tag", rollout.tag());
        fields.put("version", rollout.version());
        fields.putAll(details);
        output().result(fields);
    }

    private <T> T ask(Reference reference, Member.Call<T> call) throws IOException, AgentException {
        try {
            return member().read(call);
        } catch (TrackerProblemException e) {
            throw new ArtifactFinder(invocation().tracker().artifacts()).explain(e, reference);
        }
    }
}
