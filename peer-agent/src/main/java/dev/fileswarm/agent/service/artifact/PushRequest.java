package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.content.tree.scan.LinkPolicy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A folder or a file to publish as the next version of an artifact.
 *
 * @param path absolute
 * @param name {@code [OWNER/]NAME[:TAG]}, as {@link PushTarget} parses it
 * @param exclude gitignore-style patterns of the paths to leave out
 * @param snapshot whether to serve a copy in the home instead of the path itself
 * @param rehash whether to read files even though they look unchanged
 * @param attributes signed with the version; an existing version is reused only if it has them all
 * @param move whether the folder itself becomes the snapshot, which saves a copy
 * @param allowEmpty whether a source without data may replace a version that has some
 * @param strict whether one of the {@link PushWarnings} fails the push
 * @param reuse the absolute path of the files of the tag's former version, as the base of the patch; null to use a served copy
 */
@NullMarked
public record PushRequest(
        String path,
        String name,
        String message,
        List<String> exclude,
        LinkPolicy links,
        boolean snapshot,
        boolean rehash,
        Map<String, String> attributes,
        boolean move,
        Strategy strategy,
        boolean allowEmpty,
        boolean strict,
        @Nullable String reuse,
        PushConsent consent) {
    public PushRequest {
        if (path == null || name == null || message == null || links == null) {
            throw new IllegalArgumentException("a path, a name, a message and a link policy are needed");
        }
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
        attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
        if (move && !snapshot) throw new IllegalArgumentException("only a snapshot can be moved");
        strategy = strategy == null ? Strategy.NONE : strategy;
        consent = consent == null ? PushConsent.OF_SCRIPT : consent;
    }

    public PushRequest with(PushConsent newConsent) {
        return with(exclude, newConsent);
    }

    public PushRequest with(List<String> newExclude, PushConsent newConsent) {
        return new PushRequest(
                path,
                name,
                message,
                newExclude,
                links,
                snapshot,
                rehash,
                attributes,
                move,
                strategy,
                allowEmpty,
                strict,
                reuse,
                newConsent);
    }

    public PushOptions options() {
        return new PushOptions(exclude, links, snapshot);
    }

    /** A push whose subscribers switch as soon as they have the version. */
    public PushRequest(
            String path,
            String name,
            String message,
            List<String> exclude,
            LinkPolicy links,
            boolean snapshot,
            boolean rehash,
            Map<String, String> attributes,
            boolean move) {
        this(
                path,
                name,
                message,
                exclude,
                links,
                snapshot,
                rehash,
                attributes,
                move,
                Strategy.NONE,
                /* allowEmpty= */ false,
                /* strict= */ false,
                null,
                PushConsent.OF_SCRIPT);
    }

    /** A push without attributes that leaves the path where it is. */
    public PushRequest(
            String path,
            String name,
            String message,
            List<String> exclude,
            LinkPolicy links,
            boolean snapshot,
            boolean rehash) {
        this(path, name, message, exclude, links, snapshot, rehash, Map.of(), /* move= */ false);
    }
}
