package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two writers get earlier files back with the commands that they have. */
@Tag("slow")
@Tag("history")
class HistoryTest extends TwoWritersFixture {
    /** Makes v2 to v5, whose {@code plan} has their numbers. v4 also deletes {@code train}. */
    private void takeTurns() throws IOException {
        for (int number = 2; number <= 5; number++) {
            boolean isBens = number % 2 == 0;
            Files.writeString((isBens ? bens : annas).resolve("plan"), "plan " + number + "\n");
            if (number == 4) Folders.deleteRecursively(bens.resolve("train"));
            ok(isBens ? push(ben, bens) : push(anna, annas));
            ok(isBens ? get(anna, annas) : get(ben, bens));
        }
    }

    private static String read(CommandLineRunner home, String reference, String... options) {
        Ran ran = run(home, options, "get", reference, "-o", "-", "--give-up-after", "5");
        ok(ran);
        return ran.out();
    }

    /** Runs the command that ends a note, with another target. */
    private static String follow(CommandLineRunner home, String notes) {
        Matcher advice = Pattern.compile("get --history (\\S+) -o").matcher(notes);
        assertThat(advice.find()).as(notes).isTrue();
        return read(home, advice.group(1), "--history");
    }

    @Test
    void each_writer_has_every_version_although_none_is_served() throws IOException {
        Map<?, ?> first = describe(annas);
        takeTurns();

        for (CommandLineRunner home : List.of(anna, ben)) {
            for (int number = 2; number <= 4; number++)
                assertThat(read(home, artifact + ":v" + number + "/plan")).isEqualTo("plan " + number + "\n");
            assertThat(home.run("versions", artifact + "/plan").out())
                    .containsPattern("v4 +changed +ben .* yes")
                    .containsPattern("v1 +added +anna .* yes");
            assertThat(home.run("versions", artifact + "/train").out())
                    .containsPattern("v4 +removed +ben")
                    .doesNotContain("v3");
            assertThat(home.run("status").out()).contains("history: ", "back to");
        }
        await().untilAsserted(
                        () -> assertThat(ok(ben.run("versions", artifact))).containsPattern("can restore: .*v2, v1"));
        ok(ben.run(
                "get",
                "--history",
                artifact + ":v1",
                "-o",
                folder.resolve("unserved").toString()));
        assertThat(describe(folder.resolve("unserved"))).isEqualTo(first);
        assertThat(ben.run("shares").out()).doesNotContain("unserved");
        ok(ben.run("get", artifact + ":v1", "-o", folder.resolve("old").toString()));
        assertThat(describe(folder.resolve("old"))).isEqualTo(first);
        ok(ben.run("get", artifact + ":v2", "-o", folder.resolve("old").toString()));
        assertThat(folder.resolve("old/plan")).hasContent("plan 2");
    }

    @Test
    void a_restored_path_is_an_edit_and_replaces_nothing_unasked() throws IOException {
        takeTurns();
        String[] into = {"--into", annas.toString()};

        ok(run(anna, into, "get", artifact + ":v3/train"));
        assertThat(failed(run(anna, into, "get", artifact + ":v2/plan"))).contains("--force");
        failed(run(annaTyping("n"), into, "get", artifact + ":v2/plan"));
        assertThat(ok(run(annaTyping("y"), into, "get", artifact + ":v2/plan"))).contains("Replace?");

        assertThat(ok(push(anna, annas, "--if-current"))).doesNotContain("warning");
        assertThat(ok(get(ben, bens))).contains("replaced \"plan\"");
        assertThat(bens.resolve("plan")).hasContent("plan 2");
        assertThat(bens.resolve("train/c")).hasContent("c");
    }

    @Test
    void a_tag_gives_its_version_a_source_and_others_are_told_who_can() throws IOException {
        takeTurns();
        CommandLineRunner cleo = homes.online("cleo");
        ok(anna.run("writers", artifact, "add", "cleo"));

        assertThat(failed(cleo.run("get", artifact + ":v2", "--give-up-after", "4")))
                .contains("ben has pushed", "tag " + artifact + ":v2");
        assertThat(ok(cleo.run("tag", artifact + ":v2", "wish", "--allow-no-source")))
                .contains("cannot rebuild", "ben has pushed");
        assertThat(ok(anna.run("tag", artifact + ":v2", "latest")))
                .contains("rebuilt")
                .doesNotContain("warning");
        homes.stop(anna);
        homes.start(anna, "anna");
        assertThat(read(cleo, artifact + "/plan")).isEqualTo("plan 2\n");
        assertThat(failed(cleo.onTerminal().typing("n\n").run("tag", artifact + ":v1", "latest")))
                .contains("Move the tag anyway?");
        assertThat(latest()).isEqualTo(2);
    }

    /** Pushes the folder as v2, keeps that state as {@code before}, and pushes a change as v3. */
    private void pushChange(String preparation, String change) throws Exception {
        shell("cd annas; " + preparation);
        ok(push(anna, annas));
        shell("cp -a annas before; cd annas; " + change);
        ok(push(anna, annas));
    }

    /** Writes the exact bytes of the patch since v2 to the file {@code patch}, and returns the notes and warnings. */
    private String savePatch(int status, String... options) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        List<String> command = Stream.concat(
                        Stream.of("diff", "--patch", artifact + ":v2", artifact), Stream.of(options))
                .toList();
        int actual = anna.execute(anna.surroundings(out, err), command);
        Files.write(folder.resolve("patch"), out.toByteArray());
        String notes = err.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(notes).isEqualTo(status);
        return notes;
    }

    @Test
    void git_and_patch_apply_the_changes_between_two_pushes() throws Exception {
        pushChange("""
        seq 100 > long; printf 'a\\r\\nb\\r\\n' > dos; printf 'caf\\351\\nx' > latin; touch void filled
        echo x | tee emptied moved to-link 'x y' > 'x\\y'; for l in link gone to-file; do ln -s plan $l; done""", """
        seq 3 104 | sed '20d; 24s/$/x/; 60i new' > long; printf 'a\\r\\nb\\n' > dos; printf 'caf\\351\\n\\374\\205' > latin
        ln -sf notes link; ln -sf notes to-link; rm -r void gone to-file train 'x\\y'; echo file > to-file; ln -s plan new-link
        echo >> plan; chmod +x notes; touch empty; : > emptied; echo x > filled; mv moved test; echo y > 'x y'
        echo text > 'a "b" ä'; echo text > ü; echo text > "$(printf 'tab\\tand\\nline')"; chmod +x long""");

        assertThat(savePatch(0)).doesNotContain("warning");
        shell("""
        cp -a before by-patch; (cd by-patch; patch -p1 --batch < ../patch); diff -r --no-dereference by-patch annas
        cd before; git init -q; git apply ../patch; rm -rf .git; diff -r --no-dereference . ../annas
        test -x notes -a -x long -a -x ../by-patch/notes -a -x ../by-patch/long""");

        assertThat(anna.run("diff", "--patch", "--json", artifact + ":v2/plan", artifact)
                        .out())
                .contains("\"patch\":", "+plan")
                .doesNotContain("long");
        String latin = anna.run("diff", "--patch", artifact + ":v2/latin", artifact, "--json")
                .out();
        assertThat(latin).doesNotContain("\"patch\":");
        assertThat(new String(
                        Base64.getDecoder().decode(latin.split("\"patchBase64\":\"|\"}", -1)[1]),
                        StandardCharsets.ISO_8859_1))
                .contains(" café\n", "+ü\u0085\n");
        assertThat(annaTyping("")
                        .run("diff", "--patch", artifact + ":v2", artifact)
                        .out())
                .contains(" caf\ufffd", "+\ufffd\ufffd", "b/ü");
    }

    @Test
    void an_incomplete_patch_fails_and_git_applies_none_of_it() throws Exception {
        pushChange("printf '\\0' > picture; mkdir drained; echo x > drained/x", """
        printf '\\0\\1' > picture; printf '\\377\\376a\\0' > utf16; seq 500000 > large; mkdir hollow; rm drained/x
        rm -r train plan; echo file > train; mkdir plan; echo x > plan/x""");

        assertThat(savePatch(1, "--quiet"))
                .contains("the patch leaves out 2 binary files (\"picture\", \"utf16\"), ")
                .contains("1 file over 2.0 MiB (\"large\"), 2 empty folders (\"drained\", \"hollow\")");
        assertThat(folder.resolve("patch")).content().contains("# binary or large file added: \"large\"");
        shell("""
        cd before; git init -q; if git apply ../patch; then exit 1; fi; test -f plan
        git apply --exclude=picture --exclude=utf16 --exclude=large ../patch; rm -rf .git
        for left in picture utf16 large hollow drained; do cp -a ../annas/$left .; done""");
        assertThat(describe(folder.resolve("before"))).isEqualTo(describe(annas));
        savePatch(1, "--include", "large");
        shell("cd before; git init -q; rm large; if git apply ../patch; then exit 1; fi");
        savePatch(0, "--include", "plan");
        savePatch(1, "--json");
        assertThat(folder.resolve("patch")).content().contains("\"omitted\":\"binary\"", "\"omitted\":5");
    }

    @Test
    void a_patch_goes_on_after_a_file_that_history_lacks_and_then_fails() throws Exception {
        pushChange("echo lost > notes", "echo new > notes; echo new > plan");
        Files.delete(keptBy(anna, "lost\n"));

        assertThat(savePatch(3, "--history")).contains("leaves out 1 missing file (\"notes\")");
        assertThat(folder.resolve("patch")).content().contains("+++ b/plan");
    }

    @Test
    void a_pruned_version_stays_and_a_removed_one_goes() throws IOException {
        takeTurns();
        homes.tracker()
                .intercept(request -> request.getTarget().endsWith("/versions/2")
                        ? FakeTracker.problem(404, "version-not-found", "No such version.")
                        : null);
        try {
            assertThat(failed(anna.run("get", artifact + ":v2/plan", "-o", "-")))
                    .contains("--history");
            assertThat(read(anna, artifact + ":v2/plan", "--history")).isEqualTo("plan 2\n");
        } finally {
            homes.tracker().away(false);
        }

        ok(anna.run("rm", artifact + ":v3", "--forget"));
        assertThat(failed(anna.run("get", "--history", artifact + ":v3/plan", "--json")))
                .contains("not-in-history");
        assertThat(keptBy(anna, "plan 3\n")).doesNotExist();
        assertThat(read(anna, artifact + ":v2/train/c", "--history")).isEqualTo("c");
        assertThat(keptBy(ben, "plan 3\n")).exists();
        ok(ben.run("withdraw", "--forget", bens.toString()));
        assertThat(keptBy(ben, "plan 3\n")).doesNotExist();
    }

    @Test
    void names_that_differ_by_case_have_their_own_histories() throws IOException {
        for (int number = 1; number <= 2; number++) {
            for (Map.Entry<String, String> named :
                    Map.of("Paper", "upper", "paper", "lower").entrySet()) {
                Path source = Files.createDirectories(folder.resolve(named.getValue()));
                Files.writeString(source.resolve("draft"), named.getKey() + " " + number);
                ok(anna.run("push", source.toString(), "anna/" + named.getKey()));
            }
        }
        assertThat(read(anna, "anna/Paper:v1/draft", "--history")).isEqualTo("Paper 1");

        ok(anna.run("rm", "anna/Paper", "--yes", "--forget"));

        assertThat(failed(anna.run("get", "--history", "anna/Paper:v1/draft", "--json")))
                .contains("not-in-history");
        assertThat(read(anna, "anna/paper:v1/draft", "--history")).isEqualTo("paper 1");
    }

    private Path keptBy(CommandLineRunner home, String text) throws IOException {
        return home.home()
                .resolve(
                        "store/history",
                        artifact.replace('/', '+'),
                        new StreamHasher()
                                .hash(Files.writeString(folder.resolve("sample"), text))
                                .toString());
    }

    @Test
    void damage_costs_only_its_entry() throws IOException {
        takeTurns();
        homes.stop(ben);
        Path log = Files.writeString(keptBy(ben, "plan 3\n"), "plan X\n").resolveSibling("log");
        Files.writeString(log, Files.readString(log).replace("\"number\":3", "\"number\":8") + "0123 torn");
        homes.start(ben, "ben");

        assertThat(failed(ben.run(
                        "get",
                        "--history",
                        keptBy(ben, "plan 3\n").getFileName().toString())))
                .contains("damaged");
        assertThat(read(ben, artifact + ":v1/plan", "--history")).isEqualTo("plan");
        assertThat(failed(ben.run("get", "--history", artifact + ":v2/plan")))
                .contains("damaged", "versions " + artifact + "/plan");
        String id = keptBy(ben, "plan 2\n").getFileName().toString().substring(0, 12);
        assertThat(ben.run("versions", artifact + "/plan").out()).contains(id);
        assertThat(read(ben, id, "--history")).isEqualTo("plan 2\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log.getParent())))
                .isEqualTo("rwx------");
    }

    @Test
    void an_update_says_how_to_get_back_a_replaced_file_and_a_discarded_edit() throws IOException {
        Path got = folder.resolve("got.pdf");
        String notes = "";
        for (String text : List.of("first scan", "second scan")) {
            ok(anna.run(
                    "offer", Files.writeString(folder.resolve("scan.pdf"), text).toString(), "--readers", "ben"));
            notes = ok(ben.run("get", "anna/scan.pdf", "-o", got.toString()));
        }
        assertThat(follow(ben, notes)).isEqualTo("first scan");

        Files.writeString(bens.resolve("plan"), "never pushed");
        assertThat(follow(ben, ok(get(ben, bens, "--force")))).isEqualTo("never pushed");
        assertThat(ben.run("versions", artifact + "/plan").out()).contains("discarded");
    }

    @Test
    void both_sides_of_a_conflict_are_kept_and_mine_is_not_pushed() throws IOException {
        Files.writeString(annas.resolve("plan"), "by anna");
        benPushesPlan();
        assertThat(failed(get(anna, annas))).contains("--keep-both");
        assertThat(ok(get(annaTyping("y"), annas))).contains("Keep both");
        Files.writeString(annas.resolve("plan"), "again");
        Files.delete(bens.resolve("plan"));
        ok(push(ben, bens));
        assertThat(get(anna, annas, "--keep-both", "--json").out()).contains("\"setAside\"", "plan (conflict, anna 2)");

        assertThat(annas.resolve("plan (conflict, anna)")).hasContent("by anna");
        assertThat(annas.resolve("plan (conflict, anna 2)")).hasContent("again");
        ok(push(anna, annas, "--if-current"));
        assertThat(latest()).isEqualTo(3);
    }

    @Test
    void an_update_of_another_part_loses_no_original() throws IOException {
        Files.writeString(bens.resolve("plan"), "edited before");
        for (String path : List.of("test/a", "train/c")) {
            Files.writeString(annas.resolve(path), "new " + path);
            ok(push(anna, annas));
            ok(get(ben, bens, "--include", path.substring(0, path.indexOf('/') + 1)));
        }
        for (String path : List.of("notes", "test/a", "train/c")) Files.writeString(bens.resolve(path), "edited after");

        ok(push(ben, bens));

        Map.of("plan", "plan", "notes", artifact, "test/a", "new test/a", "train/c", "new train/c")
                .forEach((path, text) -> assertThat(read(ben, artifact + ":v3/" + path, "--history"))
                        .isEqualTo(text));
    }

    @Test
    void a_writers_large_download_is_cached_on_another_file_system() throws Exception {
        Files.writeString(annas.resolve("ballast"), "x".repeat(5 << 20));
        ok(push(anna, annas));
        try (SmallDisk _ = SmallDisk.mount(Files.createDirectory(folder.resolve("disk")), 20_000)) {
            Path copy = folder.resolve("disk/copy");
            ok(ben.run("withdraw", "--forget", bens.toString()));
            Folders.deleteRecursively(bens);
            ok(get(ben, copy));
            Files.writeString(copy.resolve("plan"), "mine");
            Files.writeString(annas.resolve("test/a"), "hers");
            ok(push(anna, annas));
            ok(get(ben, copy));
            Files.delete(copy.resolve("train/c"));
            ok(push(ben, copy));
        }

        Map.of("plan", "plan", "test/a", "a", "train/c", "c")
                .forEach((path, text) -> assertThat(read(ben, artifact + ":v2/" + path, "--history"))
                        .isEqualTo(text));
    }

    @Test
    void a_folder_comes_back_as_a_tar_stream() throws Exception {
        takeTurns();
        Files.writeString(folder.resolve("old.tar"), read(anna, artifact + ":v1/train"));
        shell("tar xf old.tar");
        assertThat(folder.resolve("train/d")).hasContent("d");
    }

    @Test
    void a_save_right_after_a_push_of_a_large_tree_loses_nothing() throws IOException {
        for (int number = 0; number < 10_000; number++) Files.writeString(annas.resolve("test/" + number), "x");
        for (int number = 2; number <= 5; number++) {
            Files.writeString(annas.resolve("train/d"), "save " + number);
            ok(push(anna, annas));
        }

        for (int number = 3; number <= 4; number++)
            assertThat(read(anna, artifact + ":v" + number + "/train/d", "--history"))
                    .isEqualTo("save " + number);
    }
}
