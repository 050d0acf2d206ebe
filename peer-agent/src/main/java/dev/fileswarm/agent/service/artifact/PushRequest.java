package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.service.review.Review;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A folder or a file to publish as the next version of an artifact.
 *
 * @param path absolute
 * @param attributes signed with the version; an existing version is reused only if it has them all
 * @param reuse the absolute path of the files of the tag's former version, as the base of the patch; null to use a served copy
 * @param readers the artifact's new readers, which a refused push does not set; empty to keep them
 * @param allowed what the review lets through; see {@link Review}
 * @param watchKeep null to push once; otherwise the path is watched, and this many versions stay
 */
@NullMarked
public record PushRequest(
        String path,
        PushTarget target,
        String message,
        Map<String, String> attributes,
        PushOptions options,
        Set<Flag> flags,
        @Nullable String reuse,
        List<String> readers,
        List<String> allowed,
        @Nullable Integer watchKeep) {
    /** The choices that a folder does not remember. */
    public enum Flag {
        /** Reads files even though they look unchanged. */
        REHASH,
        /** The path itself becomes the snapshot, which saves a copy. */
        MOVE,
        /** A source without data may replace a version that has some. */
        ALLOW_EMPTY,

        /** Fails unless the folder includes the tag's version. */
        IF_CURRENT,
        /** A person can be asked, so the folder is not taken for a build that is meant to replace whatever the tag has. */
        ATTENDED,
        /** The user has not chosen the artifact's name. */
        DEFAULT_NAME,
        /** The files have their source's hashes, so they are no secrets of this machine. */
        VOUCHED_FOR,
        /** Leaves out what {@code .gitignore} files list. The folder's ignore file gets this answer. */
        GITIGNORE,
        /** The opposite answer. */
        NO_GITIGNORE
    }

    public PushRequest {
        Objects.requireNonNull(path);
        Objects.requireNonNull(target);
        Objects.requireNonNull(message);
        Objects.requireNonNull(options);
        attributes = Map.copyOf(attributes);
        flags = Set.copyOf(flags);
        readers = List.copyOf(readers);
        allowed = List.copyOf(allowed);
        if (flags.contains(Flag.MOVE) && !options.snapshot())
            throw new IllegalArgumentException("only a snapshot can be moved");
        if (watchKeep != null && (watchKeep < 1 || flags.contains(Flag.MOVE)))
            throw new IllegalArgumentException("a watch keeps its folder, and at least one version");
    }

    public static Builder of(Path path, PushTarget target) {
        return new Builder(path, target);
    }

    public boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /** Null if the request has no answer. */
    public @Nullable Boolean usesGitignore() {
        return (has(Flag.GITIGNORE) || has(Flag.NO_GITIGNORE)) ? Boolean.valueOf(has(Flag.GITIGNORE)) : null;
    }

    /** Whether the user gives up a pattern that the folder remembers. That takes the pattern itself: the word for a kind of finding drops none. */
    public boolean dropsPattern(String pattern) {
        return dropsPattern(allowed, pattern);
    }

    public static boolean dropsPattern(List<String> allowed, String pattern) {
        return allowed.stream().anyMatch(word -> bare(word).equals(bare(pattern)));
    }

    private static String bare(String pattern) {
        return pattern.replaceAll("^\\.?/|/$", "");
    }

    public Builder toBuilder() {
        Builder builder = of(Path.of(path), target)
                .message(message)
                .attributes(attributes)
                .options(options)
                .reuse(reuse)
                .readers(readers)
                .allowed(allowed)
                .watchKeep(watchKeep);
        flags.forEach(builder::flag);
        return builder;
    }

    /** Starts with a script's push in place. */
    public static final class Builder {
        private final Path path;
        private final PushTarget target;
        private final Set<Flag> flags = EnumSet.noneOf(Flag.class);
        private String message = "";
        private Map<String, String> attributes = Map.of();
        private PushOptions options = PushOptions.DEFAULT;
        private @Nullable String reuse;
        private List<String> readers = List.of();
        private List<String> allowed = List.of();
        private @Nullable Integer watchKeep;

        private Builder(Path path, PushTarget target) {
            this.path = path;
            this.target = target;
        }

        public Builder flag(Flag flag) {
            return flag(flag, /* isSet= */ true);
        }

        public Builder flag(Flag flag, boolean isSet) {
            if (isSet) flags.add(flag);
            return this;
        }

        public Builder usesGitignore(@Nullable Boolean answer) {
            return answer == null ? this : flag(answer ? Flag.GITIGNORE : Flag.NO_GITIGNORE);
        }

        public Builder message(String message) {
            this.message = message;
            return this;
        }

        public Builder attributes(Map<String, String> attributes) {
            this.attributes = attributes;
            return this;
        }

        public Builder options(PushOptions options) {
            this.options = options;
            return this;
        }

        public Builder reuse(@Nullable String reuse) {
            this.reuse = reuse;
            return this;
        }

        public Builder readers(List<String> readers) {
            this.readers = readers;
            return this;
        }

        public Builder allowed(List<String> allowed) {
            this.allowed = allowed;
            return this;
        }

        public Builder watchKeep(@Nullable Integer watchKeep) {
            this.watchKeep = watchKeep;
            return this;
        }

        public PushRequest build() {
            return new PushRequest(
                    path.toString(), target, message, attributes, options, flags, reuse, readers, allowed, watchKeep);
        }
    }
}
