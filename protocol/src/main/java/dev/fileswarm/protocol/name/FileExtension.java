package dev.fileswarm.protocol.name;

import java.util.Optional;

/** The end of a file's name after a dot, such as {@code c} or {@code tar.gz}, by which a search selects files. */
public final class FileExtension {
    /** ASCII only, so that every store ignores case in the same way. */
    public static final String FORM = "[A-Za-z0-9][A-Za-z0-9._+~-]{0,31}";

    public static final String RULE = "must be one extension without its dot, such as pdf or tar.gz";

    private FileExtension() {}

    /** The extension of a word like {@code *.pdf}. */
    public static Optional<String> ofGlob(String word) {
        return word.matches("\\*\\." + FORM) ? Optional.of(word.substring(2)) : Optional.empty();
    }

    /** Ignores case. */
    public static boolean matches(String extension, String name) {
        int start = name.length() - extension.length();
        return name.startsWith(".", start - 1) && name.regionMatches(true, start, extension, 0, extension.length());
    }
}
