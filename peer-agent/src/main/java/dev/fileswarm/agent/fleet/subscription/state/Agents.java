package dev.fileswarm.agent.fleet.subscription.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a folder records about the agents that use it. Several may, at once or one after another, and each has its own hook.
 *
 * @param verdicts newest first
 */
public record Agents(List<Verdict> verdicts, @Nullable LastSwitch lastSwitch) {

    static final Agents NONE = new Agents(List.of(), null);

    /** Each replaced pod leaves one. An agent whose verdict is dropped runs its hook again. */
    private static final int MAX_VERDICTS = 64;

    /**
     * The version at which an agent's last switch has ended.
     *
     * @param isConfirmed whether its hooks have succeeded for that version, and none has failed or begun since
     */
    public record Verdict(String agent, long version, boolean isConfirmed) {}

    /**
     * The agent that has begun the last switch, and the counter of the move that it was following.
     *
     * @param canary true if the machine has switched as a canary of that move; otherwise null
     */
    public record LastSwitch(
            String agent,
            long counter,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean canary) {}

    public Agents {
        verdicts = List.copyOf(verdicts);
    }

    Optional<Verdict> verdictOf(Setup setup) {
        return verdicts.stream()
                .filter(verdict -> verdict.agent().equals(setup.agent()))
                .findFirst();
    }

    /** Without a hook of its own, an agent confirms every version for which no attached hook has failed. */
    boolean isConfirmed(Setup setup, long version) {
        return verdictOf(setup)
                .filter(verdict -> verdict.version() == version)
                .map(Verdict::isConfirmed)
                .orElse(!setup.hasOwnHook());
    }

    /** Whether another agent has acted on a move that this one has yet to hear of. */
    boolean isAheadOf(Setup setup, Goal goal) {
        return lastSwitch != null && !lastSwitch.agent().equals(setup.agent()) && lastSwitch.counter() > goal.counter();
    }

    boolean hasSwitchedFor(Goal goal) {
        return lastSwitch != null && lastSwitch.counter() == goal.counter();
    }

    /** A halted rollout no longer tells a machine that it was a canary. */
    boolean wasCanaryOf(long counter) {
        return lastSwitch != null && lastSwitch.counter() == counter && lastSwitch.canary() != null;
    }

    Agents asCanaryOf(Setup setup, long counter) {
        return new Agents(verdicts, new LastSwitch(setup.agent(), counter, /* canary= */ true));
    }

    /** A success without a hook of the agent's own is not recorded, so that a hook which is added later runs. */
    Agents withVerdict(Setup setup, @Nullable Long version, boolean isConfirmed) {
        Agents others = without(setup);
        if (version == null || (isConfirmed && !setup.hasOwnHook())) return others;
        return new Agents(
                Stream.concat(Stream.of(new Verdict(setup.agent(), version, isConfirmed)), others.verdicts.stream())
                        .limit(MAX_VERDICTS)
                        .toList(),
                lastSwitch);
    }

    Agents without(Setup setup) {
        return new Agents(
                verdicts.stream()
                        .filter(verdict -> !verdict.agent().equals(setup.agent()))
                        .toList(),
                lastSwitch);
    }

    /** A hook may unload the former version and then be interrupted, so the verdict is withdrawn before it runs. */
    Agents switching(Setup setup, FolderRecord.Switch change) {
        Agents next = verdictOf(setup)
                .map(verdict -> withVerdict(setup, verdict.version(), /* isConfirmed= */ false))
                .orElse(this);
        long counter = Math.abs(change.counter());
        return wasCanaryOf(counter)
                ? next.asCanaryOf(setup, counter)
                : new Agents(next.verdicts, new LastSwitch(setup.agent(), counter, null));
    }

    /** An agent that starts has no outdated goal, and its predecessor may have followed another tag. */
    Agents restarting(Setup setup) {
        return lastSwitch == null || lastSwitch.agent().equals(setup.agent()) ? this : new Agents(verdicts, null);
    }
}
