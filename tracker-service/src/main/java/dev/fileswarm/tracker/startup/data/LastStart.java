package dev.fileswarm.tracker.startup.data;

import dev.fileswarm.protocol.TrackerFile;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a data folder remembers of its tracker's last start. All is empty until a start has been recorded there.
 *
 * @param tlsKey the fingerprint that agents have pinned
 * @param operatorTokenId the token's hash, by which it can be revoked after its file is gone
 */
@NullMarked
public record LastStart(Optional<String> cluster, Optional<String> tlsKey, Optional<String> operatorTokenId) {

    private static final Logger LOG = LoggerFactory.getLogger(LastStart.class);

    public static LastStart in(DataFolder data) {
        return parse(Objects.requireNonNullElse(data.readSecret(TrackerFile.LAST_START), ""));
    }

    public static LastStart parse(String text) {
        return new LastStart(value(text, "cluster="), value(text, "tls-key="), value(text, "operator-token-id="));
    }

    private static Optional<String> value(String text, String prefix) {
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst();
    }

    public void writeTo(DataFolder data) {
        data.writeSecret(
                TrackerFile.LAST_START,
                line("cluster=", cluster) + line("tls-key=", tlsKey) + line("operator-token-id=", operatorTokenId));
    }

    private static String line(String prefix, Optional<String> value) {
        return value.map(text -> prefix + text + "\n").orElse("");
    }

    /** Tells the operator what has changed since an earlier start. */
    public void logChangesSince(LastStart earlier) {
        if (differ(earlier.cluster, cluster))
            LOG.warn(
                    "This tracker now serves cluster {}. The machines of its former cluster {} will refuse it.",
                    cluster.orElseThrow(),
                    earlier.cluster.orElseThrow());
        if (differ(earlier.tlsKey, tlsKey))
            LOG.warn(
                    "The TLS key has changed from {} to {}, so machines that pinned the former key cannot connect."
                            + " Bring that key back, or run \"fileswarm join\" with a new link on each machine.",
                    earlier.tlsKey.orElseThrow(),
                    tlsKey.orElseThrow());
        if (differ(earlier.operatorTokenId, operatorTokenId))
            LOG.info("The operator token has changed. The former one is revoked.");
    }

    private static boolean differ(Optional<String> earlier, Optional<String> later) {
        return earlier.isPresent() && later.isPresent() && !earlier.equals(later);
    }
}
