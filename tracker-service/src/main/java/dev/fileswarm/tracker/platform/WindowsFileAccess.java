package dev.fileswarm.tracker.platform;

import com.sun.security.auth.module.NTSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Access by access control lists. */
final class WindowsFileAccess implements FileAccess {
    private static final Set<AclEntryPermission> CHANGING = Set.of(
            AclEntryPermission.WRITE_DATA,
            AclEntryPermission.APPEND_DATA,
            AclEntryPermission.DELETE_CHILD,
            AclEntryPermission.WRITE_ACL);

    private record Acl(List<AclEntry> value) implements FileAttribute<List<AclEntry>> {
        @Override
        public String name() {
            return "acl:acl";
        }
    }

    private final UserPrincipal user;

    WindowsFileAccess() {
        NTSystem account = new NTSystem();
        try {
            user = FileSystems.getDefault()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(account.getDomain() + "\\" + account.getName());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look up the account " + account.getName(), e);
        }
    }

    @Override
    public FileAttribute<?> privateFile() {
        return new Acl(ownerOnly(/* isFolder= */ false));
    }

    @Override
    public FileAttribute<?> privateFolder() {
        return new Acl(ownerOnly(/* isFolder= */ true));
    }

    private List<AclEntry> ownerOnly(boolean isFolder) {
        return List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(user)
                .setPermissions(AclEntryPermission.values())
                .setFlags(isFolder ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of())
                .build());
    }

    @Override
    public void makeFolderPrivate(Path folder) throws IOException {
        keepPrivate(folder);
    }

    @Override
    public void keepPrivate(Path path) throws IOException {
        try {
            listOf(path).setAcl(ownerOnly(Files.isDirectory(path)));
        } catch (FileSystemException e) {
            // FAT has no lists. A data folder there is refused.
        }
    }

    /** Those who can change the user's profile, such as the system and the administrators, do not count. Their names vary by language. */
    @Override
    public boolean isWritableByOthers(Path path) throws IOException {
        if (listOf(path).getAcl().isEmpty()) return true; // how the JDK shows a missing list
        Set<UserPrincipal> others = writersOf(path);
        others.remove(user);
        others.removeAll(writersOf(Path.of(System.getProperty("user.home"))));
        return !others.isEmpty();
    }

    private static Set<UserPrincipal> writersOf(Path path) throws IOException {
        return listOf(path).getAcl().stream()
                .filter(entry -> entry.type() == AclEntryType.ALLOW
                        && !entry.flags().contains(AclEntryFlag.INHERIT_ONLY)
                        && !Collections.disjoint(entry.permissions(), CHANGING))
                .map(AclEntry::principal)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static AclFileAttributeView listOf(Path path) {
        return Files.getFileAttributeView(path, AclFileAttributeView.class);
    }

    @Override
    public String howToMakePrivate() {
        return "remove them under Properties > Security";
    }

    @Override
    public boolean isGroupFolder(Path folder) {
        return false;
    }

    @Override
    public boolean isExecutable(Path file) {
        return false;
    }
}
