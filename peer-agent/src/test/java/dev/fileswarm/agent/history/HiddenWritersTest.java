package dev.fileswarm.agent.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.displaced.Displacement;
import dev.fileswarm.agent.content.tree.displaced.Expectation;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.displaced.Journals;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Intake;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.ForeignFiles;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.File;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An update replaces a file of another account, about which the kernel tells this one nothing. The test's own descriptor stands for the
 * other account's program, since no search counts this process.
 */
@Needs(Ability.PROCESS_DETAILS)
class HiddenWritersTest {
    private static final ArtifactId DOCS = ArtifactId.parse("anna/docs");

    @TempDir
    Path folder;

    private Path root;
    private Path file;
    private ContentId former;
    private HistoryStore store;
    private Journals journals;

    @BeforeEach
    void start() throws Throwable {
        ForeignFiles.refuseLeases();
        root = Files.createDirectory(folder.toRealPath().resolve("docs"));
        file = Files.writeString(root.resolve("log"), "first");
        former = new StreamHasher().hash(file);
        Path home = folder.resolve("home");
        store = new HistoryStore(
                home, HistorySize.DEFAULT, DiskRoom.withoutReserve(), InstantSource.system(), List::of);
        journals = new Journals(home);
    }

    @AfterEach
    void stop() throws Throwable {
        ForeignFiles.allowLeases();
    }

    private void update() throws Exception {
        Path next = Files.writeString(folder.resolve("staged"), "second");
        Expectation expected = new Expectation(
                "log",
                "log",
                EntryText.ofChange(new PathEntry.File(former, false, 0)),
                EntryText.ofChange(new PathEntry.File(new StreamHasher().hash(next), false, 0)),
                Expectation.stampOf(FileIdentity.of(file)),
                /* isFormer= */ true,
                /* isConflict= */ false);
        try (Journal journal = journals.begin(root, false, new Journal.Terms(DOCS, 1, true, false, "ben", true))) {
            Displacement displacement = new Displacement(journal);
            displacement.expect(0, expected);
            displacement.begin();
            displacement.write(0, expected, next, (_, _) -> {});
            settlementOf(journal).run(/* isComplete= */ true);
        }
    }

    private Settlement settlementOf(Journal journal) {
        Intake.Originals none = new Intake.Originals() {
            @Override
            public boolean has(TreeEntry.File original) {
                return false;
            }

            @Override
            public boolean preserve(TreeEntry.File original, Path target) {
                return false;
            }
        };
        return new Settlement(journal, store, none, null);
    }

    private void lookAgain() throws Exception {
        journals.recover(root, journal -> settlementOf(journal).run(/* isComplete= */ false));
    }

    private String[] names() {
        return root.toFile().list();
    }

    @Test
    void later_writes_become_a_conflict_copy_and_spare_history() throws Exception {
        ForeignFiles.giveAway(file);
        try (OutputStream program = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            update();
            lookAgain();
            assertThat(names()).noneMatch(name -> name.contains("conflict"));

            program.write(" more".getBytes(StandardCharsets.UTF_8));
            lookAgain();
            program.write(" last".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(names()).containsExactlyInAnyOrder("log", "log (conflict from ben)");
        assertThat(file).hasContent("second");
        assertThat(root.resolve("log (conflict from ben)")).hasContent("first more last");
        assertThat(store.fileOf(DOCS, former)).hasContent("first");
        assertThat(journals.abandonedTargets()).isEmpty();
    }

    @Test
    void a_former_file_that_stays_unchanged_for_a_week_goes() throws Exception {
        ForeignFiles.giveAway(file);
        update();
        lookAgain();
        assertThat(names()).hasSize(2);

        for (File journal :
                StoreFile.DISPLACED.in(folder.resolve("home")).toFile().listFiles())
            Files.setLastModifiedTime(
                    journal.toPath(), FileTime.from(Instant.now().minus(8, ChronoUnit.DAYS)));
        lookAgain();

        assertThat(names()).containsExactly("log");
        assertThat(store.records(DOCS).files()).hasSize(1);
        assertThat(journals.abandonedTargets()).isEmpty();
    }

    @Test
    void a_file_of_this_account_leaves_at_once_whoever_may_write_it() throws Exception {
        FileAccess.current().setPermissions(file, 0666);
        long inode = FileIdentity.of(file).inode();

        update();

        assertThat(names()).containsExactly("log");
        assertThat(FileIdentity.of(store.fileOf(DOCS, former)).inode()).isEqualTo(inode);
    }
}
