package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.NameCollision;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushWarning.Kind;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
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

    /** The checks that need no record of the folder. Fails if the push would empty the tag's version. */
    public static List<PushWarning> of(
            PushRequest request, ScanSummary scan, boolean isPrivate, @Nullable SignedVersion current)
            throws AgentException {
        List<PushWarning> warnings = ofFiles(scan, isPrivate);
        if (request.has(Flag.VOUCHED_FOR) && !request.has(Flag.STRICT))
            warnings.removeIf(warning -> warning.kind() != Kind.MISSING_SHARDS);
        ShrinkGuard.check(request, scan, current).ifPresent(warnings::add);
        return warnings;
    }

    /** Reports each warning, and then fails if the request is strict and one was about the files. */
    public static void report(PushRequest request, List<PushWarning> warnings, Consumer<String> listener)
            throws AgentException {
        warnings.forEach(warning -> listener.accept(warning.text()));
        long count = warnings.stream()
                .filter(warning -> warning.kind().failsStrictPush())
                .count();
        if (count == 0 || !request.has(Flag.STRICT)) return;
        throw ErrorCode.UNSAFE_PUSH.exception(
                "nothing was pushed, because " + request.path() + " has " + Count.of(count, "warning"),
                "fix the files, or push without --strict if they are as intended");
    }

    private static List<PushWarning> ofFiles(ScanSummary scan, boolean isPrivate) {
        List<PushWarning> warnings = new ArrayList<>();
        String remedy = scan.isSingleFile()
                ? "check who may read the artifact"
                : "leave them out with --exclude or .fileswarmignore";
        for (String secrets : ofSecrets(isPrivate ? "reader" : "member", scan.likelySecrets(), scan.restricted()))
            warnings.add(Kind.SECRET.of(secrets + remedy));
        ofIncomplete(scan.incomplete()).map(Kind.UNFINISHED::of).ifPresent(warnings::add);
        if (scan.missingShards().count() > 0)
            warnings.add(Kind.MISSING_SHARDS.of(
                    "these shards are missing: " + scan.missingShards().names()
                            + "; check that their writer has finished, and that no pattern leaves them out"));
        if (scan.lateChanges().count() > 0)
            warnings.add(
                    Kind.UNFINISHED.of("these paths were added or changed during the push, too late for this version: "
                            + scan.lateChanges().names()
                            + "; push again when the program that writes them has finished"));
        scan.collisions().stream()
                .limit(MAX_COLLISIONS)
                .forEach(names -> warnings.add(Kind.COLLISION.of(describe(names))));
        return warnings;
    }

    public static Optional<String> ofIncomplete(PathSample files) {
        if (files.count() == 0) return Optional.empty();
        return Optional.of("these files look incomplete: " + files.names()
                + "; check that the program that writes or downloads them has finished");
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

    private static String describe(NameCollision collision) {
        return TreePaths.quote(collision.first()) + " and " + TreePaths.quote(collision.second()) + " differ only by "
                + (collision.kind() == NameCollision.Kind.CASE ? "case" : "Unicode normalization")
                + "; receivers whose file system treats them as one name (such as macOS) will refuse this version";
    }
}
