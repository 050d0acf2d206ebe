package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.MustBeClosed;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.FolderFuzzer;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.staging.Spare;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("rollouts")
@Needs(Ability.INOTIFY)
class SpareTest extends SubscriberFixture {
    private Path spare;

    /** The random edits give files the name of a private key. */
    @Override
    public ArtifactVersion push(String text) throws Exception {
        Files.writeString(source.resolve("name"), text);
        return agents.push(PushRequest.of(source, PushTarget.parse("app"))
                        .allowed(List.of("deletion", "secret"))
                        .build())
                .version();
    }

    @BeforeEach
    void pruneAVersion() throws Exception {
        FolderFuzzer.fill(source.resolve("work"));
        FolderFuzzer.pad(source.resolve("padding"), Spare.MIN_ENTRIES);
        spare = into.resolve(".fileswarm/metadata/spare/content");
        subscribe(1, null);
        rollOut("one");
        rollOut("two");
        awaitVersions("v2");
        assertThat(spare.resolve("work/a/a/a/a")).exists();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void a_version_equals_a_new_one_whatever_was_done_to_the_spare(long seed) throws Exception {
        FolderFuzzer edits = new FolderFuzzer(seed);
        for (int round = 0; round < 12; round++) {
            edits.apply(source.resolve("work"));
            for (int edit = 0; edit < round % 4 && Files.exists(spare.resolve("work")); edit++)
                edits.apply(spare.resolve("work"));
            rollOut("round " + round);
            assertLikeNew();
        }
    }

    @Test
    void an_unchanged_folder_is_reused_and_no_other_gets_new_contents() throws Exception {
        try (SecureDirectoryStream<Path> unchanged = hold("work/b");
                SecureDirectoryStream<Path> above = hold("work/a");
                SecureDirectoryStream<Path> root = hold("")) {
            rollOut("three");
            Files.writeString(source.resolve("work/a/a/a/a"), "changed");
            rollOut("four");

            assertThat(unchanged
                            .getFileAttributeView(BasicFileAttributeView.class)
                            .readAttributes()
                            .fileKey())
                    .isEqualTo(Files.getAttribute(version(4).resolve("work/b"), "fileKey"));
            assertThat(above.iterator()).isExhausted();
            assertThat(root.iterator()).isExhausted();
            assertLikeNew();
        }
    }

    @Test
    void it_has_only_files_of_the_live_version() throws Exception {
        Files.delete(source.resolve("work/a/a/a/a"));
        Files.writeString(source.resolve("work/b/a/d"), "changed");
        rollOut("three");
        try (Stream<Path> paths = Files.walk(spare)) {
            assertThat(paths.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(
                                    Files.isSameFile(file, version(3).resolve(spare.relativize(file))))
                            .isTrue());
        }
    }

    @Test
    void what_the_user_has_added_or_edited_stays_in_the_pruned_version() throws Exception {
        Files.writeString(version(2).resolve("work/a/a/added"), "mine");
        edit(version(2).resolve("padding/f0"), "PADDING");
        rollOut("three");
        assertLikeNew();

        rollOut("four");
        assertLikeNew();
        assertThat(version(2).resolve("work/a/a/added")).hasContent("mine");
        assertThat(version(2).resolve("padding/f0")).hasContent("PADDING");
    }

    @Test
    void an_edited_file_does_not_cost_the_other_files_their_links() throws Exception {
        Path weights = Files.createLink(folder.resolve("weights"), version(2).resolve("weights"));
        edit(version(2).resolve("work/a/a/a/a"), "");
        rollOut("three");
        assertLikeNew();
        assertThat(Files.isSameFile(weights, version(3).resolve("weights"))).isTrue();
    }

    @Test
    void the_same_holds_if_the_first_try_fails_before_it_has_a_chunk() throws Exception {
        Files.delete(source.resolve("weights"));
        rollOut("three");
        Path padding = Files.createLink(folder.resolve("padding"), version(3).resolve("padding/f0"));
        edit(version(3).resolve("work/a/a/a/a"), "edited");
        rollOut("four");
        assertLikeNew();
        assertThat(Files.isSameFile(padding, version(4).resolve("padding/f0"))).isTrue();
    }

    @Test
    void a_folder_that_was_moved_away_and_linked_keeps_its_files() throws Exception {
        Path moved = Files.move(version(2).resolve("work"), folder.resolve("moved"));
        Files.createSymbolicLink(version(2).resolve("work"), moved);
        rollOut("three");
        assertLikeNew();
        assertThat(TestTree.describe(moved)).isEqualTo(TestTree.describe(source.resolve("work")));
    }

    @Test
    void tightened_and_inherited_modes_reach_the_next_version() throws Exception {
        Files.setAttribute(version(2).resolve("work/a"), "unix:mode", 0700);
        rollOut("three");
        assertThat(modeOf(version(3).resolve("work/a"))).isEqualTo(0700);

        Files.setAttribute(into.resolve("versions"), "unix:mode", 02755);
        rollOut("four");
        assertThat(modeOf(version(4).resolve("work/b/b")))
                .isEqualTo(modeOf(version(4)))
                .isGreaterThan(02000);
    }

    @Test
    void it_may_be_damaged_or_deleted() throws Exception {
        Files.write(
                spare.resolveSibling("content.stamps"), new byte[] {0, 0, 0, 1, 0, 0, 127}, StandardOpenOption.WRITE);
        rollOut("three");
        assertLikeNew();
        Folders.deleteRecursively(spare.getParent());
        rollOut("four");
        assertLikeNew();
    }

    @Test
    void it_goes_when_hard_links_are_turned_off() throws Exception {
        ben().subscribe(Subscription.of(
                APP,
                into.toString(),
                new StorageOptions(1, null, false, /* noHardLinks= */ true),
                WorkloadOptions.NONE));
        TestAgent.until("the deletion", () -> Files.notExists(spare.getParent()));
    }

    @Test
    void it_goes_with_the_subscription() throws Exception {
        ben().unsubscribe(APP);
        TestAgent.until("the deletion", () -> Files.notExists(spare.getParent()));
    }

    /** As a program does that the agent cannot see. */
    @MustBeClosed
    @SuppressWarnings("StreamResourceLeak") // the check does not see through the cast
    private SecureDirectoryStream<Path> hold(String path) throws IOException {
        return (SecureDirectoryStream<Path>) Files.newDirectoryStream(version(2).resolve(path));
    }

    private void assertLikeNew() throws IOException {
        Path live = into.resolve("current").toRealPath();
        assertThat(TestTree.describe(live)).isEqualTo(TestTree.describe(source));
        try (Stream<Path> paths = Files.walk(live)) {
            for (Path path : paths.filter(found -> !Files.isSymbolicLink(found)).toList()) {
                if (Files.isDirectory(path))
                    assertThat(modeOf(path)).as("%s", path).isEqualTo(modeOf(live));
                else assertThat(modeOf(path) & 0222).as("%s", path).isZero();
            }
        }
    }

    private static int modeOf(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode") & 07777;
    }
}
