package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A small file system in memory, where this user may mount one. */
public final class SmallDisk implements AutoCloseable {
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
