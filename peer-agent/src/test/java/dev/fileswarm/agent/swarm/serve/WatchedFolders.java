package dev.fileswarm.agent.swarm.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Asks Linux for the inotify watches of this process. */
public final class WatchedFolders {
    private static final Pattern WATCH = Pattern.compile("inotify wd:\\w+ ino:(\\w+)");

    private WatchedFolders() {}

    /** Returns a path relative to {@code top} for each watch at or below it. */
    public static List<String> below(Path top) throws IOException {
        Map<String, String> byInode = new HashMap<>();
        try (Stream<Path> paths = Files.walk(top)) {
            for (Path path : paths.toList()) {
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    byInode.put(
                            Long.toHexString((long) Files.getAttribute(path, "unix:ino")),
                            top.relativize(path).toString());
            }
        }
        List<String> watched = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fdinfo"))) {
            for (Path descriptor : descriptors.toList())
                WATCH.matcher(read(descriptor))
                        .results()
                        .flatMap(watch -> Stream.ofNullable(byInode.get(watch.group(1))))
                        .forEach(watched::add);
        }
        return watched;
    }

    private static String read(Path descriptor) {
        try {
            return Files.readString(descriptor);
        } catch (IOException closed) {
            return "";
        }
    }
}
