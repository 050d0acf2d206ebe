package dev.fileswarm.agent.base.model;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The name of an artifact under its owner, in Unicode form NFC. Case matters. A name is also the default folder name at a
 * receiver and one segment of a URL, which is why some characters are excluded. The tracker applies the same rule
 * (docs/internals/artifact-vectors.json).
 */
@NullMarked
public record ArtifactName(String value) {
    private static final int MAX_BYTES = 255;

    private static final String RULE = "a name has 1 to " + MAX_BYTES + " bytes, contains none of / : \\ * ? % ; and no"
            + " control characters, does not start with a dot, and does not start or end with a space";

    /** Reserved punctuation, control characters, line separators, bidirectional overrides and unpaired surrogates. */
    private static final Pattern FORBIDDEN =
            Pattern.compile("[/:\\\\*?%;\\p{Cc}\\p{Cs}\\u2028\\u2029\\u202A-\\u202E\\u2066-\\u2069]");

    private static final Pattern BAD_EDGE = Pattern.compile("^[.\\p{Z}]|\\p{Z}$");
    private static final Pattern VISIBLE =
            Pattern.compile("[\\p{L}\\p{N}\\p{P}\\p{S}&&[^\\u115F\\u1160\\u2800\\u3164\\uFFA0]]");

    /** @throws IllegalArgumentException stating the rule, if the text breaks it */
    public ArtifactName {
        value = Normalizer.normalize(value, Normalizer.Form.NFC);
        if (!VISIBLE.matcher(value).find()
                || FORBIDDEN.matcher(value).find()
                || BAD_EDGE.matcher(value).find()
                || value.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IllegalArgumentException("invalid artifact name " + Reference.quote(value) + ": " + RULE);
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
