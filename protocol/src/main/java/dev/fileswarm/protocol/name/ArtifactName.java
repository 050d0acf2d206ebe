package dev.fileswarm.protocol.name;

import static dev.fileswarm.protocol.InvalidValue.quote;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * The name of an artifact under its owner, in Unicode form NFC. Case matters. A name is also the default folder name at a
 * receiver and one segment of a URL, which is why some characters are excluded.
 * docs/internals/artifact-vectors.json has examples.
 */
public record ArtifactName(String value) {
    private static final int MAX_BYTES = 255;

    private static final String RULE = "a name has 1 to " + MAX_BYTES + " bytes, contains none of / : \\ * ? % ; and no"
            + " control characters, does not start with a dot, and does not start or end with a space";

    /** Reserved punctuation, control characters, line separators, bidirectional overrides and unpaired surrogates. */
    private static final Pattern FORBIDDEN =
            Pattern.compile("[/:\\\\*?%;\\p{Cc}\\p{Cs}\\u2028\\u2029\\u202A-\\u202E\\u2066-\\u2069]");

    /** Most names are like this, and need none of the slower checks. */
    private static final Pattern PLAIN = Pattern.compile("\\w[\\w.-]{0," + (MAX_BYTES - 1) + "}");

    private static final Pattern BAD_EDGE = Pattern.compile("^[.\\p{Z}]|\\p{Z}$");
    private static final Pattern VISIBLE =
            Pattern.compile("[\\p{L}\\p{N}\\p{P}\\p{S}&&[^\\u115F\\u1160\\u2800\\u3164\\uFFA0]]");

    /** @throws IllegalArgumentException stating the rule, if the text breaks it */
    public ArtifactName {
        value = Normalizer.normalize(value, Normalizer.Form.NFC);
        if (!isValid(value)) throw new IllegalArgumentException("invalid artifact name " + quote(value) + ": " + RULE);
    }

    /** Whether the text is a name as it is, without normalization. */
    public static boolean isValid(String text) {
        if (PLAIN.matcher(text).matches()) return true;
        return VISIBLE.matcher(text).find()
                && !FORBIDDEN.matcher(text).find()
                && !BAD_EDGE.matcher(text).find()
                && text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES
                && Normalizer.isNormalized(text, Normalizer.Form.NFC);
    }

    @Override
    public String toString() {
        return value;
    }
}
