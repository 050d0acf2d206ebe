package dev.fileswarm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A direct call to the operating system works on Linux, and fails or does nothing elsewhere. */
class PlatformArchitectureTest {
    /** The platform layer, and the features that only Linux has in full. */
    private static final List<String> MAY_KNOW_THE_SYSTEM = List.of(
            "platform.",
            "cli.WarmMain",
            "cli.warm.",
            "cli.command.service.systemd.",
            "fleet.attach.",
            "fleet.serving.");

    private static final Pattern SYSTEM_TEXT =
            Pattern.compile("/(proc|sys)(/.*)?|(unix|posix)(:\\S*)?|os\\.(name|arch|version)|(/bin/)?sh");

    private static final Pattern SYSTEM_CLASS = Pattern.compile(
            "java/nio/file/attribute/PosixFile.*|java/lang/foreign/Linker|dev/fileswarm/agent/platform/(libc/.*|win32/(?!RunKey).*)");

    @Test
    void onlyThePlatformLayerKnowsTheOperatingSystem() throws IOException {
        List<String> violations = new ArrayList<>();
        for (JavaClass type : ArchitectureTest.CLASSES) {
            String name = type.getName().substring(ArchitectureTest.ROOT.length() + 1);
            if (MAY_KNOW_THE_SYSTEM.stream().anyMatch(name::startsWith)) continue;
            systemUses(type.getName()).forEach(use -> violations.add(name + " uses " + use));
        }

        assertThat(violations)
                .as("move these calls behind an interface of the package platform")
                .isEmpty();
    }

    /** The packages allow glibc 2.17. Check a new name with {@code nm -D} on that library, and call a newer one through {@code syscall}. */
    @Test
    void linksOnlyFunctionsOfTheOldestGlibc() throws IOException {
        Pattern link = Pattern.compile("Libc\\.link\\(\\s*\"(\\w+)\"");
        Set<String> linked = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                link.matcher(Files.readString(file)).results().forEach(call -> linked.add(call.group(1)));
        }
        linked.remove("statx"); // linked only where it exists

        assertThat(String.join(" ", linked))
                .isEqualTo(
                        "close closedir dirfd execv fclose fcntl fileno flock fopen ioctl kill lgetxattr localtime_r lseek lsetxattr open opendir pipe"
                                + " posix_fadvise socket statvfs symlink sync_file_range syncfs syscall waitpid");
    }

    @Test
    void findsEachKindOfUse() throws IOException {
        assertThat(systemUses(Offender.class.getName()))
                .containsExactlyInAnyOrder(
                        "/proc/\u0001/fd",
                        "unix:nlink",
                        "os.name",
                        "sh",
                        "java/nio/file/attribute/PosixFilePermissions");
    }

    /** Reads the constant pool, because ArchUnit does not see strings. */
    private static List<String> systemUses(String className) throws IOException {
        List<String> uses = new ArrayList<>();
        try (InputStream bytes = ClassLoader.getSystemResourceAsStream(className.replace('.', '/') + ".class")) {
            for (PoolEntry entry : ClassFile.of().parse(bytes.readAllBytes()).constantPool()) {
                if (entry instanceof StringEntry text
                        && SYSTEM_TEXT.matcher(text.stringValue()).matches()) {
                    uses.add(text.stringValue());
                } else if (entry instanceof ClassEntry type
                        && SYSTEM_CLASS.matcher(type.asInternalName()).matches()) {
                    uses.add(type.asInternalName());
                }
            }
        }
        return uses;
    }

    static final class Offender {
        List<Object> uses(long pid) {
            return List.of(
                    "/proc/" + pid + "/fd",
                    "unix:nlink",
                    "os.name",
                    "sh",
                    PosixFilePermissions.fromString("rw-------"));
        }
    }
}
