package dev.fileswarm.agent.base.text;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The file names that Windows cannot store. */
@NullMarked
public final class WindowsNames {
    private static final Pattern DEVICE =
            Pattern.compile("CON|CON(IN|OUT)\\$|PRN|AUX|NUL|(COM|LPT)[0-9¹²³]", Pattern.CASE_INSENSITIVE);

    private WindowsNames() {}

    public static boolean isForbidden(int character) {
        return character < ' ' || "\\:*?\"<>|".indexOf(character) >= 0;
    }

    /** A device keeps its meaning with any extension, as in {@code aux.txt}. */
    public static boolean isDevice(String name) {
        int dot = name.indexOf('.');
        return DEVICE.matcher((dot < 0 ? name : name.substring(0, dot)).strip()).matches();
    }

    public static boolean losesLastCharacter(String name) {
        return name.endsWith(".") || name.endsWith(" ");
    }

    public static boolean isUsable(String name) {
        return name.chars().noneMatch(WindowsNames::isForbidden) && !isDevice(name) && !losesLastCharacter(name);
    }
}
