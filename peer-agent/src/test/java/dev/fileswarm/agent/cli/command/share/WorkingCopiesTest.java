package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("watches")
class WorkingCopiesTest extends TwoWritersFixture {
    @Test
    void two_writers_take_turns_and_keep_their_edits() throws IOException {
        benPushesPlan();
        Files.writeString(annas.resolve("notes"), "by anna");
        Files.writeString(annas.resolve("new"), "by anna");
        Files.delete(annas.resolve("test/a"));
        assertThat(annas.resolve("train/c").toFile().setExecutable(true)).isTrue();

        assertThat(ok(get(anna, annas)))
                .contains("changes to \"notes\", \"train/c\"", "deletion of \"test/a\"", "added: \"new\"");
        assertThat(ok(push(anna, annas, "--if-current"))).doesNotContain("warning");
        ok(get(ben, bens));

        assertThat(describe(bens)).isEqualTo(describe(annas)).doesNotContainKey("test/a");
        assertThat(bens.resolve("plan")).hasContent("by ben");
        assertThat(bens.resolve("notes")).hasContent("by anna");
    }

    @Test
    void a_conflict_names_every_file_changes_nothing_and_ends_when_the_files_are_moved_away() throws IOException {
        List<String> names = List.of("notes", "plan", "test/a", "test/b", "train/c", "train/d");
        for (String name : names) {
            Files.writeString(bens.resolve(name), "by ben");
            Files.writeString(annas.resolve(name), "by anna");
        }
        ok(push(ben, bens));
        Map<String, String> before = describe(annas);

        assertThat(failed(get(anna, annas))).contains(names);
        assertThat(describe(annas)).isEqualTo(before);

        for (String name : names) Files.move(annas.resolve(name), annas.resolve(name + ".mine"));
        assertThat(ok(get(anna, annas))).contains("restored the deleted \"notes\"");
        assertThat(describe(annas)).containsAllEntriesOf(describe(bens));
    }

    @Test
    void a_deleted_folder_comes_back_only_with_the_file_that_was_added_to_it() throws IOException {
        Files.writeString(bens.resolve("test/new"), "by ben");
        ok(push(ben, bens));
        Folders.deleteRecursively(annas.resolve("test"));
        Folders.deleteRecursively(annas.resolve("train"));

        ok(get(anna, annas));

        assertThat(annas.resolve("test").toFile().list()).containsExactly("new");
        assertThat(annas.resolve("train")).doesNotExist();
    }

    @Test
    void a_change_that_a_push_may_drop_stays_available() throws IOException {
        benPushesPlan();
        Files.writeString(annas.resolve("notes"), "by anna");

        assertThat(failed(push(anna, annas)))
                .contains("ben has pushed", "\"plan\"")
                .doesNotContain("\"notes\"");
        ok(push(anna, annas, "--allow", "stale"));
        assertThat(ok(get(ben, bens)))
                .contains("lacks the changes that you have pushed as v2", "kept your changes to \"plan\"");
        assertThat(bens.resolve("plan")).hasContent("by ben");
        assertThat(bens.resolve("notes")).hasContent("by anna");

        ok(get(ben, bens, "--force"));
        ok(anna.run("get", artifact + ":v2", "-o", folder.resolve("v2").toString(), "--give-up-after", "20"));
        assertThat(folder.resolve("v2/plan")).hasContent("by ben");
    }

    @Test
    void history_keeps_a_dropped_change_that_is_edited_again() throws IOException {
        benPushesPlan();
        Files.writeString(annas.resolve("notes"), "by anna");
        ok(push(anna, annas, "--allow", "stale"));
        ok(get(ben, bens));
        Files.writeString(bens.resolve("plan"), "by ben, later");
        ok(push(ben, bens));

        ok(ben.run(
                "get", "--history", artifact + ":v2", "-o", folder.resolve("v2").toString()));

        assertThat(folder.resolve("v2/plan")).hasContent("by ben");
    }

    @Test
    void without_an_ancestor_an_update_replaces_nothing_that_was_pushed_from_here() throws IOException {
        benPushesPlan();
        Files.writeString(annas.resolve("notes"), "by anna");
        ok(push(anna, annas, "--allow", "stale"));
        homes.stop(ben);
        Folders.deleteRecursively(StoreFile.HISTORY.in(HomeFile.STORE.in(ben.home())));
        homes.start(ben, "ben");

        assertThat(failed(get(ben, bens))).contains("does not build on v2", "\"notes\", \"plan\"");
        assertThat(bens.resolve("plan")).hasContent("by ben");
    }

    @Test
    void status_and_shares_name_a_conflict_copy_until_it_is_gone() throws IOException {
        benPushesPlan();
        Files.writeString(annas.resolve("plan"), "by anna");
        ok(get(anna, annas, "--keep-both"));
        homes.stop(anna);

        assertThat(anna.run("status").err()).contains("has conflict copies: \"plan (conflict, anna)\"");
        assertThat(anna.run("shares", "--json").out()).contains("\"conflicts\"", "plan (conflict, anna)");
        Files.delete(annas.resolve("plan (conflict, anna)"));
        assertThat(anna.run("status").err()).doesNotContain("conflict");
        homes.start(anna, "anna");
    }

    @Test
    void a_terminal_is_asked_before_it_drops_a_change() throws IOException {
        benPushesPlan();

        assertThat(failed(push(annaTyping(""), annas)))
                .contains("\"plan\"", "Push anyway?", "get " + artifact + " -o " + annas);
        assertThat(latest()).isEqualTo(2);
        assertThat(ok(push(annaTyping("y"), annas))).containsOnlyOnce("\"plan\"");
        assertThat(latest()).isEqualTo(3);
    }

    @Test
    void a_dry_run_finds_what_the_push_would_drop() throws IOException {
        benPushesPlan();

        assertThat(failed(push(anna, annas, "--dry-run"))).contains("\"plan\"");
        assertThat(failed(push(anna, annas, "--dry-run", "--if-current"))).contains("\"plan\"");
        assertThat(latest()).isEqualTo(2);
    }

    @Test
    void a_damaged_record_costs_no_file_and_force_replaces_it() throws IOException {
        Files.writeString(bens.resolve("notes"), "by ben");
        try (Stream<Path> files = Files.walk(ben.home().resolve("store/working-copies"))) {
            for (Path index : files.filter(file -> file.endsWith("index")).toList()) Files.delete(index);
        }

        assertThat(failed(get(ben, bens))).contains("\"notes\"");
        assertThat(bens.resolve("notes")).hasContent("by ben");

        ok(get(ben, bens, "--force"));
        benPushesPlan();
        Files.delete(bens.resolve("notes"));
        assertThat(ok(get(ben, bens))).contains("kept your deletion");
    }

    @Test
    void a_change_that_was_merged_by_hand_is_not_dropped() throws IOException {
        benPushesPlan();
        Files.writeString(annas.resolve("plan"), "by ben");
        Files.writeString(annas.resolve("notes"), "by anna");

        ok(push(anna, annas, "--if-current"));
        ok(get(ben, bens));

        assertThat(describe(bens)).isEqualTo(describe(annas));
    }

    @Test
    void if_current_fails_for_a_push_that_arrives_just_before_its_own() throws IOException {
        Files.writeString(bens.resolve("plan"), "by ben");
        Files.writeString(annas.resolve("notes"), "by anna");
        ok(ben.run("push", bens.toString(), artifact + ":draft"));
        AtomicReference<RecordedRequest> bensMove = new AtomicReference<>();
        homes.tracker().intercept(request -> {
            if (request.getMethod().equals("PUT") && request.getTarget().endsWith("/tags/latest")) {
                bensMove.set(request);
                return FakeTracker.problem(403, "not-allowed", "Held back.");
            }
            if (request.getMethod().equals("POST") && request.getTarget().endsWith("/versions"))
                homes.tracker().respond(bensMove.get());
            return null;
        });
        try {
            failed(ben.run("tag", artifact + ":draft", "latest"));

            assertThat(failed(push(anna, annas, "--if-current", "--json")))
                    .contains("not-current", "plan")
                    .doesNotContain("unknown whether");
            assertThat(latest()).isEqualTo(2);
        } finally {
            homes.tracker().away(false);
        }
    }

    @Test
    void pushing_a_part_or_an_unrelated_folder_names_what_would_go() throws IOException {
        Path part = folder.resolve("part");
        ok(get(ben, part, "--include", "train/"));
        Path unrelated = copy(bens, folder.resolve("unrelated"));
        Files.delete(unrelated.resolve("plan"));

        assertThat(failed(push(ben, part, "--if-current")))
                .contains("only a part", "\"notes\", \"plan\", \"test/a\", \"test/b\"");
        assertThat(failed(push(ben, unrelated, "--if-current"))).contains("is not based on", "\"plan\"");
    }

    @Test
    void an_exclusion_that_drops_another_writers_file_is_named() throws IOException {
        Files.writeString(bens.resolve("run.log"), "by ben");
        ok(push(ben, bens));
        ok(get(anna, annas));

        assertThat(failed(push(anna, annas, "--exclude", "*.log"))).contains("ben has pushed: \"run.log\"");
        ok(push(anna, annas, "--exclude", "*.log", "--allow", "deletion"));
        assertThat(failed(get(ben, bens))).contains("run.log");
    }

    @Test
    void a_folder_that_is_fetched_in_two_parts_follows_the_version() throws IOException {
        Path parts = folder.resolve("parts");
        for (String part : List.of("train/", "test/")) ok(get(ben, parts, "--include", part));
        for (String name : List.of("test/a", "train/c", "notes", "plan")) Files.delete(annas.resolve(name));
        ok(push(anna, annas, "--allow", "deletion"));

        for (String part : List.of("train/", "test/")) ok(get(ben, parts, "--include", part));

        assertThat(describe(parts)).isEqualTo(describe(annas));
    }

    @Test
    void a_withdrawn_a_moved_and_a_copied_folder_are_updated() throws IOException {
        Path copied = copy(bens, folder.resolve("copied"));
        ok(ben.run("withdraw", bens.toString()));
        Path moved = Files.move(bens.getParent(), folder.resolve("renamed")).resolve("bens");
        Files.writeString(moved.resolve("plan"), "by ben");
        Files.delete(annas.resolve("test/a"));
        ok(push(anna, annas));

        ok(get(ben, moved));
        ok(get(ben, copied));

        assertThat(moved.resolve("test/a")).doesNotExist();
        assertThat(moved.resolve("plan")).hasContent("by ben");
        assertThat(describe(copied)).isEqualTo(describe(annas));
    }

    @Test
    void private_files_become_public_only_if_that_is_allowed() throws IOException {
        String cohort = "anna/cohort" + count;
        Path study = new TestTree()
                .folder("patients")
                .folder("patients/scans")
                .file("patients/scans/1", cohort)
                .folder("patients/flyer")
                .file("patients/flyer/text", "hello")
                .writeFolder(folder.resolve("study"));
        Path patients = study.resolve("patients");
        ok(anna.run("push", patients.toString(), cohort, "--readers", "ben", "--exclude", "flyer"));
        ok(ben.run("get", cohort, "-o", folder.resolve("received").toString()));
        Path copied = copy(folder.resolve("received"), folder.resolve("copied"));
        ok(anna.run("withdraw", cohort));

        assertThat(failed(anna.run("push", patients.toString())))
                .contains("patients " + cohort + " --exclude flyer", "--allow private");
        for (Path path : List.of(study, patients.resolve("scans"), copied))
            assertThat(failed(anna.run("push", path.toString(), "--json"))).contains("private-files", cohort);
        assertThat(failed(ben.run("push", folder.resolve("received").toString())))
                .contains(cohort);
        String flyer = patients.resolve("flyer").toString();
        assertThat(failed(anna.run("push", flyer))).contains("left out").doesNotContain("private");
        assertThat(ok(anna.run("push", flyer, "--allow", flyer))).doesNotContain("private");

        assertThat(failed(annaTyping("n").run("push", patients.toString(), "open")))
                .contains("private " + cohort, "Push anyway?");
        assertThat(failed(anna.run("push", patients.toString(), "open"))).contains("private " + cohort);
        ok(anna.run("push", patients.toString(), "open", "--allow", "private", "--exclude", "flyer"));
        assertThat(ok(anna.run("push", patients.toString(), "open"))).doesNotContain("warning");
    }

    @Test
    void a_private_folder_is_noticed_inside_a_public_one_and_in_an_edited_copy() throws IOException {
        Path staff = new TestTree()
                .file("salaries", artifact.repeat(9))
                .file("licence", "terms")
                .writeFolder(folder.resolve("staff"));
        ok(anna.run("push", staff.toString(), "payroll", "--readers", "ben"));
        Path copied = copy(staff, folder.resolve("edited-copy"));
        Files.move(copied.resolve("licence"), annas.resolve("licence"));
        assertThat(ok(push(anna, annas))).doesNotContain("warning");
        Files.move(staff, annas.resolve("staff"));

        assertThat(failed(annaTyping("n").run("push", copied.toString()))).contains("private anna/payroll: salaries");
        assertThat(failed(push(anna, annas))).contains("private anna/payroll", "--allow staff/salaries");
        ok(push(anna, annas, "--allow", "staff/salaries"));
        assertThat(ok(push(anna, annas))).doesNotContain("warning");
    }

    @Test
    void a_terminal_is_asked_before_a_forgotten_name_makes_a_second_artifact() {
        assertThat(failed(annaTyping("n").run("push", annas.toString())))
                .contains("working copy of " + artifact, "new artifact anna/annas");
    }

    @Test
    void a_pushed_deletion_that_another_writer_undoes_is_named() throws IOException {
        Files.delete(bens.resolve("plan"));
        ok(push(ben, bens));
        ok(push(anna, annas, "--allow", "stale"));

        assertThat(ok(get(ben, bens)))
                .contains("lacks the changes that you have pushed as v2", "kept your deletion of \"plan\"");
    }

    @Test
    void a_folder_is_private_as_soon_as_its_artifact_has_readers() throws IOException {
        Path other = new TestTree().file("text", "other").writeFolder(folder.resolve("other"));
        ok(push(anna, other, "--readers", "ben", "--allow", "deletion"));

        assertThat(failed(anna.run("push", annas.toString()))).contains("private " + artifact);
    }

    @Test
    void shares_says_how_to_serve_a_renamed_folder_again() throws IOException {
        Path renamed = Files.move(annas, folder.resolve("renamed"));
        assertThat(ok(annaTyping("").run("shares"))).contains(annas + " is missing", "push NEW-PATH " + artifact);

        ok(push(anna, renamed));

        assertThat(ok(annaTyping("").run("shares"))).doesNotContain(annas + " is missing");
    }

    @Test
    void a_forgotten_exclusion_still_applies() {
        ok(push(anna, annas, "--exclude", "test"));

        assertThat(ok(push(anna, annas))).contains("as in the last push: --exclude test");
        assertThat(ok(push(anna, annas, "--exclude", "/test/"))).doesNotContain("warning");
        assertThat(anna.run("ls", artifact).out()).contains("train/c").doesNotContain("test/a");
    }

    @Test
    void a_terminal_proposes_the_artifact_of_a_working_copy() throws IOException {
        Files.writeString(bens.resolve("plan"), "by ben");

        assertThat(failed(typing(ben, "n\nn").run("push", bens.toString())))
                .containsSubsequence("Push to " + artifact + "?", "new artifact ben/bens", "Push anyway?");
        assertThat(latest()).isEqualTo(1);
        assertThat(ok(typing(ben, "y").run("push", bens.toString()))).doesNotContain("warning");
        assertThat(latest()).isEqualTo(2);

        ok(ben.run("push", bens.toString(), artifact + ":draft"));
        assertThat(ok(typing(ben, "y").run("push", bens.toString()))).contains("Push to " + artifact + ":draft?");
    }

    @Test
    void no_artifact_is_proposed_to_a_reader_or_for_a_subfolder() {
        Path part = folder.resolve("part");
        ok(ben.run("get", artifact + "/test", "-o", part.toString()));
        assertThat(typing(ben, "n").run("push", part.toString()).err()).doesNotContain("Push to");

        ok(anna.run("writers", artifact, "remove", "ben"));
        assertThat(failed(typing(ben, "n").run("push", bens.toString()))).doesNotContain("Push to");
    }

    @Test
    void the_owners_inbox_tells_once_of_a_writers_newest_push() throws IOException {
        assertThat(annaTyping("").run("inbox").out()).doesNotContain(artifact + ":");
        benPushesPlan();
        Files.writeString(bens.resolve("plan"), "again");
        ok(push(ben, bens, "-m", "new plan"));

        assertThat(annaTyping("").run("inbox").out())
                .containsOnlyOnce("ben pushed " + artifact + ":")
                .contains(artifact + ":v3", "new plan", "get " + artifact);
        assertThat(annaTyping("").run("inbox").out()).doesNotContain(artifact + ":");

        Files.writeString(bens.resolve("plan"), "for a script");
        ok(push(ben, bens));
        var script = anna.run("inbox");
        assertThat(script.out()).doesNotContain("ben pushed");
        assertThat(script.err()).contains("ben pushed " + artifact + ":v4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_data_of_a_cancelled_update_can_be_deleted_later(boolean isByPath) throws IOException {
        Files.writeString(annas.resolve("big"), artifact.repeat(300_000));
        ok(push(anna, annas));
        assertThat(failed(get(ben, bens, "--confirm-at", "50%"))).contains("partial data is kept");

        assertThat(ok(ben.run("cancel", bens.toString()))).contains("cancel " + bens + " --delete");
        assertThat(bens.getParent().toFile().list()).hasSizeGreaterThan(1);
        var deleted = ben.run("cancel", isByPath ? bens.toString() : "--all", "--delete");

        assertThat(ok(deleted)).contains("deleted the partial data of " + bens);
        assertThat(deleted.out()).doesNotContain(bens.toString());
        assertThat(bens.getParent().toFile().list()).containsExactly("bens");
        assertThat(bens.resolve("plan")).hasContent("plan");
        assertThat(failed(ben.run("cancel", bens.toString(), "--delete"))).contains("no such download");
    }
}
