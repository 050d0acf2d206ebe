package dev.fileswarm.agent.push;

import dev.fileswarm.agent.artifact.TagMoves;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.machine.Quota;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a push asks the tracker before it publishes. All questions go out at once, so they cost one round trip, and each failure is reported
 * where its answer is needed. A slow push asks again, so that it does not judge by old answers. Not thread-safe.
 */
final class PushLookups {
    private static final Duration FRESH = Duration.ofSeconds(2);

    private final Clock clock;
    private final long startNanos;
    private final Lookup<Optional<SignedVersion>> current;
    private final Lookup<List<Quota>> quotas;
    private final Lookup<List<ArtifactVersion>> rolledBack;
    private final FetchHandle<TagMoves.Permit> permit;
    private final FetchHandle<Optional<String>> salt;

    private record Lookup<T>(FetchHandle.Task<T> question, FetchHandle<T> answer) {
        Lookup(FetchHandle.Task<T> question) {
            this(question, ask(question));
        }
    }

    /** @param salt finds the artifact's salt, or none if it is public */
    PushLookups(
            PushTarget target,
            TagMoves moves,
            ShrinkGuard tags,
            PushQuotas quotas,
            FetchHandle.Task<Optional<String>> salt,
            Clock clock) {
        this.clock = clock;
        this.startNanos = clock.nanos();
        this.current = new Lookup<>(_ -> TrackerProblems.explaining(() -> Optional.ofNullable(tags.current(target))));
        this.quotas = new Lookup<>(_ -> quotas.read());
        TagMoves.EarlierMoves earlier = moves.startReading(target);
        this.rolledBack = new Lookup<>(_ -> moves.rolledBack(target, isFresh() ? earlier : null));
        this.permit = ask(_ -> moves.requireWritable(target).with(earlier));
        this.salt = ask(salt);
    }

    private static <T> FetchHandle<T> ask(FetchHandle.Task<T> question) {
        return FetchHandle.start("push lookup", _ -> {}, question);
    }

    /** The version of the tag, unverified; null if there is none. */
    @Nullable
    SignedVersion current() throws AgentException, IOException, InterruptedException {
        return fresh(current).orElse(null);
    }

    List<ArtifactVersion> rolledBack() throws AgentException, IOException, InterruptedException {
        return fresh(rolledBack);
    }

    List<Quota> quotas() throws AgentException, IOException, InterruptedException {
        return fresh(quotas);
    }

    TagMoves.Permit permit() throws AgentException, IOException, InterruptedException {
        return permit.await();
    }

    TagMoves.@Nullable Permit permitIfFresh() throws AgentException, IOException, InterruptedException {
        return isFresh() ? permit() : null;
    }

    Optional<String> salt() throws AgentException, IOException, InterruptedException {
        return salt.await();
    }

    private <T> T fresh(Lookup<T> lookup) throws AgentException, IOException, InterruptedException {
        return isFresh() ? lookup.answer().await() : lookup.question().run(_ -> {});
    }

    private boolean isFresh() {
        return clock.nanos() - startNanos < FRESH.toNanos();
    }
}
