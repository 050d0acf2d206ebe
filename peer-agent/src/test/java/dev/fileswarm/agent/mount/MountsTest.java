package dev.fileswarm.agent.mount;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.mount.MountStatus;
import dev.fileswarm.agent.watch.WatchFixture;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which version a mount shows, and what it refuses. */
@Tag("slow")
@Tag("mounts")
class MountsTest extends MountFixture {
    @Test
    void a_mount_keeps_its_version_and_its_unchanged_files_outlast_a_push_in_place() throws Exception {
        push();
        mount();
        assertReadable(small(1));
        byte[] former = Files.readAllBytes(data.resolve(small(1)));
        write(small(1), new byte[5]);
        write("a-new.bin", new byte[5]);
        push();

        assertReadable("large.bin", small(150));
        assertThat(point.resolve(small(1))).hasBinaryContent(former);
        assertThat(point.resolve("a-new.bin")).doesNotExist();
        assertThatThrownBy(this::mount).hasMessageContaining("shows anna/data:v1 already");
    }

    @Test
    void a_synced_folder_is_followed_and_an_open_file_keeps_its_own_bytes() throws Exception {
        sync();
        assertThat(mount(with(request(""), request("").follows(), true, 1 << 30))
                        .follows())
                .isEqualTo("latest");
        await().until(() -> status().prefetchedBytes().equals(status().sizeBytes()));
        byte[] former = Files.readAllBytes(data.resolve("large.bin"));
        assertReadable(small(1));

        try (InputStream changed = Files.newInputStream(point.resolve("large.bin"));
                InputStream deleted = Files.newInputStream(point.resolve(small(2)))) {
            assertThat(changed.readNBytes(10)).isEqualTo(Arrays.copyOf(former, 10));
            write(small(1), TestTree.randomBytes(-5, SMALL_BYTES));
            write("large.bin", TestTree.randomBytes(-6, 100));
            Files.delete(data.resolve(small(2)));

            await().untilAsserted(() -> {
                assertReadable("large.bin", small(1));
                assertThat(point.resolve(small(2))).doesNotExist();
            });
            assertThat(Arrays.mismatch(changed.readAllBytes(), Arrays.copyOfRange(former, 10, former.length)))
                    .isEqualTo(-1);
            assertThat(deleted.readAllBytes()).isEqualTo(TestTree.randomBytes(2, SMALL_BYTES));
            assertThat(shell("ls -A mounted")).isEqualTo("large.bin\nsmall\n");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothing_can_be_changed(boolean follows) throws Exception {
        push();
        mount(with(request(""), follows, false, 1 << 30));

        for (String command : List.of(
                "touch new",
                "echo x > large.bin",
                "rm large.bin",
                "mv large.bin other",
                "mkdir new",
                "chmod 600 large.bin",
                "ln -s a b"))
            assertThat(shell("cd mounted; ! sh -c '" + command + "'"))
                    .as(command)
                    .contains("Read-only file system");
        assertReadable("large.bin");
    }

    @Test
    void a_single_file_is_shown_in_a_folder_and_a_repeated_request_changes_nothing() throws Exception {
        push();
        MountStatus mounted = mount(request(small(3)));

        assertThat(shell("ls mounted; cmp mounted/003.bin data/small/003.bin; test ! -e mounted/004.bin"))
                .isEqualTo("003.bin\n");
        assertThat(mounted.sizeBytes()).isEqualTo(SMALL_BYTES);
        assertThat(mount(request(small(3)))).isEqualTo(mounted);
    }

    @Test
    void withdrawing_does_not_wait_for_an_open_file_and_is_final() throws Exception {
        push();
        Files.createDirectory(point);
        mount();

        try (InputStream open = Files.newInputStream(point.resolve("large.bin"))) {
            mounts("ben").unmount(point.toString());
            assertThat(point).isEmptyDirectory();
            assertThatThrownBy(open::readAllBytes).isInstanceOf(IOException.class);
        } catch (IOException ofClosing) {
            assertThat(ofClosing).hasMessageContaining("not connected");
        }
        agents.stop("ben");
        assertThat(mounts("ben").list()).isEmpty();
        assertThat(StoreFile.MOUNT_CACHE.in(HomeFile.STORE.in(agents.home("ben"))))
                .doesNotExist();
    }

    @Test
    void the_status_knows_of_another_programs_unmount() throws Exception {
        push();
        mount();
        shell("fusermount3 -u mounted");

        assertThat(status().mounted()).isFalse();
        assertThat(mount().mounted()).isTrue();
        assertReadable(small(1));
    }

    @Test
    void a_mount_hides_no_files_and_shows_no_link_to_outside() throws Exception {
        shell("ln -s ../large.bin data/small/up");
        push();

        assertThatThrownBy(() -> mount(request("").at(data, newest()))).hasMessageContaining("not an empty folder");
        assertThatThrownBy(() -> mount(request("").at(agents.home("ben").resolve("m"), newest())))
                .hasMessageContaining("home");
        assertThatThrownBy(() -> mount(request("small"))).hasMessageContaining("outside the tree");
        assertThatThrownBy(() -> mount(request("absent"))).hasMessageContaining("has no file or folder");
        assertThat(mounts("ben").list()).isEmpty();
        assertThat(point).doesNotExist();
    }

    @Test
    void a_mount_is_not_shared_by_accident_nor_are_private_files_from_it() throws Exception {
        sync();
        AgentInternals.of(agents.agent("ben")).watches().start(WatchFixture.FAST);
        Path project = Files.createDirectory(folder.resolve("project"));
        point = project.toRealPath().resolve("mounted");
        mount();
        TreesService ben = agents.agent("ben").trees();

        for (Path path : List.of(project, point, point.resolve("small"))) {
            assertThatThrownBy(() -> ben.push(
                            PushRequest.of(path, PushTarget.parse("copy")).build(), NOBODY))
                    .hasMessageContaining("is a mount");
            assertThatThrownBy(() -> ben.sync(
                            new SyncRequest(path.toString(), PushTarget.parse("copy"), List.of(), List.of(), false),
                            NOBODY))
                    .hasMessageContaining("is a mount");
        }
        Files.writeString(project.resolve(".fileswarmignore"), "mounted\n");
        PushRequest push = PushRequest.of(project, PushTarget.parse("copy")).build();
        assertThat(ben.push(push, NOBODY).version().files()).isOne();

        Files.copy(point.resolve(small(120)), project.resolve("taken.bin"));
        assertThatThrownBy(() -> ben.push(push, NOBODY)).hasMessageContaining("private anna/data");
    }
}
