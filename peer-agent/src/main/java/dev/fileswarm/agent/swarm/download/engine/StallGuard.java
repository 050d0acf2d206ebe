package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.peer.selection.Selection;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** Notices a download that could request blocks and does not. That is a bug, and must not pass for a wait. Pure and not thread-safe. */
@NullMarked
final class StallGuard {
    static final Duration LIMIT = Duration.ofSeconds(30);

    private final Selection selection;
    private OptionalLong sinceNanos = OptionalLong.empty();

    StallGuard(Selection selection) {
        this.selection = selection;
    }

    /** Call this after each round of requests. */
    Optional<DownloadEnd> check(long nowNanos) {
        Optional<PeerName> source = selection.unusedSource(nowNanos);
        sinceNanos = source.isEmpty() ? OptionalLong.empty() : OptionalLong.of(sinceNanos.orElse(nowNanos));
        return source.filter(_ -> nowNanos - sinceNanos.getAsLong() >= LIMIT.toNanos())
                .map(name -> new DownloadEnd.Failed(
                        FailureReason.INTERNAL,
                        "the download has requested nothing for " + LIMIT.toSeconds() + " s, although " + name
                                + " is ready to send missing data",
                        Advice.toRepeat(
                                "this is a bug in Fileswarm; repeat the command, and report it with the agent's log")));
    }
}
