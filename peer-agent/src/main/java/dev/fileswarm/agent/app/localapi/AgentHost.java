package dev.fileswarm.agent.app.localapi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The machine or container that an agent runs on.
 *
 * @param loopbackId the same for all processes that share a loopback interface, and so can reach the agent
 * @param mountsId the same for all processes that share their mounts and their root folder; null from earlier releases
 */
@NullMarked
public record AgentHost(
        String name, String loopbackId, @Nullable String mountsId) {
    /** Null on a system without Linux's {@code /proc}. */
    static @Nullable AgentHost current() {
        try {
            Path networkNamespace = Files.readSymbolicLink(Path.of("/proc/self/ns/net"));
            return new AgentHost(
                    kernelValue("hostname"), kernelValue("random/boot_id") + " " + networkNamespace, currentMountsId());
        } catch (IOException e) {
            return null;
        }
    }

    /** Both fields must differ: a running host can be renamed, and a sandbox may make up its ids. */
    boolean isOther() {
        AgentHost here = current();
        return here != null && !here.name.equals(name) && !here.loopbackId.equals(loopbackId);
    }

    boolean hasOtherMounts() {
        return !Objects.equals(mountsId, currentMountsId());
    }

    private static @Nullable String currentMountsId() {
        try {
            Object root = Files.readAttributes(Path.of("/"), BasicFileAttributes.class)
                    .fileKey();
            return Files.readSymbolicLink(Path.of("/proc/self/ns/mnt")) + " " + root;
        } catch (IOException e) {
            return null;
        }
    }

    private static String kernelValue(String name) throws IOException {
        return String.join("", Files.readAllLines(Path.of("/proc/sys/kernel", name)));
    }
}
