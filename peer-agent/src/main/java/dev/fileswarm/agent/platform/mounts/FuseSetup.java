package dev.fileswarm.agent.platform.mounts;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Utility;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the system needs for Fileswarm's own mounts, and which of them it has. It loads no library. */
public final class FuseSetup {
    /** The kernel lists a mount of any agent with the type {@code fuse.} and this name. */
    public static final String SUBTYPE = "fileswarm";

    private static final Path DEVICE = Path.of("/dev/fuse");
    private static final String HELPER = "fusermount3";
    private static final String INSTALL = "install the package fuse3";

    /** Why this machine cannot mount, and what to try. */
    public record Lack(String why, String remedy) {}

    private FuseSetup() {}

    public static Optional<Lack> findLack() {
        if (!Ability.MOUNT_TABLE.isAvailable()) return Optional.of(new Lack("it needs Linux", "use a Linux machine"));
        if (library().isEmpty()) return Optional.of(new Lack("libfuse 3 is not installed", INSTALL));
        if (!Files.exists(DEVICE))
            return Optional.of(new Lack(
                    DEVICE + " is missing",
                    "run \"modprobe fuse\", or start the container with --device /dev/fuse --cap-add SYS_ADMIN"));
        if (!Files.isWritable(DEVICE))
            return Optional.of(new Lack("this account may not use " + DEVICE, "give that device the mode 666"));
        return Optional.empty();
    }

    /** The real path of libfuse 3, whose name has its version. */
    public static Optional<Path> library() {
        String triplet = (System.getProperty("os.arch").equals("amd64") ? "x86_64" : System.getProperty("os.arch"))
                + "-linux-gnu";
        return Stream.of("/usr/lib/" + triplet, "/lib/" + triplet, "/usr/lib64", "/usr/lib", "/usr/local/lib")
                .flatMap(folder -> Stream.of(Path.of(folder, "libfuse3.so.3"), Path.of(folder, "libfuse3.so.4")))
                .flatMap(FuseSetup::realPathOf)
                .findFirst();
    }

    private static Stream<Path> realPathOf(Path file) {
        try {
            return Stream.of(file.toRealPath());
        } catch (IOException missing) {
            return Stream.empty();
        }
    }

    /** The mount options that give all files to this process's account. */
    public static String ownerOptions() throws IOException {
        Map<String, Object> owner = Files.readAttributes(Path.of("/proc/self"), "unix:uid,gid");
        return "uid=" + owner.get("uid") + ",gid=" + owner.get("gid");
    }

    /** The points at which any agent has mounted a version, also one that has been killed since. Touches none of them. */
    public static List<Path> mountPoints() {
        return LinuxMountTable.read(("fuse." + SUBTYPE)::equals).points().stream()
                .map(Path::of)
                .sorted()
                .toList();
    }

    /** Detaches the mount of a killed agent, and returns whether that has worked. */
    public static boolean detach(Path point) {
        return Utility.run(HELPER, "-u", "-z", "--", point.toString()).isPresent();
    }
}
