package dev.fileswarm.agent.platform.names;

import dev.fileswarm.agent.base.text.WindowsNames;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spells names for Windows. A character that cannot stand is stored at U+F000 plus its code, as WSL and Cygwin do:
 *
 * <pre>
 * log 12:30.txt   the colon, and any other forbidden character
 * aux.txt         the first letter of a device's name
 * notes.          a final dot or space
 * PROGRA~1        the tilde, since this may be the short name of another file
 * </pre>
 *
 * <p>A tree may already have a name that looks like such a spelling. Its characters from that range then get U+F000 in front, so no two
 * names share a spelling. Every other name is stored as it is.
 */
final class EscapedNames implements PathNames {
    static final EscapedNames INSTANCE = new EscapedNames();

    /** Also the mark of a literal character, since no name has a NUL. */
    private static final char OFFSET = '\uf000';

    private static final int RANGE = 0x80;
    private static final Pattern SHORT_NAME = Pattern.compile("(?=[^.]{1,8}(?:\\.|$))[^.]*~[0-9]+(?:\\.[^.]{1,3})?");
    private static final Pattern NOT_IN_PATHS = Pattern.compile(
            "[\\x01-\\x1f*\"<>|]|(?<!^\\\\\\\\)\\?|(?<!^(?:\\\\\\\\\\?\\\\)?[A-Za-z]):| (?=[\\\\/]|\\z)");
    private static final Pattern ABSOLUTE = Pattern.compile("[A-Za-z]:[\\\\/]|[\\\\/]{2}");

    @Override
    public Path locate(Path folder, String treePath) {
        Path location = folder;
        for (String name : treePath.split("/", -1))
            location = location.resolve(isUsersOwn(location, name) ? name : spell(name));
        return location;
    }

    /** A file that the user has given a name like a short one keeps it. */
    private static boolean isUsersOwn(Path folder, String name) {
        if (!looksShort(name) || !WindowsNames.isUsable(name)) return false;
        try {
            return name.equalsIgnoreCase(String.valueOf(
                    folder.resolve(name).toRealPath(LinkOption.NOFOLLOW_LINKS).getFileName()));
        } catch (IOException e) {
            return false;
        }
    }

    /** The target of a link may have a drive, which makes it absolute in the tree too. */
    @Override
    public String treePath(Path relative) {
        String text = withSlashes(relative.toString());
        if (text.chars().anyMatch(EscapedNames::isInRange))
            text = Stream.of(text.split("/", -1))
                    .map(name -> isSpelling(name) ? unescape(name) : name)
                    .collect(Collectors.joining("/"));
        return relative.getRoot() == null || text.startsWith("/") ? text : "/" + text;
    }

    @Override
    public String spell(String name) {
        return needsEscape(name) ? escape(name) : name;
    }

    private static boolean needsEscape(String name) {
        if (name.equals(".") || name.equals("..")) return false;
        return !WindowsNames.isUsable(name) || looksShort(name) || isSpelling(name);
    }

    private static boolean isSpelling(String name) {
        if (name.chars().noneMatch(EscapedNames::isInRange)) return false;
        String meant = unescape(name);
        return !meant.equals(name) && escape(meant).equals(name) && needsEscape(meant);
    }

    private static boolean looksShort(String name) {
        return name.indexOf('~') >= 0 && SHORT_NAME.matcher(name).matches();
    }

    private static boolean isInRange(int character) {
        return character >= OFFSET && character < OFFSET + RANGE;
    }

    private static String escape(String name) {
        StringBuilder spelled = new StringBuilder();
        for (int at = 0; at < name.length(); at++) {
            char next = name.charAt(at);
            boolean cannotStand = WindowsNames.isForbidden(next)
                    || (at == 0 && WindowsNames.isDevice(name))
                    || (at == name.length() - 1 && WindowsNames.losesLastCharacter(name))
                    || (next == '~' && looksShort(name));
            if (isInRange(next)) spelled.append(OFFSET);
            spelled.append(cannotStand && next < RANGE ? (char) (OFFSET + next) : next);
        }
        return spelled.toString();
    }

    private static String unescape(String spelled) {
        StringBuilder name = new StringBuilder();
        boolean isLiteral = false;
        for (int at = 0; at < spelled.length(); at++) {
            char next = spelled.charAt(at);
            boolean isMark = next == OFFSET && !isLiteral;
            if (!isMark) name.append(isInRange(next) && !isLiteral ? (char) (next - OFFSET) : next);
            isLiteral = isMark;
        }
        return name.toString();
    }

    @Override
    public Optional<String> problemWith(String name) {
        if (name.chars().anyMatch(WindowsNames::isForbidden))
            return Optional.of("it contains a character that Windows does not allow");
        if (WindowsNames.isDevice(name)) return Optional.of("it names a device on Windows");
        if (WindowsNames.losesLastCharacter(name)) return Optional.of("Windows drops its last character");
        return Optional.empty();
    }

    @Override
    public Path parse(String text) {
        return Path.of(NOT_IN_PATHS
                .matcher(text)
                .replaceAll(
                        found -> String.valueOf((char) (OFFSET + found.group().charAt(0)))));
    }

    @Override
    public boolean isAbsolute(String text) {
        return ABSOLUTE.matcher(text).lookingAt();
    }

    @Override
    public String withSlashes(String text) {
        return text.replace('\\', '/');
    }
}
