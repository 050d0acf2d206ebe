package dev.fileswarm.agent.platform.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalInt;

/** Also uses ACLs, and reads the umask from {@code /proc}. */
final class LinuxFileAccess extends PosixFileAccess {
    static final FileAccess INSTANCE = new LinuxFileAccess();

    private static final int SETGID = 02000;
    private static final String UMASK = "Umask:";

    @Override
    void changePermissions(Path path, int otherBits, int permissions) throws IOException {
        if ((otherBits & SETGID) != 0 && AccessAcl.set(path, permissions)) return;
        super.changePermissions(path, otherBits, permissions);
    }

    @Override
    public boolean copyAccessList(Path from, Path to) {
        byte[] list = AccessAcl.read(from);
        return Arrays.equals(list, AccessAcl.read(to)) || AccessAcl.write(to, list);
    }

    @Override
    public String describe(Path path) throws IOException {
        return super.describe(path) + HexFormat.of().formatHex(AccessAcl.read(path));
    }

    @Override
    OptionalInt readUmask() {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
                if (line.startsWith(UMASK))
                    return OptionalInt.of(
                            Integer.parseInt(line.substring(UMASK.length()).strip(), 8));
            }
        } catch (IOException e) {
            // /proc is not mounted
        }
        return super.readUmask();
    }
}
