package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.content.FileName;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.PeerName;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** An owner and a valid artifact name. Agents apply the same rule to names (docs/internals/artifact-vectors.json). */
public record ArtifactId(PeerName owner, String name) {
    static final String NAME_RULE =
            "must have 1 to 255 bytes in Unicode form NFC, contain none of / : \\ * ? % ; and no"
                    + " control characters, not start with a dot, and not start or end with a space";

    /** What a file name may contain but an artifact name may not. */
    private static final Pattern RESERVED = Pattern.compile("[:\\\\*?%;]|^[.\\p{Z}]|\\p{Z}$");

    /** Sorts below every character of a name, so that sorting by the key sorts by its parts. */
    private static final String SEPARATOR = "\u0001";

    public ArtifactId {
        requireValidName(name);
    }

    public static void requireValidName(String name) {
        if (FileName.problem(name).isPresent()
                || RESERVED.matcher(name).find()
                || !Normalizer.isNormalized(name, Normalizer.Form.NFC)) {
            throw ProblemException.invalid("name", NAME_RULE);
        }
    }

    /** The artifact's id in the store. Sorts by name in lower case, then by owner. */
    String key() {
        return String.join(SEPARATOR, name.toLowerCase(Locale.ROOT), owner.key(), name);
    }

    /** The inverse of {@link #key}, with the owner in lower case. */
    static ArtifactId ofKey(String key) {
        String[] parts = key.split(SEPARATOR, 3);
        return new ArtifactId(PeerName.of(parts[1]), parts[2]);
    }

    /** A version's id in the store. The versions of an artifact are adjacent, newest first. */
    String versionKey(long number) {
        return String.format(Locale.ROOT, "%s/%s/%019d", owner.key(), name, Long.MAX_VALUE - number);
    }

    @Override
    public String toString() {
        return owner + "/" + name;
    }
}
