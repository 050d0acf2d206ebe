package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.RolloutStatus;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.Strategy;
import dev.fileswarm.tracker.artifact.VersionView;
import dev.fileswarm.tracker.peer.Sight;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A rollout's phase and totals. */
@Schema(name = "Rollout", description = "The last move of a tag, and how far its subscribers have followed it.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RolloutView(
        @Schema(requiredMode = REQUIRED, example = "ann") String owner,
        @Schema(requiredMode = REQUIRED, example = "model") String name,
        @Schema(requiredMode = REQUIRED, example = "latest") String tag,

        @Schema(requiredMode = REQUIRED, description = "The counter of the tag move, which identifies the rollout.")
        long counter,

        @Schema(requiredMode = REQUIRED, description = "The version's number.")
        long version,

        @Schema(requiredMode = REQUIRED, description = "The owner or writer that signed the move.")
        String signer,

        @Schema(requiredMode = REQUIRED, description = "Whether the move is marked as a rollback.")
        boolean rollback,

        @Schema(description = "The last good version, from the signed move. A halted tag resolves to it.") @Nullable
        Long previous,

        @Schema(description = "How many subscribers switch first: N or P%.", example = "10%") @Nullable
        String canary,

        @Schema(description = "The group whose subscribers switch first. It overrides `canary`.") @Nullable
        String canaryGroup,

        @Schema(description = "How long the canaries must be live and healthy.") @Nullable
        Long soakSeconds,

        @Schema(description = "An estimate of what is left of the soak. Only in the phase `canary`.") @Nullable
        Long soakRemainingSeconds,

        @Schema(description = "True while the soak's time is running.") @Nullable
        Boolean soaking,

        @Schema(description = "True if the canaries of a soak are live, and none of them reports its health.") @Nullable
        Boolean soakUnchecked,

        @Schema(requiredMode = REQUIRED, description = "Whether the rollout waits for a promotion after the canaries.")
        boolean pause,

        @Schema(description = "How many subscribers may be switching at once: N or P%.") @Nullable
        String batch,

        @Schema(description = "`batch` as a number. A percentage refers to the online subscribers.") @Nullable
        Integer batchSize,

        @Schema(
                requiredMode = REQUIRED,
                description = "Whether all online subscribers stage the version before any of them switches.")
        boolean together,

        @Schema(requiredMode = REQUIRED) Phase phase,

        @Schema(description = "The phase that a retry of a halted rollout returns to.") @Nullable
        Phase haltedIn,

        @Schema(
                description =
                        "True while the rollout waits because no possible canary has a hook. Promoting the rollout then skips the canaries.")
        @Nullable
        Boolean noEligibleCanary,

        @Schema(requiredMode = REQUIRED, description = "The number of retries.")
        int attempt,

        @Schema(requiredMode = REQUIRED) Instant startedAt,

        @Schema(requiredMode = REQUIRED, description = "The sum of the version's file sizes in bytes.")
        long size,

        @Schema(requiredMode = REQUIRED, description = "Online peers that hold all of the version.")
        int completeCopies,

        @Schema(description = "True if `completeCopies` is 0, but holders may be reconnecting after an outage.")
        @Nullable
        Boolean recovering,

        @Schema(requiredMode = REQUIRED) int subscribers,
        @Schema(requiredMode = REQUIRED) Counts counts,

        @Schema(
                requiredMode = REQUIRED,
                description =
                        "Subscribers whose turn has come, as canaries or in a batch, and that are not yet live or failed.")
        int switching,

        @Schema(
                requiredMode = REQUIRED,
                description = "Switching subscribers that are offline. Each keeps its place until a retry.")
        int stuck,

        @Schema(
                requiredMode = REQUIRED,
                description =
                        "Subscribers that left the rollout while they had a place in the batch, or after switching as a canary.")
        int lost,

        @Schema(description = "The names of the lost subscribers, in lower case. The list may be incomplete.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> lostPeers,

        @Schema(
                requiredMode = REQUIRED,
                description =
                        "Subscribers that were online at the start and are not live, unless they went offline while healthy.")
        int pending,

        @Schema(
                requiredMode = REQUIRED,
                description =
                        "`failed` if the rollout has halted, a subscriber has failed, or an online one is unhealthy on the version."
                                + " Otherwise `complete` if it is released, a subscriber is live and `pending` is 0.")
        RolloutStatus status) {

    @Schema(
            name = "SubscriberCounts",
            description =
                    "The number of subscribers in each state. A `live` one whose server is starting counts as `staged`.")
    record Counts(
            @Schema(requiredMode = REQUIRED) int offline,
            @Schema(requiredMode = REQUIRED) int waiting,
            @Schema(requiredMode = REQUIRED) int downloading,
            @Schema(requiredMode = REQUIRED) int staged,
            @Schema(requiredMode = REQUIRED) int live,
            @Schema(requiredMode = REQUIRED) int failed,

            @Schema(description = "Online subscribers in the state `live` that are unhealthy. `live` leaves them out.")
            int unhealthy) {

        static Counts of(List<SubscriberView> all) {
            ToIntFunction<State> count = state ->
                    (int) all.stream().filter(one -> one.state() == state).count();
            ToIntFunction<Health.Status> switched = status -> (int)
                    all.stream().filter(one -> one.hasSwitchedAndIs(status)).count();
            return new Counts(
                    count.applyAsInt(State.OFFLINE),
                    count.applyAsInt(State.WAITING),
                    count.applyAsInt(State.DOWNLOADING),
                    count.applyAsInt(State.STAGED) + switched.applyAsInt(Health.Status.STARTING),
                    (int) all.stream().filter(SubscriberView::countsAsLive).count(),
                    count.applyAsInt(State.FAILED),
                    switched.applyAsInt(Health.Status.UNHEALTHY));
        }
    }

    private static RolloutStatus statusOf(Phase phase, Counts counts, int pending) {
        if (phase == Phase.HALTED || counts.failed() > 0) return RolloutStatus.FAILED;
        boolean isComplete = phase == Phase.RELEASED && counts.live() > 0 && pending == 0;
        return isComplete ? RolloutStatus.COMPLETE : RolloutStatus.RUNNING;
    }

    static RolloutView of(Rollout rollout, VersionView version, Sight sight, boolean recovering) {
        List<SubscriberView> subscribers = rollout.subscriberViews(sight, _ -> false);
        RolloutDocument document = rollout.document();
        Strategy strategy = rollout.tag().strategy();
        Counts counts = Counts.of(subscribers);
        int pending = (int) subscribers.stream()
                .filter(one -> one.isPendingFor(version.number()))
                .count();
        int online = (int) subscribers.stream().filter(SubscriberView::online).count();
        List<SubscriberView> switching =
                subscribers.stream().filter(SubscriberView::switching).toList();
        Batch batch = document.batch();
        List<String> lost = document.state().losses().names();
        return new RolloutView(
                version.owner(),
                version.name(),
                rollout.tag().id().name(),
                document.counter(),
                version.number(),
                rollout.tag().move().attributes().getOrDefault("writer", version.owner()),
                strategy.rollback(),
                strategy.previous(),
                strategy.canary(),
                strategy.canaryGroup(),
                strategy.soakSeconds(),
                rollout.soakRemainingSeconds(),
                document.state().isSoaking() ? Boolean.TRUE : null,
                rollout.isSoakUnchecked() ? Boolean.TRUE : null,
                strategy.pause(),
                strategy.batch(),
                batch == null ? null : strategy.batchAmong(online),
                strategy.together(),
                document.phase(),
                document.haltedIn(),
                rollout.hasNoEligibleCanary() ? Boolean.TRUE : null,
                document.attempt(),
                document.startedAt(),
                version.size(),
                version.completeCopies(),
                recovering ? Boolean.TRUE : null,
                subscribers.size(),
                counts,
                switching.size(),
                (int) switching.stream().filter(one -> !one.online()).count(),
                Math.max(lost.size(), batch == null ? 0 : batch.lost()),
                sight.hidesAnybody() ? List.of() : lost,
                pending,
                rollout.isUnhealthyFor(sight) ? RolloutStatus.FAILED : statusOf(document.phase(), counts, pending));
    }
}
