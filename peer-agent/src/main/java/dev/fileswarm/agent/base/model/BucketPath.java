package dev.fileswarm.agent.base.model;

import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An object or a prefix in an S3 bucket.
 *
 * @param key empty for the whole bucket
 */
@NullMarked
public record BucketPath(String bucket, String key) {
    private static final String SCHEME = "s3://";

    /** Also true for a mistyped address, which must not be taken for a folder. */
    public static boolean isMeant(String text) {
        return text.toLowerCase(Locale.ROOT).startsWith("s3:");
    }

    /** Parses {@code s3://BUCKET[/PREFIX]}. The exception does not repeat the text, which may contain a credential. */
    public static BucketPath parse(String text) {
        Matcher parts = Pattern.compile(SCHEME + "([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/(\\P{Cc}*?))?/*")
                .matcher(text);
        if (!parts.matches())
            throw new IllegalArgumentException(
                    "the address must be s3://BUCKET/PREFIX, and a bucket's name has 3 to 63 lower-case letters, digits, dots and hyphens");
        String key = Objects.requireNonNullElse(parts.group(2), "");
        if (!key.isEmpty() && Stream.of(key.split("/", -1)).anyMatch(Set.of("", ".", "..")::contains))
            throw new IllegalArgumentException("a prefix cannot have \"//\", \".\" or \"..\"");
        return new BucketPath(parts.group(1), key);
    }

    public BucketPath resolve(String relative) {
        return new BucketPath(bucket, keyPrefix() + relative);
    }

    /** What the keys below this path start with. The slash keeps {@code model} from matching {@code model-hf/}. */
    public String keyPrefix() {
        return key.isEmpty() ? "" : key + "/";
    }

    public BucketPath parent() {
        return new BucketPath(bucket, key.substring(0, Math.max(0, key.lastIndexOf('/'))));
    }

    /** The last part of the key. */
    public String name() {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    @Override
    public String toString() {
        return SCHEME + bucket + (key.isEmpty() ? "" : "/" + key);
    }
}
