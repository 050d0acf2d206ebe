package dev.fileswarm.agent.sync.table;

import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.chain.PathEntry;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The entry that the disk last agreed with.
 *
 * @param identity that of the file which had it. A move is recognised by it
 * @param isDoubted whether the folder or the table may have been restored since, so that a difference need not be the user's edit
 * @param unsent set if this machine has published the entry
 */
@NullMarked
public record Base(
        Revision revision,
        FileIdentity identity,
        boolean isDoubted,
        @Nullable Unsent unsent) {
    public static final Base NONE = of(Revision.NONE);

    /**
     * Marks an entry that only this machine may have.
     *
     * @param fallback the last entry before it that other machines could get
     */
    public record Unsent(@Nullable PathEntry fallback) {}

    /** A base that no file is known to have. */
    public static Base of(Revision revision) {
        return new Base(revision, Local.NO_IDENTITY, /* isDoubted= */ false, null);
    }

    public @Nullable PathEntry entry() {
        return revision.entry();
    }

    public boolean exists() {
        return revision.exists();
    }

    public Base doubted() {
        return new Base(revision, identity, /* isDoubted= */ true, null);
    }

    /** The same at the path to which a version has moved it. */
    public Base movedIn(long version) {
        return new Base(new Revision(entry(), version, version, revision.author()), identity, isDoubted, unsent);
    }
}
