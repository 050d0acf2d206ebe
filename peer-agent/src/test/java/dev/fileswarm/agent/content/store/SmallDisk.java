package dev.fileswarm.agent.content.store;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.libc.Libc;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A small file system in memory, where this user may mount one. */
public final class SmallDisk implements AutoCloseable {
    private static final int ROOMY_INODES = 1_000_000;
    private static final String ROOMY = "size=4g,nr_inodes=" + ROOMY_INODES;

    private final Path folder;

    private SmallDisk(Path folder) {
        this.folder = folder;
    }

    /** Skips the test, saying why, where nothing can be mounted. */
    public static SmallDisk mount(Path folder, int kib) throws Exception {
        return mount(folder, "-t", "tmpfs", "-o", "size=" + kib + "k", "tmpfs");
    }

    /** With a limited number of inodes, of which the root takes one. */
    public static SmallDisk mount(Path folder, int kib, int inodes) throws Exception {
        return mount(folder, "-t", "tmpfs", "-o", "size=" + kib + "k,nr_inodes=" + inodes, "tmpfs");
    }

    /** A disk that has room until {@link #setFull}. Empty where nothing can be mounted. */
    public static Optional<SmallDisk> tryMountRoomy(Path folder) throws Exception {
        return succeeds("mount", "-t", "tmpfs", "-o", ROOMY, "tmpfs", folder.toString())
                ? Optional.of(new SmallDisk(folder))
                : Optional.empty();
    }

    /** Shrinks a roomy disk to the blocks and inodes that it uses, or gives it its room back. */
    public void setFull(boolean isFull) throws IOException {
        long usedBytes = folder.toFile().getTotalSpace() - folder.toFile().getFreeSpace();
        // The size 0 stands for no limit.
        String limits = isFull
                ? "size=" + Math.max(1, usedBytes) + ",nr_inodes="
                        + (ROOMY_INODES - Disk.current().freeInodes(folder))
                : ROOMY;
        // A story does this too often to start a program for it.
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment none = MemorySegment.NULL;
            int status = (int) Mount.CALL.invokeExact(
                    none, arena.allocateFrom(folder.toString()), none, Mount.REMOUNT, arena.allocateFrom(limits));
            assertThat(status).isZero();
        } catch (Throwable e) {
            throw new IOException(folder + " does not take " + limits, e);
        }
    }

    private static final class Mount {
        static final long REMOUNT = 32;
        static final MethodHandle CALL = Libc.link("mount", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    }

    /** Makes a folder appear at a second path, as a container's volume does. */
    public static SmallDisk bind(Path source, Path folder) throws Exception {
        return mount(folder, "--bind", source.toString());
    }

    private static SmallDisk mount(Path folder, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst("mount");
        command.addLast(folder.toString());
        assumeTrue(succeeds(command.toArray(String[]::new)), "skipped: mounting needs root on Linux");
        return new SmallDisk(folder);
    }

    /** Leaves no room, until this file is deleted. */
    public static void fill(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            while (true) out.write(new byte[4_096]);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }

    public void makeReadOnly() throws Exception {
        assumeTrue(succeeds("mount", "-o", "remount,ro", folder.toString()), "skipped: cannot remount read-only");
    }

    /** For a mount made by {@link #bind}. The disk behind it stays writable. */
    public void makeViewReadOnly() throws Exception {
        assumeTrue(succeeds("mount", "-o", "remount,bind,ro", folder.toString()), "skipped: cannot remount");
    }

    public void makeWritable() throws Exception {
        assumeTrue(succeeds("mount", "-o", "remount,rw", folder.toString()), "skipped: cannot remount");
    }

    @Override
    public void close() throws IOException {
        unmount(folder);
    }

    public static void unmount(Path folder) throws IOException {
        try {
            if (!succeeds("umount", "-l", folder.toString())) throw new IOException(folder + " stays mounted");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean succeeds(String... command) throws IOException, InterruptedException {
        try {
            Process process = new ProcessBuilder(List.of(command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(20, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException e) {
            return false; // no such program
        }
    }
}
