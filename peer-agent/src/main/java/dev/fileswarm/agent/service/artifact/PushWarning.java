package dev.fileswarm.agent.service.artifact;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Something that the user of a push should know before it publishes. */
@NullMarked
public record PushWarning(Kind kind, String text) {
    /** Decides who is stopped by it. */
    public enum Kind {
        /** The push drops another writer's changes, or publishes what was kept back. A person is asked, and a watch holds. */
        CONCERN,
        /** The readers of this push do not protect its files. */
        PUBLIC_ALREADY,
        SECRET,
        /** A file or a folder is still being written. */
        UNFINISHED,
        MISSING_SHARDS,
        COLLISION,
        /** Most of the tag's version is gone. */
        SHRINKAGE,
        /** There is no data, and the tag has none to lose. */
        EMPTY;

        public PushWarning of(String text) {
            return new PushWarning(this, text);
        }

        boolean failsStrictPush() {
            return this != CONCERN && this != PUBLIC_ALREADY;
        }
    }

    public static List<String> texts(List<PushWarning> warnings, Kind... kinds) {
        return warnings.stream()
                .filter(warning -> List.of(kinds).contains(warning.kind))
                .map(PushWarning::text)
                .toList();
    }
}
