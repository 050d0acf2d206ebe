package dev.fileswarm.agent.platform.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.fileswarm.agent.platform.Utility;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Uses the JDK's {@code unix} attribute view, which shows no ACLs. */
class PosixFileAccess implements FileAccess {
    static final FileAccess INSTANCE = new PosixFileAccess();

    private static final String MODE = "unix:mode";
    private static final int PERMISSIONS = 0777;
    private static final int SET_ID_AND_STICKY = 07000;
    private static final int PRIVATE_FILE = 0600;
    private static final int PRIVATE_FOLDER = 0700;
    private static final int OWNER_WRITE = 0200;
    private static final int OTHERS_READ_WRITE = 0066;

    private volatile OptionalInt umask = OptionalInt.empty();

    @Override
    public FileAttribute<?>[] privateFile(Path path) {
        return ifHasOwners(path, PRIVATE_FILE);
    }

    @Override
    public FileAttribute<?>[] privateFolder(Path path) {
        return ifHasOwners(path, PRIVATE_FOLDER);
    }

    private FileAttribute<?>[] ifHasOwners(Path path, int permissions) {
        return hasOwners(path) ? initialPermissions(permissions) : new FileAttribute<?>[0];
    }

    private static boolean hasOwners(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    public void makePrivate(Path file) throws IOException {
        setMode(file, PRIVATE_FILE);
    }

    @Override
    public boolean isOpenToOthers(Path path) throws IOException {
        return hasOwners(path) && (modeOf(path) & OTHERS_READ_WRITE) != 0;
    }

    @Override
    public boolean isReadOnly(Path file) throws IOException {
        return (modeOf(file) & OWNER_WRITE) == 0;
    }

    @Override
    public void makeWritable(Path file) throws IOException {
        int permissions = permissionsOf(file);
        if ((permissions & OWNER_WRITE) == 0) setMode(file, permissions | OWNER_WRITE);
    }

    @Override
    public FileAttribute<?>[] initialPermissions(int permissions) {
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(FileAccess.format(permissions)))
        };
    }

    @Override
    public int modeOf(Path path, LinkOption... options) throws IOException {
        return (int) Files.getAttribute(path, MODE, options) & (SET_ID_AND_STICKY | PERMISSIONS);
    }

    @Override
    public void setMode(Path path, int mode, LinkOption... options) throws IOException {
        Files.setAttribute(path, MODE, mode, options);
    }

    @Override
    public void setPermissions(Path path, int permissions) throws IOException {
        int current = modeOf(path, NOFOLLOW_LINKS);
        if ((current & PERMISSIONS) != permissions) changePermissions(path, current & SET_ID_AND_STICKY, permissions);
    }

    void changePermissions(Path path, int otherBits, int permissions) throws IOException {
        writeIfAllowed(MODE, path, otherBits | permissions);
    }

    @Override
    public Owner ownerOf(Path path, LinkOption... options) throws IOException {
        Map<String, Object> ids = Files.readAttributes(path, "unix:uid,gid", options);
        return new Owner((int) Objects.requireNonNull(ids.get("uid")), (int) Objects.requireNonNull(ids.get("gid")));
    }

    @Override
    public boolean copyGroup(Path from, Path to) throws IOException {
        return copyIfAllowed("unix:gid", from, to);
    }

    @Override
    public void copyOwner(Path from, Path to) throws IOException {
        copyIfAllowed("unix:uid", from, to);
    }

    private static boolean copyIfAllowed(String attribute, Path from, Path to) throws IOException {
        int value = read(attribute, from);
        if (value == read(attribute, to)) return true;
        writeIfAllowed(attribute, to, value);
        return value == read(attribute, to); // some file systems ignore the change without an error
    }

    private static int read(String attribute, Path path) throws IOException {
        return (int) Files.getAttribute(path, attribute, NOFOLLOW_LINKS);
    }

    private static void writeIfAllowed(String attribute, Path path, int value) throws IOException {
        try {
            Files.setAttribute(path, attribute, value, NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            throw e;
        } catch (FileSystemException e) {
            // FAT and some network volumes have fixed modes, and only root may change an owner.
        }
    }

    @Override
    public String describe(Path path) throws IOException {
        return new TreeMap<>(Files.readAttributes(path, "unix:uid,gid,mode", NOFOLLOW_LINKS)).toString();
    }

    /** Asks a shell, which inherits the umask. One answer is enough, since Java cannot change it. */
    @Override
    public OptionalInt umask() {
        if (umask.isEmpty()) umask = readUmask();
        return umask;
    }

    OptionalInt readUmask() {
        return Utility.run("umask").orElse(List.of()).stream()
                .filter(text -> text.matches("[0-7]{1,4}"))
                .mapToInt(text -> Integer.parseInt(text, 8))
                .findAny();
    }
}
