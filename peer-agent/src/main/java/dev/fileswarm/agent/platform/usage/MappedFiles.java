package dev.fileswarm.agent.platform.usage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that processes have mapped for writing, according to Linux's {@code /proc}. */
final class MappedFiles {
    private static final Path PROCESSES = Path.of("/proc");

    /** A line of {@code /proc/PID/maps} for a shared, writable mapping. */
    private static final Pattern LINE = Pattern.compile(
            "\\S+ .w.s \\S+ (?<major>\\p{XDigit}+):(?<minor>\\p{XDigit}+) (?<inode>\\d+) +(?<path>/.*)",
            Pattern.UNIX_LINES);

    private record Mapping(long device, String name) {}

    private final Map<Long, Set<Mapping>> byInode = new HashMap<>();

    private MappedFiles() {}

    static MappedFiles read() {
        MappedFiles all = new MappedFiles();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            processes.forEach(all::addProcess);
        } catch (IOException e) {
            // No process can be inspected.
        }
        return all;
    }

    boolean hasInode(long inode) {
        return byInode.containsKey(inode);
    }

    /** Few lines are of such a mapping, so only those are parsed. */
    private void addProcess(Path process) {
        try {
            String maps = Files.readString(process.resolve("maps"), StandardCharsets.ISO_8859_1);
            for (String permissions : List.of("w-s ", "wxs ")) {
                for (int at = maps.indexOf(permissions); at >= 0; at = maps.indexOf(permissions, at + 1)) {
                    Matcher line = LINE.matcher(maps).region(maps.lastIndexOf('\n', at) + 1, maps.length());
                    if (line.lookingAt()) add(line);
                }
            }
        } catch (IOException e) {
            // The process has ended, or belongs to another account.
        }
    }

    private void add(Matcher line) {
        long major = Long.parseLong(line.group("major"), 16);
        long minor = Long.parseLong(line.group("minor"), 16);
        long device = (major << 8) | (minor & 0xff) | ((minor >> 8) << 20); // as makedev(3)
        String path = line.group("path");
        byte[] name = path.substring(path.lastIndexOf('/') + 1).getBytes(StandardCharsets.ISO_8859_1);
        byInode.computeIfAbsent(Long.parseUnsignedLong(line.group("inode")), _ -> new HashSet<>())
                .add(new Mapping(device, new String(name, StandardCharsets.UTF_8)));
    }

    /** On Btrfs and overlayfs, a mapping can show another device than {@code stat}, so an equal name also counts. */
    boolean contains(Path file) throws IOException {
        if (byInode.isEmpty()) return false;
        FileNumber number = FileNumber.of(file);
        Set<Mapping> mappings = byInode.get(number.inode());
        if (mappings == null) return false;
        String name = String.valueOf(file.toRealPath().getFileName());
        return mappings.stream()
                .anyMatch(mapping ->
                        mapping.device() == number.device() || mapping.name().equals(name));
    }
}
