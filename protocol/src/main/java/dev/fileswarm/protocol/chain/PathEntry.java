package dev.fileswarm.protocol.chain;

import dev.fileswarm.protocol.content.ContentId;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What a path is in a version that is a change. */
public sealed interface PathEntry {
    PathEntry FOLDER = new Folder();

    /** A folder. */
    record Folder() implements PathEntry {}

    /**
     * A regular file.
     *
     * @param content the file's id, in the standard layout
     * @param modifiedNanos since 1970; {@link #NO_TIME} if it is unknown
     */
    record File(ContentId content, boolean isExecutable, long modifiedNanos) implements PathEntry {
        public static final long NO_TIME = 0;

        /** Stands for the start of 1970, since 0 is taken. */
        private static final long EPOCH = 1;

        /** The value for a file that has this time on a disk. */
        public static long timeOf(long diskNanos) {
            return diskNanos == NO_TIME ? EPOCH : diskNanos;
        }

        /** The time for a disk, if it is known. */
        public OptionalLong diskNanos() {
            return modifiedNanos == NO_TIME
                    ? OptionalLong.empty()
                    : OptionalLong.of(modifiedNanos == EPOCH ? 0 : modifiedNanos);
        }

        public File at(long nanos) {
            return new File(content, isExecutable, nanos);
        }
    }

    /** A symbolic link, with its target exactly as {@code readlink} returns it. */
    record Link(String target) implements PathEntry {}

    /** Compares two entries, of which null is an absent path. Times decide nothing. */
    static boolean areEqual(@Nullable PathEntry left, @Nullable PathEntry right) {
        return (left instanceof File one && right instanceof File other)
                ? one.content().equals(other.content()) && one.isExecutable() == other.isExecutable()
                : Objects.equals(left, right);
    }

    /** Returns 0 for anything but a file. */
    static long sizeOf(@Nullable PathEntry entry) {
        return entry instanceof File file ? file.content().sizeBytes() : 0;
    }
}
