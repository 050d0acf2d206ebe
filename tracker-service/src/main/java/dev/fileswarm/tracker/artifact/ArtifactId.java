package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.Locale;

/** An owner and a valid artifact name. */
public record ArtifactId(PeerName owner, String name) {
    static final String NAME_RULE =
            "must have 1 to 255 bytes in Unicode form NFC, contain none of / : \\ * ? % ; and no"
                    + " control characters, not start with a dot, and not start or end with a space";

    /** Sorts below every character of a name, so that sorting by the key sorts by its parts. */
    private static final String SEPARATOR = "\u0001";

    public ArtifactId {
        requireValidName(name);
    }

    public static void requireValidName(String name) {
        if (!ArtifactName.isValid(name)) throw ProblemException.invalid("name", NAME_RULE);
    }

    /** The artifact's id in the store. Sorts by name in lower case, then by owner. */
    String key() {
        return String.join(SEPARATOR, name.toLowerCase(Locale.ROOT), owner.lowerCase(), name);
    }

    /** The inverse of {@link #key}, with the owner in lower case. */
    static ArtifactId ofKey(String key) {
        String[] parts = key.split(SEPARATOR, 3);
        return new ArtifactId(new PeerName(parts[1]), parts[2]);
    }

    /** A version's id in the store. The versions of an artifact are adjacent, newest first. */
    String versionKey(long number) {
        return String.format(Locale.ROOT, "%s/%s/%019d", owner.lowerCase(), name, Long.MAX_VALUE - number);
    }

    @Override
    public String toString() {
        return owner + "/" + name;
    }
}
