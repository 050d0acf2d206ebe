package dev.fileswarm.protocol.name;

import dev.fileswarm.protocol.InvalidValue;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A registered peer's name: 1 to 32 of {@code A-Z a-z 0-9 . _ -}, the first a letter or digit. Unique in lower case, so two
 * names that differ in case alone are equal; the case is kept for people.
 */
public final class PeerName implements Comparable<PeerName> {
    /** Words of the shell; and nobody is to speak as the tracker, or as the program itself ("fileswarm: ..."). */
    public static final Set<String> RESERVED = Set.of("start", "say", "stop", "list", "server", "fileswarm");

    public static final String FORM = "[A-Za-z0-9][A-Za-z0-9._-]{0,31}";

    private static final Pattern VALID = Pattern.compile(FORM);

    private final String value;
    private final String lowerCase;
    /** Names are keys of much that is looked up for each frame. */
    private final int hash;

    public PeerName(@Nullable String value) {
        if (value == null || !VALID.matcher(value).matches()) {
            throw new InvalidValue.OfPeerName(
                    "not a peer name: use 1 to 32 letters, digits, \".\", \"_\" or \"-\", starting with a letter or digit");
        }
        this.value = value;
        this.lowerCase = value.toLowerCase(Locale.ROOT);
        this.hash = lowerCase.hashCode();
        if (RESERVED.contains(lowerCase)) {
            throw new InvalidValue.OfPeerName("\"" + value + "\" is reserved; choose another name");
        }
    }

    public static boolean isValid(String text) {
        return text.matches(FORM) && !RESERVED.contains(text.toLowerCase(Locale.ROOT));
    }

    public String value() {
        return value;
    }

    /** The form that names are compared by. */
    public String lowerCase() {
        return lowerCase;
    }

    @Override
    public int compareTo(PeerName other) {
        return lowerCase.compareTo(other.lowerCase);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof PeerName name && hash == name.hash && lowerCase.equals(name.lowerCase));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return value;
    }
}
