package dev.fileswarm.agent.service.subscription;

import dev.fileswarm.agent.content.store.Umask;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Which versions a subscription accepts, and how it stores them.
 *
 * @param keep how many versions stay on disk, the current one included; in an archive, those beyond the tagged ones and the rollback targets
 * @param maxBytes the size of the largest version that is accepted; null for no limit
 * @param outsideLinks whether links that leave the tree are allowed
 * @param noHardLinks whether each version has its own copy of every file
 * @param umask that of the command that first subscribed; null for the agent's own
 */
@NullMarked
public record StorageOptions(
        int keep,
        @Nullable Long maxBytes,
        boolean outsideLinks,
        boolean noHardLinks,
        @Nullable Umask umask) {
    public static final StorageOptions DEFAULT = keeping(Subscription.DEFAULT_KEEP);

    public StorageOptions {
        if (keep < 1) throw new IllegalArgumentException("at least 1 version must be kept");
    }

    public StorageOptions(int keep, @Nullable Long maxBytes, boolean outsideLinks, boolean noHardLinks) {
        this(keep, maxBytes, outsideLinks, noHardLinks, null);
    }

    /** Null if this process has the right umask anyway. The system then sets the permissions, and follows default ACLs. */
    public @Nullable Umask umaskToApply() {
        return umask == null || Umask.ofProcess().equals(Optional.of(umask)) ? null : umask;
    }

    public static StorageOptions keeping(int versions) {
        return new StorageOptions(versions, null, /* outsideLinks= */ false, /* noHardLinks= */ false);
    }
}
