package dev.fileswarm.agent.service.download;

import dev.fileswarm.agent.peer.transfer.TransportChoice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where a fetch takes its data from, and when it stops early.
 *
 * @param from the only peer to ask; null for all
 * @param idleTimeoutSeconds how long to wait without a source before failing; null for no limit
 * @param reuse absolute paths of files and folders that may have parts of the content
 * @param pauseAtPercent the share after which the download pauses; null for no pause
 */
@NullMarked
public record FetchOptions(
        @Nullable String from,
        @Nullable Long idleTimeoutSeconds,
        TransportChoice transport,
        List<String> reuse,
        @Nullable Integer pauseAtPercent) {
    public static final FetchOptions DEFAULT = of(null, null, null);

    /** How long a lookup waits without a source, unless its user has given a time. */
    public static final long LOOKUP_TIMEOUT_SECONDS = 10;

    public FetchOptions {
        reuse = List.copyOf(reuse);
    }

    public static FetchOptions of(
            @Nullable String from, @Nullable Long idleTimeoutSeconds, @Nullable TransportChoice transport) {
        return new FetchOptions(
                from, idleTimeoutSeconds, Objects.requireNonNullElse(transport, TransportChoice.AUTO), List.of(), null);
    }

    /** The defaults, with an idle timeout. */
    public static FetchOptions givingUpAfter(long seconds) {
        return of(null, seconds, null);
    }

    /** Returns these options with an idle timeout, for a lookup such as a listing or a comparison. */
    public FetchOptions forLookup() {
        long seconds = Objects.requireNonNullElse(idleTimeoutSeconds, LOOKUP_TIMEOUT_SECONDS);
        return new FetchOptions(from, seconds, transport, reuse, pauseAtPercent);
    }

    public FetchOptions withReuse(List<String> paths) {
        return new FetchOptions(from, idleTimeoutSeconds, transport, paths, pauseAtPercent);
    }

    FetchOptions withPauseAt(@Nullable Integer percent) {
        return new FetchOptions(from, idleTimeoutSeconds, transport, reuse, percent);
    }

    public List<Path> reusePaths() {
        return reuse.stream().map(Path::of).toList();
    }

    public Optional<Duration> idleTimeout() {
        return Optional.ofNullable(idleTimeoutSeconds).map(Duration::ofSeconds);
    }
}
