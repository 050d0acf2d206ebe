package dev.fileswarm.agent.content.tree;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The names under which an update keeps the user's side of a conflict, such as {@code draft (conflict, ben).md}. */
public final class ConflictNames {
    private static final String MARK = " (conflict, ";
    private static final Pattern NAME = Pattern.compile("(?s).+ \\(conflict, [^ ()]+( [0-9]+)?\\)(\\.[^.]*)?");
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_EXTENSION_CHARS = 16;

    private ConflictNames() {}

    public static boolean isOne(String name) {
        return name.contains(MARK) && NAME.matcher(name).matches();
    }

    /** Returns a free name beside a file. */
    public static Path beside(Path file, String user) {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        int end = dot > 0 && name.length() - dot <= MAX_EXTENSION_CHARS ? dot : name.length();
        for (int number = 1; ; number++) {
            String stem = name.substring(0, end);
            String rest = MARK + user + (number == 1 ? "" : " " + number) + ")" + name.substring(end);
            while ((stem + rest).getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES)
                stem = stem.substring(0, stem.offsetByCodePoints(stem.length(), -1));
            Path free = file.resolveSibling(stem + rest);
            if (!Files.exists(free, LinkOption.NOFOLLOW_LINKS)) return free;
        }
    }
}
