package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import org.jspecify.annotations.NullMarked;

/** Turns what goes wrong with trees into errors of a call. */
@NullMarked
public final class TreeProblems {
    private TreeProblems() {}

    public static AgentException of(ScanException failure) {
        ErrorCode code = switch (failure.kind()) {
            case NOT_FOUND -> ErrorCode.FILE_NOT_FOUND;
            case UNREADABLE -> ErrorCode.FILE_UNREADABLE;
            case CHANGED -> ErrorCode.FILE_CHANGED;
            case INVALID_NAME -> ErrorCode.NAME_REFUSED;
            case OUTSIDE_LINK -> ErrorCode.OUTSIDE_LINK;
            case BROKEN_LINK, LINK_LOOP -> ErrorCode.BROKEN_LINK;
            case INVALID_IGNORE_FILE -> ErrorCode.BAD_PATTERN;
            case NOT_SHAREABLE -> ErrorCode.FILE_REFUSED;
            case OVER_LIMIT -> ErrorCode.TREE_TOO_LARGE;
        };
        return code.exception(failure.getMessage(), failure.advice());
    }

    /** Refuses the version with this reference because of its index. */
    public static AgentException of(InvalidIndexException failure, String reference) {
        return ErrorCode.INVALID_INDEX.exception(
                reference + " is refused: " + failure.getMessage(),
                "ask its owner to push it again; fetching it again cannot help");
    }

    /** Reports a malformed {@code --include} or {@code --exclude} pattern. */
    public static AgentException badPattern(IllegalArgumentException failure) {
        return ErrorCode.BAD_PATTERN.exception(
                String.valueOf(failure.getMessage()), "patterns have the syntax of .gitignore");
    }
}
