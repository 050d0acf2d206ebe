package dev.fileswarm.agent.cli.warm;

import dev.fileswarm.agent.cli.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The build, rights, namespaces, time zone and language. They cannot be handed over, so a client must equal the agent in them. */
final class ProcessTraits {
    private static final Set<String> RIGHTS = Set.of("Uid", "Gid", "Groups", "CapEff", "NoNewPrivs", "Seccomp");
    private static final List<String> NAMESPACES = List.of("mnt", "net", "pid", "user");
    private static final List<String> PROPERTIES =
            List.of("java.home", "user.language", "sun.jnu.encoding", "javax.net.ssl.trustStore");

    private ProcessTraits() {}

    /** Fails on a system without Linux's {@code /proc}. */
    static List<String> current() throws IOException {
        List<String> traits = statusLines(RIGHTS);
        for (String name : NAMESPACES)
            traits.add(Files.readSymbolicLink(Path.of("/proc/self/ns", name)).toString());
        traits.add(String.valueOf(
                Files.readAttributes(Path.of("/"), BasicFileAttributes.class).fileKey()));
        traits.add(securityLabel());
        for (String name : PROPERTIES) traits.add(System.getProperty(name, ""));
        traits.add(String.valueOf(System.getenv("TZ")));
        traits.add(versionOf("/etc/localtime"));
        traits.add(Program.version());
        traits.add(versionOf(System.getProperty("java.class.path")));
        return traits;
    }

    /** Matters only to a command that creates files outside the home. */
    static String umask() throws IOException {
        List<String> lines = statusLines(Set.of("Umask"));
        // Before Linux 4.7 it is unknown, and must equal that of no other process.
        return lines.isEmpty() ? Long.toString(ProcessHandle.current().pid()) : lines.getFirst();
    }

    private static List<String> statusLines(Set<String> names) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
            if (names.contains(line.split(":", 2)[0])) lines.add(line);
        }
        return lines;
    }

    private static String securityLabel() {
        try {
            return Files.readString(Path.of("/proc/self/attr/current"));
        } catch (IOException e) {
            return ""; // neither SELinux nor AppArmor is active
        }
    }

    private static String versionOf(String path) {
        try {
            BasicFileAttributes file = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
            return file.fileKey() + " " + file.size() + " "
                    + file.lastModifiedTime().toMillis();
        } catch (IOException e) {
            return path;
        }
    }
}
