package dev.fileswarm.agent.platform.files;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.sun.security.auth.module.NTSystem;
import dev.fileswarm.agent.platform.win32.Win32;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives privacy by access control lists. As with root, the system's account and the administrators do not count as others.
 *
 * <p>Of a mode, Windows stores only whether a file is read-only.
 */
final class WindowsFileAccess implements FileAccess {
    static final FileAccess INSTANCE = new WindowsFileAccess();

    private static final int OWNER_WRITE = 0200;
    private static final int DACL = 0x4;
    private static final int PROTECTED_DACL = 0x8000_0000;
    private static final int UNPROTECTED_DACL = 0x2000_0000;
    private static final int FILE_OBJECT = 1;
    private static final int SDDL_REVISION = 1;
    /** A list has at most 64 KiB. */
    private static final int MAX_DESCRIPTOR_BYTES = 65 << 10;

    /** An entry that allows something, in the Security Descriptor Definition Language: its flags, and its account. */
    private static final Pattern ALLOWING = Pattern.compile("\\([XO]?A;([^;]*);[^;]*;[^;]*;[^;]*;([^;)]*)");
    /** The system, the administrators, the built-in administrator, and two names for the owner. */
    private static final Set<String> TRUSTED = Set.of("SY", "BA", "LA", "OW", "CO");

    private record Attribute<T>(String name, T value) implements FileAttribute<T> {}

    /** Looked up on first use. */
    private static final class Account {
        static final NTSystem USER = new NTSystem();

        /** Null if the name cannot be resolved, as without the domain's server. */
        static final @Nullable UserPrincipal PRINCIPAL = find();

        private static @Nullable UserPrincipal find() {
            try {
                return FileSystems.getDefault()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName(USER.getDomain() + "\\" + USER.getName());
            } catch (IOException e) {
                return null;
            }
        }
    }

    @Override
    public FileAttribute<?>[] privateFile(Path path) {
        return ownerOnly(Set.of());
    }

    @Override
    public FileAttribute<?>[] privateFolder(Path path) {
        return ownerOnly(Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT));
    }

    private static FileAttribute<?>[] ownerOnly(Set<AclEntryFlag> flags) {
        if (Account.PRINCIPAL == null) return new FileAttribute<?>[0];
        AclEntry entry = AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(Account.PRINCIPAL)
                .setPermissions(AclEntryPermission.values())
                .setFlags(flags)
                .build();
        return new FileAttribute<?>[] {new Attribute<>("acl:acl", List.of(entry))};
    }

    @Override
    public FileAttribute<?>[] stagingFolder(Path path) {
        return new FileAttribute<?>[0];
    }

    @Override
    public void keepPrivate(Path path) throws IOException {
        try {
            makePrivate(path);
        } catch (NoSuchFileException e) {
            throw e;
        } catch (FileSystemException e) {
            // FAT has no lists. A home there is refused when its key is made.
        }
    }

    @Override
    public void makePrivate(Path path) throws IOException {
        String list = "D:P(A;%s;FA;;;%s)".formatted(Files.isDirectory(path) ? "OICI" : "", Account.USER.getUserSID());
        try (Win32 windows = new Win32()) {
            MemorySegment pointer = windows.allocate(Long.BYTES);
            windows.require(
                    path, "ConvertStringSecurityDescriptorToSecurityDescriptorW", list, SDDL_REVISION, pointer, 0);
            try {
                windows.require(path, "SetFileSecurityW", path, DACL | PROTECTED_DACL, pointer.get(JAVA_LONG, 0));
            } finally {
                windows.call("LocalFree", pointer.get(JAVA_LONG, 0));
            }
        }
    }

    /** An empty list that is not protected gets the folder's entries. A volume that refuses it has no lists to inherit. */
    @Override
    public void inheritFromFolder(Path file) {
        try (Win32 windows = new Win32()) {
            MemorySegment empty = windows.allocate(8);
            if (windows.succeeds("InitializeAcl", empty, empty.byteSize(), /* ACL_REVISION */ 2)
                    && passesOnAccess(file))
                windows.call("SetNamedSecurityInfoW", file, FILE_OBJECT, DACL | UNPROTECTED_DACL, 0, 0, empty, 0);
        }
    }

    /** Otherwise the file would be left with an empty list, which locks out everybody. */
    private boolean passesOnAccess(Path file) {
        try {
            return ALLOWING.matcher(describe(file.resolveSibling(".")))
                    .results()
                    .anyMatch(entry -> entry.group(1).contains("OI"));
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String commandToMakePrivate(Path file) {
        return "icacls \"%1$s\" /reset, and then icacls \"%1$s\" /inheritance:r /grant:r \"%2$s:F\""
                .formatted(file, Account.USER.getName());
    }

    @Override
    public boolean isOpenToOthers(Path path) throws IOException {
        return admitsOthers(describe(path), Account.USER.getUserSID());
    }

    /** A file without a list is open to all. */
    static boolean admitsOthers(String descriptor, String ownAccount) {
        return !descriptor.contains("D:")
                || descriptor.contains("NO_ACCESS_CONTROL")
                || ALLOWING.matcher(descriptor)
                        .results()
                        .map(entry -> entry.group(2))
                        .anyMatch(account -> !account.equals(ownAccount) && !TRUSTED.contains(account));
    }

    @Override
    public String describe(Path path) throws IOException {
        try (Win32 windows = new Win32()) {
            MemorySegment text = windows.allocate(Long.BYTES);
            windows.require(
                    path,
                    "ConvertSecurityDescriptorToStringSecurityDescriptorW",
                    descriptorOf(windows, path),
                    SDDL_REVISION,
                    DACL,
                    text,
                    0);
            return windows.takeText(text);
        }
    }

    private static MemorySegment descriptorOf(Win32 windows, Path path) throws IOException {
        MemorySegment descriptor = windows.allocate(MAX_DESCRIPTOR_BYTES);
        windows.require(
                path,
                "GetFileSecurityW",
                path,
                DACL,
                descriptor,
                descriptor.byteSize(),
                windows.allocate(Integer.BYTES));
        return descriptor;
    }

    @Override
    public boolean copyGroup(Path from, Path to) {
        return true; // no access depends on a file's group
    }

    @Override
    public boolean copyAccessList(Path from, Path to) throws IOException {
        try (Win32 windows = new Win32()) {
            return windows.succeeds("SetFileSecurityW", to, DACL, descriptorOf(windows, from));
        } catch (AccessDeniedException e) {
            return false;
        }
    }

    /** Only an administrator can give a file away. */
    @Override
    public void copyOwner(Path from, Path to) {}

    @Override
    public boolean isReadOnly(Path file) throws IOException {
        return !FileStatus.of(file).isWritable();
    }

    @Override
    public void makeWritable(Path file) throws IOException {
        setPermissions(file, OWNER_WRITE);
    }

    @Override
    public FileAttribute<?>[] initialPermissions(int permissions) {
        return new FileAttribute<?>[0];
    }

    @Override
    public int modeOf(Path path, LinkOption... options) throws IOException {
        return FileStatus.of(path, options).mode() & 0777;
    }

    @Override
    public void setMode(Path path, int mode, LinkOption... options) throws IOException {
        FileStatus status = FileStatus.of(path, options);
        boolean isWritable = (mode & OWNER_WRITE) != 0;
        if (status.kind() == FileStatus.Kind.FILE && status.isWritable() != isWritable)
            Files.setAttribute(path, "dos:readonly", !isWritable, options);
    }

    @Override
    public void setPermissions(Path path, int permissions) throws IOException {
        setMode(path, permissions, LinkOption.NOFOLLOW_LINKS);
    }

    /** Accounts have no numbers here. */
    @Override
    public Owner ownerOf(Path path, LinkOption... options) throws IOException {
        throw new FileSystemException(path.toString(), null, "Windows has no user ids");
    }

    @Override
    public OptionalInt umask() {
        return OptionalInt.empty();
    }
}
