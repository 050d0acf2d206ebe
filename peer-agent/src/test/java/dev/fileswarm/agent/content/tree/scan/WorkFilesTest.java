package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that programs keep beside a document, as a watch and a sync see them. */
class WorkFilesTest {
    private static final String WAL = "377f0682002de218";

    @TempDir
    Path root;

    private boolean isLeftOut(String name) throws IOException {
        ScanOptions options = ScanOptions.DEFAULT.withoutEditorFiles();
        boolean bySync = new IgnoreRules(root, options)
                .reasonIfNew(name, Files.isDirectory(root.resolve(name)))
                .isPresent();
        assertThat(options.leavesOut(root, root.resolve(name))).as("a watch").isEqualTo(bySync);
        return bySync;
    }

    private void write(String name, String hex) throws IOException {
        Files.write(root.resolve(name), HexFormat.of().parseHex(hex));
    }

    @ParameterizedTest
    @CsvSource({
        "k.db-wal, " + WAL + ", true",
        "k.db-wal, 377f0683002de218, true",
        "k.db-wal, '', true",
        "k.db-journal, d9d505f920a163d7, true",
        "k.db-journal, 00000000000000000000000173656372, true",
        "k.db-shm, 18e22d0000000000, true",
        "travel-journal, 446179206f6e653a, false",
        "k.db, " + WAL + ", false"
    })
    void a_log_without_its_database_is_known_by_its_first_bytes(String name, String hex, boolean isLog)
            throws IOException {
        write(name, hex);

        assertThat(isLeftOut(name)).isEqualTo(isLog);
    }

    @Test
    void no_line_publishes_the_log_of_an_ignored_database() throws IOException {
        Files.writeString(root.resolve(ScanOptions.IGNORE_FILE), "!*\n*.db\n");
        Files.writeString(root.resolve("k.db"), "SQLite format 3\0");
        write("k.db-wal", WAL);

        assertThat(isLeftOut("k.db-wal")).isTrue();
    }

    @Test
    void a_database_is_unfinished_while_its_log_has_transactions() throws IOException {
        Path database = Files.writeString(root.resolve("k.db"), "SQLite format 3\0");
        write("k.db-wal", "");
        assertThat(new IncompleteFiles().reasonFor(database)).isEmpty();

        write("k.db-wal", WAL);
        assertThat(new IncompleteFiles().reasonFor(database)).contains("the database is open, or was not closed");
    }

    @ParameterizedTest
    @CsvSource({
        "~WRL0001.tmp, true",
        "~WRD3921.TMP, true",
        "~WRS{0A1B2C3D-0000-4000-8000-0123456789AB}.tmp, true",
        "ppt1A2B.tmp, true",
        "mso7F.tmp, true",
        "5C0E91A7.tmp, true",
        "plan.docx~RF1a2b3c4.TMP, true",
        "plan.docx.sb-1f2e3d4c-Ab9xYz, true",
        "k.db-mj1A2B3C94D, true",
        "notes.tmp, false",
        "pptx.tmp, false",
        "intro.sb-draft, false",
        "20270110, false"
    })
    void temporary_files_are_known_by_their_names(String name, boolean isTemporary) throws IOException {
        write(name, "00");

        assertThat(isLeftOut(name)).isEqualTo(isTemporary);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".ipynb_checkpoints",
                "plan.docx.sb-1f2e3d4c-Ab9xYz",
                ".TemporaryItems",
                "(A Document Being Saved By TextEdit 2)"
            })
    void temporary_folders_are_left_out_whole(String name) throws IOException {
        Files.createDirectory(root.resolve(name));

        assertThat(isLeftOut(name)).isTrue();
        assertThat(ScanOptions.DEFAULT.leavesOut(root, root.resolve(name)))
                .as("a push")
                .isFalse();
    }

    @Test
    void a_workbook_under_eight_digits_is_temporary_while_excel_works_beside_it() throws IOException {
        write("5C0E91A7", "504b030414000600");
        write("20270110", "446179206f6e653a");
        assertThat(isLeftOut("5C0E91A7")).isFalse();

        write("~$budget.xlsx", "00");
        assertThat(isLeftOut("5C0E91A7")).isTrue();
        assertThat(isLeftOut("20270110")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "report.docx, ~$report.docx, true",
        "reports.docx, ~$eports.docx, true",
        "Document.DOC, ~$cument.DOC, true",
        "annual report.rtf, ~$nual report.rtf, true",
        "annual budget.xlsx, ~$annual budget.xlsx, true",
        "annual talk.pptx, ~$annual talk.pptx, true",
        "a.txt, .~lock.a.txt#, true",
        "a-plan.docx, ~$plan.docx, false",
        "q1budget.xlsx, ~$budget.xlsx, false"
    })
    void a_lock_file_marks_its_document_as_open(String document, String lock, boolean isOpen) throws IOException {
        write(lock, "00");

        assertThat(WorkFiles.isOpenDocument(root.resolve(document))).isEqualTo(isOpen);
    }
}
