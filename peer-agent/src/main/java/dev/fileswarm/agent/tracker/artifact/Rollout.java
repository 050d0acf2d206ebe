package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.RolloutStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * The last move of a tag and how far its subscribers are, as the tracker reports it. Nothing in it is signed.
 *
 * @param counter the move's counter, which identifies the rollout
 * @param previous the last good version, as the move signs it; null for none
 * @param noEligibleCanary whether it waits because no hook would judge the version on any possible canary
 * @param attempt the number of retries
 * @param completeCopies online peers that hold the whole version
 * @param recovering whether holders of the version may still be reconnecting after the tracker's start or outage
 * @param lost subscribers that left the rollout while they were switching, or after switching as a canary
 * @param pending subscribers that were online at the start and are not live
 * @param soakRemainingSeconds null outside the canary phase of a soak
 * @param soaking whether that time is running
 * @param soakUnchecked whether the canaries are live, and none of them reports health
 */
@NullMarked
public record Rollout(
        @JsonSerialize(using = ToStringSerializer.class) PeerName owner,
        ArtifactName name,
        String tag,
        long counter,
        long version,
        @Nullable Long previous,
        @Nullable String signer,
        boolean rollback,
        @Nullable String canary,
        @Nullable String canaryGroup,
        boolean pause,
        @Nullable String batch,
        boolean together,
        Phase phase,
        boolean noEligibleCanary,
        int attempt,
        Instant startedAt,
        long size,
        int completeCopies,
        boolean recovering,
        int subscribers,
        Counts counts,
        int lost,
        List<String> lostPeers,
        int pending,
        RolloutStatus status,
        @Nullable Long soakSeconds,
        @Nullable Long soakRemainingSeconds,
        boolean soaking,
        boolean soakUnchecked) {
    /** The number of subscribers in each state. */
    public record Counts(int offline, int waiting, int downloading, int staged, int live, int failed, int unhealthy) {}

    public Rollout {
        Required.field("owner", owner);
        Required.field("name", name);
        Required.field("tag", tag);
        tag = new Reference.Tag(tag).name();
        Required.field("phase", phase);
        Required.field("counts", counts);
        Required.field("status", status);
        lostPeers = lostPeers == null ? List.of() : List.copyOf(lostPeers);
    }

    public boolean halted() {
        return phase == Phase.HALTED;
    }

    public boolean paused() {
        return phase == Phase.PAUSED;
    }

    public boolean rolling() {
        return phase == Phase.ROLLING;
    }

    /** The canaries as {@code --canary} names them; null for none. */
    public @Nullable String canaries() {
        return canaryGroup == null ? canary : "@" + canaryGroup;
    }

    /** One word for people: the phase until the release, and then the status. */
    public String state() {
        return (released() ? status : phase).toString();
    }

    public boolean released() {
        return phase == Phase.RELEASED;
    }

    /** Whether readers stay with the last good version. A rollout without subscribers would keep them there for ever. */
    public boolean holdsReadersBack() {
        return !rollback && !released() && (halted() || subscribers > 0);
    }

    public boolean complete() {
        return status == RolloutStatus.COMPLETE;
    }

    public boolean failed() {
        return status == RolloutStatus.FAILED;
    }

    /** Whether the move is good so far, as {@link TagHistory} defines that. */
    public boolean good() {
        return released() && (subscribers == 0 || counts.live() > counts.failed());
    }

    /** The tag, with its artifact and owner. */
    public Reference reference() {
        return new Reference(owner, name, new Reference.Tag(tag));
    }
}
