package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A push or a sync does not drop or mix up what an artifact has, and fresh builds, checkpoints and fixes need no option. */
@Tag("slow")
@Tag("history")
class DroppedWorkTest extends TwoWritersFixture {
    @Test
    void an_older_working_copy_does_not_undo_a_colleagues_fix() throws IOException {
        benPushesPlan();
        failed(push(anna, annas));
        Files.writeString(annas.resolve("notes"), "by anna");

        assertThat(failed(push(anna, annas, "--json"))).contains("not-current", "plan", "--allow stale");
        assertThat(failed(push(annaTyping(""), annas))).contains("Push anyway?");
        assertThat(latest()).isEqualTo(2);

        ok(push(anna, annas, "--allow", "stale"));
        assertThat(latest()).isEqualTo(3);
    }

    @Test
    void nor_does_it_undo_a_fix_from_a_second_copy_on_the_same_machine() throws IOException {
        Path second = folder.resolve("second");
        ok(get(anna, second));
        Files.writeString(second.resolve("plan"), "fixed");
        ok(push(anna, second));
        Files.writeString(annas.resolve("notes"), "later");

        assertThat(failed(push(anna, annas))).contains("\"plan\"");
    }

    @Test
    void a_restored_backup_is_no_fresh_build() throws Exception {
        benPushesPlan();
        shell("cp -pR annas backup; mv annas lost; mv backup annas; echo edit > annas/notes");

        assertThat(failed(push(anna, annas))).contains("\"plan\"");

        ok(push(anna, annas, "--allow", "stale"));
        shell("cp -R parent/bens copy; rm -r parent/bens; mv copy parent/bens");
        assertThat(failed(push(ben, bens))).contains("\"notes\"");
    }

    @Test
    void a_fresh_build_replaces_a_colleagues_version_also_where_the_last_build_was() throws Exception {
        benPushesPlan();
        shell("cp -R annas dist; echo one > dist/app");
        assertThat(failed(push(annaTyping(""), folder.resolve("dist")))).contains("is not based on");
        ok(push(anna, folder.resolve("dist")));
        ok(push(ben, bens, "--allow", "stale"));

        shell("mv dist former; cp -R annas dist; echo two > dist/app");

        ok(push(anna, folder.resolve("dist")));
    }

    @Test
    void a_trainer_alternates_between_two_folders() throws Exception {
        for (int step = 0; step < 4; step++) {
            String slot = "slot" + step % 2;
            shell("mkdir -p %s; cp -R annas/. %1$s; echo %d > %1$s/weights; echo %1$s > %1$s/config"
                    .formatted(slot, step));
            ok(push(anna, folder.resolve(slot)));
        }
    }

    @Test
    void files_that_were_rolled_back_are_released_again_only_on_request() throws Exception {
        shell("echo broken > annas/app; cp -R annas rebuilt");
        ok(push(anna, annas));
        ok(anna.run("rollback", artifact));

        assertThat(failed(push(anna, annas))).contains(artifact + ":v2", "--allow rollback");
        assertThat(failed(push(ben, folder.resolve("rebuilt")))).contains("--allow rollback");
        assertThat(latest()).isEqualTo(1);

        shell("echo fixed > annas/app");
        ok(push(anna, annas));
        shell("echo broken > annas/app");
        assertThat(failed(push(anna, annas, "--dry-run"))).contains("--allow rollback");
        ok(push(anna, annas, "--allow", "rollback"));
        ok(push(anna, annas));
        assertThat(latest()).isEqualTo(4);
    }

    @Test
    void a_fix_follows_a_rollback_to_a_version_that_its_folder_never_had() throws Exception {
        shell("cp -R annas build; echo broken > build/app");
        Path build = folder.resolve("build");
        ok(push(ben, build));
        ok(anna.run("rollback", artifact));
        Files.writeString(build.resolve("app"), "fixed");

        ok(push(ben, build));
    }

    @Test
    void a_part_is_pushed_only_if_the_deletion_is_asked_for() throws IOException {
        Path part = folder.resolve("part");
        ok(get(ben, part, "--exclude", "train"));
        Files.writeString(part.resolve("plan"), "edited");

        assertThat(failed(push(ben, part))).contains("\"train/c\"", "--allow deletion");
        assertThat(failed(ben.run("push", part.toString(), artifact + ":beta"))).contains("only a part");
        failed(push(typing(ben, ""), part));
        assertThat(latest()).isOne();

        ok(push(ben, part, "--allow", "deletion"));
        Files.writeString(part.resolve("plan"), "edited again");
        ok(push(ben, part));
    }

    @Test
    void allowing_the_deletion_does_not_allow_undoing_a_fix() throws IOException {
        Path part = folder.resolve("part");
        ok(get(anna, part, "--exclude", "train"));
        benPushesPlan();

        assertThat(failed(push(anna, part, "--allow", "deletion"))).contains("\"plan\"", "--allow stale");
    }

    @Test
    void another_folder_of_a_public_artifacts_name_is_not_synced_into_it() throws IOException {
        String name = artifact.substring("anna/".length());
        Path other = Files.createDirectory(folder.resolve(name));
        Files.writeString(other.resolve("salaries"), "private");

        assertThat(failed(anna.run("sync", other.toString(), "--with", "ben", "--keep-both")))
                .contains("every machine can read", "sync " + other + " " + name + "-2 --with ben");
        failed(anna.run("sync", other.toString(), "--keep-both"));
        assertThat(failed(anna.run("sync", other.toString(), artifact))).contains("every machine can read");
        assertThat(other.toFile().list()).containsExactly("salaries");
        assertThat(latest()).isOne();

        ok(anna.run("sync", other.toString(), name + "-2", "--with", "ben"));
        ok(anna.run("withdraw", other.toString()));
    }
}
