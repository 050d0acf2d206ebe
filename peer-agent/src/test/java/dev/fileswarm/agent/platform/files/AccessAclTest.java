package dev.fileswarm.agent.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Needs(Ability.ACCESS_LISTS)
@EnabledOnOs(OS.LINUX)
class AccessAclTest {
    /** The version, and then {@code user::rw-,user:1234:rw-,group::---,mask::rw-,other::---}. */
    private static final byte[] SHARED_WITH_ONE_USER = HexFormat.ofDelimiter(" ")
            .parseHex("02 00 00 00 01 00 06 00 ff ff ff ff 02 00 06 00 d2 04 00 00 04 00 00 00 ff ff ff ff"
                    + " 10 00 06 00 ff ff ff ff 20 00 00 00 ff ff ff ff");

    private final FileAccess access = FileAccess.current();

    @Test
    void the_access_bits_of_a_setgid_folder_are_set_without_chmod(@TempDir Path shared) throws IOException {
        access.setMode(shared, 02755);

        assumeTrue(AccessAcl.set(shared, 0750), "skipped: the file system has no ACLs");
        assertThat(access.modeOf(shared)).isEqualTo(02750);
        access.setPermissions(shared, 0775);
        assertThat(access.modeOf(shared)).isEqualTo(02775);
    }

    @Test
    void a_replaced_file_passes_on_its_acl(@TempDir Path folder) throws IOException {
        Path target = Files.createFile(folder.resolve("target"));
        assumeTrue(AccessAcl.write(target, SHARED_WITH_ONE_USER), "skipped: the file system has no ACLs");
        Path ofTree = Files.createFile(folder.resolve("of a tree"));

        Permissions.inherit(ofTree, target, /* isExecutable= */ false, 0777);
        Permissions.replaceKeeping(Files.createFile(folder.resolve("plain")), target);

        assertThat(AccessAcl.read(ofTree)).isEqualTo(SHARED_WITH_ONE_USER);
        assertThat(AccessAcl.read(target)).isEqualTo(SHARED_WITH_ONE_USER);
    }

    @Test
    void a_replaced_file_without_an_acl_admits_nobody_through_the_new_one(@TempDir Path folder) throws IOException {
        Path target = Files.createFile(folder.resolve("target"));
        access.setMode(target, 0640);
        Path staged = Files.createFile(folder.resolve("staged"));
        assumeTrue(AccessAcl.write(staged, SHARED_WITH_ONE_USER), "skipped: the file system has no ACLs");

        Permissions.replaceKeeping(staged, target);

        assertThat(AccessAcl.read(target)).isEmpty();
        assertThat(access.modeOf(target)).isEqualTo(0640);
    }
}
