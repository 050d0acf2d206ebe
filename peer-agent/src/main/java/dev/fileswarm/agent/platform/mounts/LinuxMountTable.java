package dev.fileswarm.agent.platform.mounts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The kernel's list. Devices would not tell: a bind mount may keep its device, and a Btrfs subvolume has its own. */
record LinuxMountTable(Set<String> points) implements MountTable {
    private static final Path FILE = Path.of("/proc/self/mountinfo");
    private static final int POINT_FIELD = 4;
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** Empty without Linux's {@code /proc}. */
    static MountTable read() {
        return read(_ -> true);
    }

    /** The same for the file systems of some types. */
    static LinuxMountTable read(Predicate<String> hasType) {
        try {
            return new LinuxMountTable(new String(Files.readAllBytes(FILE), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> hasType.test(typeIn(line)))
                    .map(line -> line.split(" ", -1))
                    .filter(fields -> fields.length > POINT_FIELD)
                    .map(fields -> unescape(fields[POINT_FIELD]))
                    .collect(Collectors.toSet()));
        } catch (IOException e) {
            return new LinuxMountTable(Set.of());
        }
    }

    private static String typeIn(String line) {
        return line.substring(line.indexOf(" - ") + 1).split(" ", 3)[1];
    }

    private static String unescape(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }

    @Override
    public boolean has(Path realPath) {
        return points.contains(realPath.toString());
    }

    @Override
    public boolean mayHaveFiles() {
        return true;
    }

    @Override
    public List<String> above(Path path) {
        return points.stream()
                .filter(point -> (path + "/").startsWith(point + "/"))
                .sorted()
                .toList();
    }

    @Override
    public List<String> below(Path path) {
        return points.stream()
                .filter(point -> point.startsWith(path + "/"))
                .sorted()
                .toList();
    }
}
