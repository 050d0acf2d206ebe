package dev.fileswarm.agent.content.store;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A real FUSE file system. Skips the test where its programs are missing, or this user may not mount it. */
public record FuseVolume(Path root) implements AutoCloseable {
    /** Mounts exFAT, which has no sparse files, links or modes. Needs exfatprogs and exfat-fuse. */
    public static FuseVolume exfat(Path scratch, int mebibytes) throws Exception {
        return mount(
                scratch,
                "truncate -s " + mebibytes + "M image && mkfs.exfat image && mount -o loop -t exfat-fuse image mount");
    }

    /** Mounts mergerfs without a page cache, and so without shared memory mappings. */
    public static FuseVolume withoutMmap(Path scratch) throws Exception {
        return mount(scratch, "mkdir branch && mergerfs -o cache.files=off,minfreespace=1M \"$PWD/branch\" mount");
    }

    /** Mounts bindfs, on which every file has this octal mode and {@code chmod} fails, as on some SMB shares. */
    public static FuseVolume withFixedModes(Path scratch, String mode) throws Exception {
        return mount(scratch, "mkdir branch && bindfs --chmod-deny --perms=" + mode + ",a+D branch mount");
    }

    /** FUSE releases a closed file asynchronously. Until then, one that was deleted is listed as {@code .fuse_hidden...}. */
    public void awaitEmpty() {
        await().until(() -> root.toFile().list().length == 0);
    }

    private static FuseVolume mount(Path scratch, String script) throws Exception {
        Path root = Files.createDirectory(scratch.resolve("mount"));
        assumeTrue(succeeds(scratch, script), "skipped: cannot run " + script);
        return new FuseVolume(root);
    }

    private static boolean succeeds(Path folder, String script) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return shell.onExit().join().exitValue() == 0;
    }

    @Override
    public void close() throws IOException {
        if (!succeeds(root.getParent(), "umount -l mount || fusermount -uz mount"))
            throw new IOException(root + " stays mounted");
    }
}
