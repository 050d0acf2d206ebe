package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.NameCollision;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The safety warnings of a push, which {@code --strict} turns into a refusal. */
@NullMarked
public final class PushWarnings {
    private static final int MAX_COLLISIONS = 5;

    private PushWarnings() {}

    /**
     * Reports each warning, and then fails if there was one and the request is strict.
     *
     * @param shrinkage the finding of {@link ShrinkGuard#check}
     */
    public static void report(
            PushRequest request,
            ScanSummary scan,
            boolean isPrivate,
            @Nullable String shrinkage,
            Consumer<String> listener)
            throws AgentException {
        List<String> warnings = new ArrayList<>(ofFiles(scan, isPrivate));
        if (shrinkage != null) warnings.add(shrinkage);
        warnings.forEach(listener);
        if (warnings.isEmpty() || !request.strict()) return;
        throw ErrorCode.UNSAFE_PUSH.exception(
                "nothing was pushed, because " + request.path() + " has " + Count.of(warnings.size(), "warning"),
                "fix the files, or push without --strict if they are as intended");
    }

    public static List<String> ofFiles(ScanSummary scan, boolean isPrivate) {
        List<String> warnings = new ArrayList<>();
        for (String secrets : ofSecrets(isPrivate ? "reader" : "member", scan.likelySecrets(), scan.restricted()))
            warnings.add(secrets
                    + (scan.isSingleFile()
                            ? "check who may read the artifact"
                            : "leave them out with --exclude or .fileswarmignore"));
        ofIncomplete(scan.incomplete()).ifPresent(warnings::add);
        ofMissingShards(scan).ifPresent(warnings::add);
        if (scan.lateChanges().count() > 0) {
            warnings.add("these paths were added or changed during the push, too late for this version: "
                    + scan.lateChanges().names() + "; push again when the program that writes them has finished");
        }
        warnings.addAll(ofCollisions(scan));
        return warnings;
    }

    public static List<String> ofCollisions(ScanSummary scan) {
        return scan.collisions().stream()
                .limit(MAX_COLLISIONS)
                .map(PushWarnings::of)
                .toList();
    }

    public static Optional<String> ofIncomplete(PathSample files) {
        if (files.count() == 0) return Optional.empty();
        return Optional.of("these files look incomplete: " + files.names()
                + "; check that the program that writes or downloads them has finished");
    }

    public static Optional<String> ofMissingShards(ScanSummary scan) {
        if (scan.missingShards().count() == 0) return Optional.empty();
        return Optional.of("these shards are missing: " + scan.missingShards().names()
                + "; check that their writer has finished, and that no pattern leaves them out");
    }

    /** Returns warnings that the caller completes with its advice. */
    public static List<String> ofSecrets(String audience, PathSample credentials, PathSample restricted) {
        List<String> warnings = new ArrayList<>();
        if (credentials.count() > 0) {
            warnings.add(
                    "likely secrets, which every " + audience + " can read once shared: " + credentials.names() + "; ");
        }
        if (restricted.count() > 0) {
            warnings.add("read access is restricted here, but every " + audience
                    + " can read these once shared, and their mode is not kept: " + restricted.names()
                    + "; if they are secret, ");
        }
        return warnings;
    }

    private static String of(NameCollision collision) {
        return TreePaths.quote(collision.first()) + " and " + TreePaths.quote(collision.second()) + " differ only by "
                + (collision.kind() == NameCollision.Kind.CASE ? "case" : "Unicode normalization")
                + "; receivers whose file system treats them as one name (such as macOS) will refuse this version";
    }
}
