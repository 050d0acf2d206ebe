package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.NameCollision;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TreeScannerTest extends ScanFixture {
    private static final ScanOptions FOLLOW = ScanOptions.DEFAULT.withLinks(SymbolicLinkPolicy.FOLLOW);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void a_random_folder_gives_the_metadata_of_its_tree(long seed) throws Exception {
        TestTree tree = TestTree.random(seed);
        tree.writeFolder(source);
        TreeMetadata expected = tree.writeMetadata(folder.resolve("expected"));

        ScanResult result = scan();

        assertThat(result.id()).isEqualTo(tree.id());
        assertThat(result.body()).isEqualTo(tree.body());
        assertThat(result.bytesRead()).isEqualTo(result.summary().totalFileBytes());
        assertThat(latest.blockHashes()).hasSameBinaryContentAs(expected.blockHashes());
        assertThat(TestTree.describe(latest.folder()))
                .containsOnlyKeys("index", "block-hashes", "identities", "keyless-4");
        try (TreeIndex index = TreeIndex.open(latest.index());
                FileIdentityTable identities = FileIdentityTable.openReadOnly(latest.identities())) {
            for (TreeEntry.File file : index.files()) {
                assertThat(identities.get(file.number())).contains(FileIdentity.of(source.resolve(file.path())));
            }
        }
    }

    @Test
    void an_empty_folder_is_a_tree() throws Exception {
        Files.createDirectory(source);

        assertThat(scan().id()).isEqualTo(new TestTree().id());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 9 * MIB + 5})
    @Needs(Ability.SYMBOLIC_LINKS)
    void a_file_named_through_a_link_is_a_single_file_tree_with_the_name_of_the_link(int size) throws Exception {
        byte[] bytes = TestTree.randomBytes(1, size);
        Files.createSymbolicLink(source, Files.write(folder.resolve("blob"), bytes));

        ScanResult result = scan();

        assertThat(result.id()).isEqualTo(TestTree.singleFile("source", bytes).id());
        assertThat(result.body()).isEqualTo(TestTree.idOf(bytes));
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void what_is_left_out_is_counted_and_named_by_reason() throws Exception {
        new TestTree()
                .folder(".git")
                .file(".git/HEAD", "x")
                .file(".fileswarmignore", "*.log\n/build/\n")
                .folder("build")
                .file("build/out", "x")
                .file("a.log", "x")
                .file("a.tmp", "x")
                .file("key", "x")
                .folder("sub")
                .file("sub/.fileswarmignore", "!keep.*\n/local")
                .file("sub/.git", "gitdir: elsewhere")
                .folder("sub/build")
                .file("sub/keep.log", "x")
                .file("sub/keep.tmp", "x")
                .file("sub/local", "x")
                .writeFolder(source);
        shell("mkfifo pipe");
        ScanOptions options =
                ScanOptions.DEFAULT.withExcludes(List.of("*.tmp")).withOwnFiles(source.resolve("key")::equals);

        assertThat(listedPaths(options))
                .containsExactly(".fileswarmignore", "sub", "sub/.fileswarmignore", "sub/build", "sub/keep.log");
        assertThat(scan(options).summary().leftOut())
                .isEqualTo(Map.of(
                        LeftOutReason.VERSION_CONTROL, new PathSample(2, List.of(".git", "sub/.git")),
                        LeftOutReason.IGNORED, new PathSample(3, List.of("a.log", "build", "sub/local")),
                        LeftOutReason.EXCLUDED, new PathSample(2, List.of("a.tmp", "sub/keep.tmp")),
                        LeftOutReason.OWN_FILE, new PathSample(1, List.of("key")),
                        LeftOutReason.SPECIAL_FILE, new PathSample(1, List.of("pipe"))));
    }

    @Test
    void only_the_first_left_out_paths_are_kept() throws Exception {
        TestTree tree = new TestTree();
        for (int number = 10; number < 40; number++) tree.folder("x" + number);
        tree.writeFolder(source);

        ScanSummary summary =
                scan(ScanOptions.DEFAULT.withExcludes(List.of("x*"))).summary();

        assertThat(summary.leftOut().get(LeftOutReason.EXCLUDED).count()).isEqualTo(30);
        assertThat(summary.leftOut().get(LeftOutReason.EXCLUDED).paths())
                .hasSize(20)
                .startsWith("x10");
    }

    @Test
    void metadata_that_is_written_inside_the_source_is_left_out() throws Exception {
        TestTree tree = new TestTree().file("a", "x");
        TreeMetadata inside = new TreeMetadata(tree.writeFolder(source).resolve("metadata"));

        assertThat(TreeScanner.scan(source, ScanOptions.DEFAULT, inside, null, HashProgress.NONE)
                        .id())
                .isEqualTo(tree.id());
    }

    @Test
    void a_dry_run_lists_and_sums_up_what_a_scan_takes() throws Exception {
        new TestTree().folder("a").file("a/b", "xyz").link("c", "a").writeFolder(source);
        List<ListedEntry> listed = new ArrayList<>();

        ScanSummary summary = TreeScanner.dryRun(source, ScanOptions.DEFAULT, listed::add);

        assertThat(listed)
                .containsExactly(
                        new ListedEntry("a", FileStatus.Kind.FOLDER, 0),
                        new ListedEntry("a/b", FileStatus.Kind.FILE, 3),
                        new ListedEntry("c", FileStatus.Kind.LINK, 0));
        assertThat(summary)
                .isEqualTo(new ScanSummary(
                        false,
                        1,
                        1,
                        1,
                        3,
                        Map.of(),
                        PathSample.NONE,
                        PathSample.NONE,
                        PathSample.NONE,
                        PathSample.NONE,
                        PathSample.NONE,
                        List.of(),
                        false))
                .isEqualTo(scan().summary());
    }

    @Test
    void likely_secrets_are_reported_but_templates_and_certificates_are_not() throws Exception {
        new TestTree()
                .file(".env", "A=1")
                .file(".env.example", "A=")
                .file(".env.production", "A=2")
                .file("ca.pem", "-----BEGIN CERTIFICATE-----")
                .file("id_ed25519", "x")
                .file("id_ed25519.pub", "x")
                .file("server.pem", "-----BEGIN EC PRIVATE KEY-----")
                .writeFolder(source);

        assertThat(scan().summary().likelySecrets().paths())
                .containsExactly(".env", ".env.production", "id_ed25519", "server.pem");
    }

    @Test
    void a_private_key_is_reported_under_any_name_but_code_that_parses_keys_is_not() throws Exception {
        String header = "-----BEGIN OPENSSH PRIVATE KEY-----";
        new TestTree()
                .file("account.json", "{\"private_key\": \"" + header + "\\nb3Bl\"}")
                .file("deploy", header + "\r\nb3Bl\r\n")
                .file("parser.py", "START = b'" + header + "'\nLINE = '" + header + "\\n'\n")
                .file("putty", "PuTTY-User-Key-File-3: ssh-ed25519\n")
                .file("signing.asc", "-----BEGIN PGP PRIVATE KEY BLOCK-----\n\nlQ")
                .writeFolder(source);

        assertThat(scan().summary().likelySecrets().paths())
                .containsExactly("account.json", "deploy", "putty", "signing.asc");
    }

    @Test
    void tokens_are_reported_by_file_name_or_form_but_placeholders_and_identifiers_are_not() throws Exception {
        String random = "aB3dE5gH7".repeat(4);
        new TestTree()
                .file(".npmrc", "//registry.example/:_authToken=npm_" + random)
                .file("aws", "id = AKIA" + "B2C3".repeat(4) + "\n")
                .file("aws.md", "AKIA" + "B2C3B2C3BEXAMPLE")
                .file("ci.yml", "token: ghp_" + random + "\n")
                .file("code.py", "hf_hub_download_with_a_very_long_name_indeed(task-" + random + ")")
                .file("hub", "hf_" + random.substring(2))
                .file("hub.md", "HF_TOKEN=hf_" + "x".repeat(34))
                .file("run.json", "{\"key\":\"sk-proj-" + random + random + "\"}")
                .file("token", "opaque")
                .file("tokenizer.json", "{}")
                .writeFolder(source);

        assertThat(scan().summary().likelySecrets().paths())
                .containsExactly(".npmrc", "aws", "ci.yml", "hub", "run.json", "token");
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void the_mode_that_the_safetensors_library_sets_is_not_reported() throws Exception {
        new TestTree().file("model.safetensors", "x").file("notes", "x").writeFolder(source);
        Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (String name : List.of("model.safetensors", "notes"))
            Files.setPosixFilePermissions(source.resolve(name), PosixFilePermissions.fromString("rw-------"));

        assertThat(scan().summary().restricted().paths()).containsExactly("notes");
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void entries_that_fewer_users_may_read_than_their_folder_are_reported() throws Exception {
        new TestTree()
                .folder("closed")
                .file("closed/as-its-folder", "x")
                .file("group-only", "x")
                .folder("lost+found")
                .file("open", "x")
                .writeFolder(source);
        Map<String, String> modes = Map.of(
                "", "rwxr-xr-x",
                "closed", "rwx------",
                "closed/as-its-folder", "rw-------",
                "group-only", "rw-r-----",
                "lost+found", "rwx------",
                "open", "r--r--r--");
        for (Map.Entry<String, String> mode : modes.entrySet()) {
            Files.setPosixFilePermissions(
                    source.resolve(mode.getKey()), PosixFilePermissions.fromString(mode.getValue()));
        }

        assertThat(scan().summary().restricted().paths()).containsExactly("closed/", "group-only");
    }

    @Test
    void colliding_names_are_reported() throws Exception {
        Files.createFile(folder.resolve("Probe"));
        assumeFalse(Files.exists(folder.resolve("probe")), "the file system ignores case");
        new TestTree().file("A", "x").file("a", "y").writeFolder(source);

        assertThat(scan().summary().collisions()).containsExactly(new NameCollision("A", "a", NameCollision.Kind.CASE));
    }

    @Test
    void a_link_that_leaves_the_folder_is_refused_kept_or_followed() throws Exception {
        new TestTree().executable("blob", "weights").writeFolder(folder.resolve("blobs"));
        TestTree links = new TestTree().link("all", "../blobs").link("model", "../blobs/blob");
        links.writeFolder(source);
        TestTree followed =
                new TestTree().folder("all").executable("all/blob", "weights").executable("model", "weights");

        assertThat(assertFails(this::scan, ScanException.Kind.OUTSIDE_LINK, "all")
                        .advice())
                .contains("--follow-links", "--outside-links");
        ScanResult kept = scan(ScanOptions.DEFAULT.withLinks(SymbolicLinkPolicy.KEEP_OUTSIDE));
        assertThat(kept.id()).isEqualTo(links.id());
        assertThat(kept.summary().hasOutsideLinks()).isTrue();
        assertThat(scan(FOLLOW).id()).isEqualTo(followed.id());
    }

    @Test
    void following_fails_on_a_loop_or_a_broken_link_unless_it_is_excluded() throws Exception {
        new TestTree()
                .folder("a")
                .link("a/up", "..")
                .link("b", "missing")
                .link("c", "c")
                .writeFolder(source);

        assertFails(() -> scan(FOLLOW), ScanException.Kind.LINK_LOOP, "a/up");
        assertFails(() -> scan(FOLLOW.withExcludes(List.of("up"))), ScanException.Kind.BROKEN_LINK, "b");
        assertFails(() -> scan(FOLLOW.withExcludes(List.of("up", "b"))), ScanException.Kind.BROKEN_LINK, "c");
        assertThat(listedPaths(FOLLOW.withExcludes(List.of("up", "b", "c")))).containsExactly("a");
    }

    @Test
    void own_files_are_not_reached_through_a_link_or_by_name() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "secret");
        new TestTree().link("innocent", "../key").writeFolder(source);
        ScanOptions options = FOLLOW.withOwnFiles(key::equals);

        assertThat(listedPaths(options)).isEmpty();
        assertThatThrownBy(() -> TreeScanner.dryRun(key, options, _ -> {})).hasMessageContaining("own files");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_name_or_target_that_is_not_utf8_fails_unless_it_is_excluded() throws Exception {
        assumeFalse(Platform.isMac(), "APFS refuses names that are not UTF-8");
        new TestTree().file("valid\ufffd", "x").writeFolder(source);
        shell("touch \"$(printf 'caf\\351.txt')\"; ln -s \"$(printf '\\351')\" link");

        assertThatThrownBy(this::scan).hasMessageContaining("caf\ufffd.txt\": its name is not valid UTF-8");
        assertFails(
                () -> scan(ScanOptions.DEFAULT.withExcludes(List.of("caf*"))), ScanException.Kind.INVALID_NAME, "link");
        assertThat(listedPaths(ScanOptions.DEFAULT.withExcludes(List.of("caf*", "link"))))
                .containsExactly("valid\ufffd");
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "folder"})
    @Needs(Ability.FILE_MODES)
    void an_unreadable_entry_fails_by_name(String name) throws Exception {
        new TestTree().file("file", "").folder("folder").writeFolder(source);
        Files.setPosixFilePermissions(source.resolve(name), Set.of());
        assumeFalse(Files.isReadable(source.resolve(name)), "root reads everything");

        assertThat(assertFails(this::scan, ScanException.Kind.UNREADABLE, name))
                .hasMessageEndingWith(": permission denied");
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "large", "small"})
    void a_file_that_changes_during_the_scan_fails_it_and_no_metadata_remains(String name) throws Exception {
        new TestTree()
                .file("empty", "")
                .file("large", new byte[MIB])
                .file("small", "x")
                .writeFolder(source);
        TreeMetadata into = new TreeMetadata(folder.resolve("metadata"));
        HashProgress writer = (_, _) -> overwrite(source.resolve(name));

        assertFails(
                () -> TreeScanner.scan(source, ScanOptions.DEFAULT, into, null, writer),
                ScanException.Kind.CHANGED,
                name);
        assertThat(into.folder()).isEmptyDirectory();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_huge_ignore_file_is_refused_unread() throws Exception {
        Files.createDirectories(source);
        shell("truncate -s 3G .fileswarmignore");

        assertThat(assertFails(this::scan, ScanException.Kind.INVALID_IGNORE_FILE, ".fileswarmignore"))
                .hasMessageContaining("1 MiB");
    }

    @Test
    void ignore_files_count_with_those_above_them_and_all_together() throws Exception {
        String names = "name\r\n".repeat(25_000);
        new TestTree().file(".fileswarmignore", names).writeFolder(source);
        Files.writeString(Files.createDirectory(source.resolve("a")).resolve(".fileswarmignore"), names);
        scan();

        Files.writeString(source.resolve("a/.fileswarmignore"), names + "*");
        assertFails(this::scan, ScanException.Kind.INVALID_IGNORE_FILE, "a/.fileswarmignore");

        for (String name : List.of("a", "b", "c", "d", "e"))
            Files.writeString(
                    Files.createDirectories(source.resolve(name)).resolve(".fileswarmignore"), "#".repeat(850_000));
        assertThat(assertFails(this::scan, ScanException.Kind.OVER_LIMIT, "")).hasMessageContaining("4 MiB");
    }

    @Test
    void a_windows_path_in_an_ignore_file_is_refused_instead_of_matching_nothing() throws Exception {
        new TestTree().file(".fileswarmignore", "# C:\\data\n\\#a\nb\\\\c\n").writeFolder(source);
        scan();

        Files.writeString(source.resolve(".fileswarmignore"), "data\\patients");
        assertThat(assertFails(this::scan, ScanException.Kind.INVALID_IGNORE_FILE, ".fileswarmignore"))
                .hasMessageContaining("write / between folders");
    }

    @Test
    void folders_may_be_nested_up_to_the_limit() throws Exception {
        Path deepest = Files.createDirectories(source.resolve("d/".repeat(TreeLimits.MAX_DEPTH)));
        Files.writeString(deepest.resolve("file"), "text");
        assertThat(scan().bytesRead()).isEqualTo(4);

        Files.createDirectory(deepest.resolve("d"));
        assertThat(assertFails(this::scan, ScanException.Kind.OVER_LIMIT, "d")).hasMessageContaining("256 levels");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_missing_source_a_pipe_and_a_malformed_ignore_file_fail_by_name() throws Exception {
        assertFails(this::scan, ScanException.Kind.NOT_FOUND, "");

        new TestTree().file(".fileswarmignore", "secret[").writeFolder(source);
        shell("mkfifo pipe");

        assertThat(assertFails(this::scan, ScanException.Kind.INVALID_IGNORE_FILE, ".fileswarmignore"))
                .hasMessageContaining("\"secret[\"");
        assertFails(
                () -> TreeScanner.dryRun(source.resolve("pipe"), ScanOptions.DEFAULT, _ -> {}),
                ScanException.Kind.NOT_SHAREABLE,
                "pipe");
    }

    @Test
    void an_interrupt_ends_the_scan() throws Exception {
        new TestTree().file("a", "x").writeFolder(source);
        Thread.currentThread().interrupt();

        assertThatThrownBy(this::scan).isInstanceOf(InterruptedException.class);
    }

    private ScanException assertFails(ThrowingCallable scan, ScanException.Kind kind, String path) {
        ScanException failure =
                assertThatExceptionOfType(ScanException.class).isThrownBy(scan).actual();
        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(failure.getMessage()).contains('"' + source.resolve(path).toString() + '"');
        return failure;
    }

    private static void overwrite(Path file) {
        try {
            Files.writeString(file, "y");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
