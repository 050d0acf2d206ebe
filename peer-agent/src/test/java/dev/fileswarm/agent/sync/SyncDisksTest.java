package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real disks come and go in and under Anna's folder. {@code MountsTest} has the rules. */
@Tag("slow")
@Tag("sync")
@NullMarked
@Needs(Ability.MOUNT_TABLE)
class SyncDisksTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");
    private static final String EXFAT = "truncate -s 16M image && mkfs.exfat image";

    private final Set<String> mounted = new HashSet<>();

    @AfterEach
    void unmountAll() throws Exception {
        for (String point : List.copyOf(mounted)) unmount(point);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mkdir stick | --bind stick",
                "truncate -s 16M image && mkfs.ext4 -q image | -o loop image",
                EXFAT + " | -o loop,nonempty -t exfat-fuse image"
            })
    void the_files_of_an_unmounted_disk_wait_and_go_on_when_it_is_back(String format, String disk) throws Exception {
        assumeTrue(succeeds(format), "skipped: cannot run " + format);
        write("usb/hidden.txt", "under the disk");
        mount(disk, "docs/usb");
        assertThat(succeeds("rm -rf docs/usb/lost+found && printf photo > docs/usb/photo.txt"))
                .isTrue();
        shareWithBen();

        unmount("docs/usb");
        awaitState("anna", WatchStatus.State.HELD, "\"usb\", whose disk is not mounted");
        save("ben", "usb/new.txt", "new");
        await().until(() -> statusOf("anna").recent().getFirst().paths().contains("usb/new.txt"));
        save("anna", "a.txt", "goes on");
        awaitFile("ben", "a.txt", "goes on");
        assertThat(filesOf("ben")).containsOnlyKeys("a.txt", "sub/b.txt", "usb/photo.txt", "usb/new.txt");
        assertThat(filesOf("anna")).containsOnlyKeys("a.txt", "sub/b.txt", "usb/hidden.txt");

        mount(disk, "docs/usb");
        assertThat(awaitEqual(PAIR)).containsOnlyKeys("a.txt", "sub/b.txt", "usb/photo.txt", "usb/new.txt");
        assertThat(isExecutable("ben", "usb/photo.txt")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_disk_that_is_mounted_over_a_subfolder_waits_for_an_answer(boolean deletesMissing) throws Exception {
        shareWithBen();
        mount("-t tmpfs -o mode=755 tmpfs", "docs/sub");
        Files.writeString(docs.resolve("sub/foreign.txt"), "foreign");

        WatchStatus.Waiting cause = awaitState("anna", WatchStatus.State.HELD, "\"sub\", where a disk has been mounted")
                .unshared()
                .waiting()
                .getFirst();
        assertThat(cause.advice()).contains("--allow disk:sub", "--allow deletion:sub");
        anna().sync(joining("anna", false).allowing(List.of("deletion")), NOBODY);
        save("anna", "a.txt", "goes on");
        awaitFile("ben", "a.txt", "goes on");
        assertThat(filesOf("ben")).containsOnlyKeys("a.txt", "sub/b.txt");

        anna().sync(
                        joining("anna", false)
                                .allowing(List.of(Objects.requireNonNull(
                                        deletesMissing ? cause.allowDeletion() : cause.allow()))),
                        NOBODY);
        awaitFile("ben", "sub/foreign.txt", "foreign");
        assertThat(awaitEqual(PAIR).containsKey("sub/b.txt")).isEqualTo(!deletesMissing);
    }

    @Test
    void a_new_disk_at_a_known_mount_point_is_not_taken_for_the_former_one() throws Exception {
        mount("-t tmpfs -o mode=755 tmpfs", "docs/sub");
        Files.writeString(docs.resolve("sub/c.txt"), "sea");
        shareWithBen();
        agents.stop("anna");
        unmount("docs/sub");
        mount("-t tmpfs -o mode=755 tmpfs", "docs/sub");

        awaitState("anna", WatchStatus.State.HELD, "\"sub\", where another disk is mounted");
        assertThat(filesOf("ben")).containsOnlyKeys("a.txt", "sub/c.txt");
    }

    @Test
    void a_folder_on_exfat_is_plugged_in_again_and_only_its_users_changes_travel() throws Exception {
        assumeTrue(
                succeeds(EXFAT + " && mkdir stick && chmod +x docs/sub/b.txt"), "skipped: cannot make an exFAT disk");
        write("c.txt", "sea");
        write("other/d.txt", "dee");
        share(List.of("ben"), List.of());
        mount("-o loop -t exfat-fuse image", "stick");
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
        long version = statusOf("anna").version();

        agents.stop("ben");
        unmount("stick");
        mount("-o loop -t exfat-fuse image", "stick");
        // The disk numbers its files in the order in which they are used.
        assertThat(succeeds("cd stick/ben-docs && ls other/d.txt sub/b.txt a.txt"))
                .isTrue();
        awaitEqual(PAIR);
        assertThat(statusOf("anna").version()).isEqualTo(version);

        agents.stop("ben");
        unmount("stick");
        mount("-o loop -t exfat-fuse image", "stick");
        assertThat(succeeds("cd stick/ben-docs && rm c.txt && printf run > sub/b.txt && printf new > new.txt"))
                .isTrue();
        trees("ben");
        awaitFile("anna", "new.txt", "new");
        assertThat(awaitEqual(PAIR))
                .isEqualTo(Map.of("a.txt", "first", "other/d.txt", "dee", "sub/b.txt", "run", "new.txt", "new"));
        assertThat(filesOf("anna").keySet())
                .filteredOn(path -> isExecutable("anna", path))
                .containsExactly("sub/b.txt");

        save("anna", "a.txt", "again");
        awaitFile("ben", "a.txt", "again");
        Files.writeString(
                folderOf("ben").resolve("a.txt"), "AGAIN"); // mostly within the second that the disk has recorded
        awaitFile("anna", "a.txt", "AGAIN");
    }

    @Override
    Path folderOf(String machine) {
        return machine.equals("ben") && mounted.contains("stick")
                ? folder.resolve("stick/ben-docs")
                : super.folderOf(machine);
    }

    private void shareWithBen() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
    }

    private boolean isExecutable(String machine, String path) {
        return Files.isExecutable(folderOf(machine).resolve(path));
    }

    private void mount(String disk, String point) throws Exception {
        assumeTrue(succeeds("mount " + disk + " " + point), "skipped: cannot mount " + disk);
        mounted.add(point);
    }

    /** A driver in user space writes the image after the command has returned. */
    private void unmount(String point) throws Exception {
        await().until(() -> succeeds("umount " + point));
        mounted.remove(point);
        await().until(() -> succeeds("test ! -e image || test -z \"$(losetup -j image)\""));
    }

    private boolean succeeds(String script) throws Exception {
        return new ProcessBuilder("sh", "-c", script)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
