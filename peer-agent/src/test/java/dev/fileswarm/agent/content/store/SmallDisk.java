package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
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
        try {
            if (!succeeds("mount", "-o", "remount," + limits, folder.toString()))
                throw new IOException(folder + " does not take " + limits);
        } catch (InterruptedException e) {
            throw new InterruptedIOException(e.toString());
        }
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
