package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.platform.names.PathNames;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Which file names are used here. */
public final class SafeFileName {
    /** Bytes in UTF-8; what common file systems allow. */
    public static final int MAX_BYTES = 255;

    /** Marks that turn the direction of text, so that "gpj.exe" can read as "exe.jpg" (Unicode TR 36). */
    private static final Pattern TURNING = Pattern.compile("[\\u202A-\\u202E\\u2066-\\u2069]");

    /** What ends a line in some program or other. */
    private static final Pattern LINE_ENDS = Pattern.compile("[\\u2028\\u2029]");

    /** A character that a person would see by itself: no space, joiner or mark, nor one of the letters that fill a place. */
    private static final Pattern SEEN = Pattern.compile("[^\\p{Z}\\p{C}\\p{M}\\s\\u115F\\u1160\\u2800\\u3164\\uFFA0]");

    private SafeFileName() {}

    /** A name that this peer's user chose: one path element. @return the name */
    public static String chosen(String name) throws StoreException {
        Optional<String> problem = PathNames.current().problemWith(single(name));
        if (problem.isPresent()) throw refused(name, problem.get());
        return name;
    }

    /** One path element on any system. This one may store it under another {@linkplain PathNames#spell spelling}. @return the name */
    public static String single(String name) throws StoreException {
        if (name.isEmpty()) throw refused(name, "it is empty");
        if (name.equals(".") || name.equals("..")) throw refused(name, "it names a folder");
        if (name.indexOf('/') >= 0) throw refused(name, "it contains \"/\"");
        if (name.chars().anyMatch(Character::isISOControl)) throw refused(name, "it contains control characters");
        if (utf8Length(name) > MAX_BYTES) throw refused(name, "it is longer than " + MAX_BYTES + " bytes");

        return name;
    }

    /**
     * A name that others are to see: something is seen of it, and it is what is seen. The tracker holds to the same:
     * docs/internals/file-name-vectors.txt. @return the name
     */
    public static String offered(String name) throws StoreException {
        single(name);
        if (LINE_ENDS.matcher(name).find()) throw refused(name, "it contains control characters");
        if (TURNING.matcher(name).find()) throw refused(name, "it contains bidirectional control characters");
        if (!SEEN.matcher(name).find()) throw refused(name, "it has no visible characters");
        return name;
    }

    /** A name that somebody else chose: also not hidden. @return the name */
    public static String foreign(String name) throws StoreException {
        offered(name);
        if (name.startsWith(".")) throw refused(name, "it is a hidden file, which may be a configuration file");
        return name;
    }

    static int utf8Length(String name) throws StoreException {
        try {
            return StandardCharsets.UTF_8
                    .newEncoder()
                    .encode(CharBuffer.wrap(name))
                    .remaining();
        } catch (CharacterCodingException e) {
            throw refused(name, "it is not valid Unicode");
        }
    }

    private static StoreException refused(String name, String why) {

        return new StoreException(
                StoreException.Kind.NAME_REFUSED,
                null,
                "invalid file name \"" + Printable.excerpt(name) + "\": " + why,
                "choose another name");
    }
}
