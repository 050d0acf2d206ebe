package dev.fileswarm.agent.service.review;

import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.Arrays;
import java.util.Locale;

/**
 * Something that a command would lose or expose.
 *
 * @param text says what; a request whose allowances have this very text goes on, which is how a person's yes reaches the review
 * @param remedy how to avoid the harm; may be empty
 * @param option what a script adds to go on anyway, quoted for a shell
 */
public record Finding(Kind kind, String text, String remedy, String option) {
    /** Each name, in lower case, is a word of {@code --allow}. */
    public enum Kind {
        /** A file looks like a credential. */
        SECRET(ErrorCode.UNSAFE_PUSH),
        /** The mode of a file or folder keeps other accounts out. */
        RESTRICTED(ErrorCode.UNSAFE_PUSH),
        /** Files of a private artifact or repository would get other readers. */
        PRIVATE(ErrorCode.PRIVATE_FILES),
        /** Every machine could read a sync's edits, or files that are meant for chosen readers. */
        PUBLIC(ErrorCode.UNSAFE_PUSH),
        /** Each edit in a sync would go live on subscribers. */
        SUBSCRIBERS(ErrorCode.UNSAFE_PUSH),
        /** An earlier push has left the files out. */
        EXCLUDED(ErrorCode.UNSAFE_PUSH),
        /** A {@code .gitignore} lists the files, and the user has not said whether that counts. */
        GITIGNORED(ErrorCode.NOT_CONFIRMED),
        /** A file is cut short or still being written, or a shard is missing. */
        INCOMPLETE(ErrorCode.UNSAFE_PUSH),
        /** Some file systems take two names for one. */
        COLLISION(ErrorCode.UNSAFE_PUSH),
        /** Receivers would delete much. */
        DELETION(ErrorCode.UNSAFE_PUSH),
        /** There is no data. */
        EMPTY(ErrorCode.EMPTY_PUSH),
        /** The push drops another writer's changes. */
        STALE(ErrorCode.NOT_CURRENT),
        /** The files are those of a version that a rollback has taken back. */
        ROLLBACK(ErrorCode.UNSAFE_PUSH),
        /** The folder has a copy of its own artifact inside. */
        NESTED(ErrorCode.UNSAFE_PUSH),
        /** The files would get a name that the user hardly means. */
        NAME(ErrorCode.UNSAFE_PUSH);

        private final ErrorCode code;

        Kind(ErrorCode code) {
            this.code = code;
        }

        public static boolean isWord(String word) {
            return Arrays.stream(values()).anyMatch(kind -> kind.word().equals(word));
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        ErrorCode code() {
            return code;
        }
    }
}
