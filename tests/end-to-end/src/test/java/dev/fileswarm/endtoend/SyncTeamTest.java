package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server, its owner's laptop and a colleague, on the command line. */
@Tag("slow")
@Tag("sync")
class SyncTeamTest {
    @TempDir
    Path folder;

    private static void awaitStatus(Fileswarm machine, String text) {
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(machine.run("status").err()).contains(text));
    }

    @Test
    void a_laptop_takes_a_part_pauses_and_goes_back_to_a_time() throws IOException {
        try (Network network = Network.start(folder)) {
            network.peers("anna", "ben", "vault");
            Fileswarm anna = network.home("anna");
            Fileswarm ben = network.home("ben");
            Path lab = network.folder("files/lab");
            Path bens = folder.resolve("bens");
            Path vaults = folder.resolve("vaults");
            Path film = network.file("lab/results/film.dat", 9 << 20, 1);
            Path original = Files.copy(film, folder.resolve("original"));
            Files.writeString(Files.createDirectory(lab.resolve("papers")).resolve("draft.md"), "first");
            assertThat(anna.run("sync", lab.toString(), "--with", "ben", "--readers", "vault")
                            .expect(0)
                            .err())
                    .contains("back up");
            awaitStatus(anna, "only here");
            assertThat(anna.run("stop").expect(0).err()).contains("no other member has all of your changes");
            network.peer("anna");

            network.home("vault")
                    .run("sync", vaults.toString(), "anna/lab", "--wait")
                    .expect(0);
            Instant then = Instant.now();
            network.file("lab/results/film.dat", 9 << 20, 2);
            assertThat(anna.run("sync", lab.toString(), "--wait").expect(0).err())
                    .contains("vault has your changes", "ben lacks your changes: has not joined");
            assertThat(vaults.resolve("results/film.dat")).hasSameBinaryContentAs(film);
            Files.move(lab.resolve("results"), lab.resolve("final"));
            await().atMost(Fileswarm.TIMEOUT).until(() -> Files.exists(vaults.resolve("final/film.dat")));
            assertThat(ben.run("search", "--paths", "film").expect(0).out())
                    .contains("anna/lab/final/film.dat")
                    .doesNotContain("results");
            anna.run("withdraw", "--forget", "anna/lab:v2");

            assertThat(anna.run("pause", "--all").expect(0).out()).contains("paused the sync of");
            assertThat(anna.run("sync", lab.toString(), "--wait").expect(1).err())
                    .contains("is paused", "resume");
            ben.run("sync", bens.toString(), "anna/lab", "--include", "papers", "--wait")
                    .expect(0);
            assertThat(bens.resolve("final")).doesNotExist();
            await().atMost(Fileswarm.TIMEOUT)
                    .untilAsserted(() -> assertThat(ben.run("sync", bens.toString(), "--members")
                                    .expect(0)
                                    .out())
                            .containsPattern("anna +owner +\\S+ +paused since")
                            .containsPattern("ben +writer +v\\d+ +has its part")
                            .containsPattern("vault +reader +v\\d+ +has everything"));

            String place = bens.resolve("final").toString();
            Path aside = folder.resolve("aside");
            assertThat(ben.run("get", "--at", then.toString(), place).expect(1).err())
                    .contains("lies outside this machine's part");
            assertThat(ben.run("get", "--at", then.toString(), place, "-o", aside.toString())
                            .expect(0)
                            .err())
                    .contains("that is v", "the path was then \"results\"");
            assertThat(aside.resolve("film.dat")).hasSameBinaryContentAs(original);

            anna.run("resume", lab.toString()).expect(0);
            ben.run("sync", bens.toString(), "--include", "*", "--wait").expect(0);
            assertThat(ben.run("get", "--at", then.toString(), place, "--dry-run")
                            .expect(0)
                            .out())
                    .contains("would add 0 files and replace 1");
            ben.run("get", "--at", then.toString(), place).expect(1);
            assertThat(ben.run("get", "--at", then.toString(), place, "--force")
                            .expect(0)
                            .err())
                    .contains("to undo this");
            await().atMost(Fileswarm.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(lab.resolve("final/film.dat")).hasSameBinaryContentAs(original));
        }
    }

    @Test
    void a_laptop_with_a_part_fetches_in_place_loses_no_moved_file_and_is_told_who_lacks_its_change()
            throws IOException {
        try (Network network = Network.start(folder)) {
            network.peers("anna", "ben");
            Fileswarm anna = network.home("anna");
            Fileswarm ben = network.home("ben");
            Path lab = network.folder("files/lab");
            Path bens = folder.resolve("bens");
            for (String name : List.of("papers/a.md", "papers/gone.md", "raw/scan.dat"))
                network.file("lab/" + name, 10, name.length());
            anna.run("sync", lab.toString(), "--with", "ben").expect(0);
            Instant then = Instant.now();
            Files.move(lab.resolve("papers"), lab.resolve("articles"));
            anna.run("sync", lab.toString(), "--wait").expect(1); // published, but Ben has not joined
            Files.delete(lab.resolve("articles/gone.md"));
            anna.run("sync", lab.toString(), "--wait").expect(1);
            ben.run("sync", bens.toString(), "anna/lab", "--include", "/articles", "--wait")
                    .expect(0);

            assertThat(ben.run("get", "--at", then.toString(), bens.toString(), "--force", "--delete")
                            .expect(1)
                            .err())
                    .contains("\"papers/a.md\", which has moved into this machine's part");
            assertThat(bens.resolve("articles/a.md")).exists();

            String scan = bens.resolve("raw/scan.dat").toString();
            assertThat(ben.run("get", scan, scan).expect(2).err()).contains("one path of a synced folder at a time");
            ben.run("get", scan).expect(0);
            assertThat(bens.resolve("raw/scan.dat")).hasSameBinaryContentAs(lab.resolve("raw/scan.dat"));

            ben.run("get", "--history", bens.resolve("articles").toString()).expect(0);
            ben.run("sync", bens.toString(), "--wait").expect(0);
            assertThat(lab.resolve("articles/gone.md")).exists();

            assertThat(ben.run("sync", bens.toString(), "--include", "artciles")
                            .expect(0)
                            .err())
                    .contains("match no file");
            assertThat(ben.run("sync", bens.toString(), "--include", "articles", "--wait")
                            .expect(0)
                            .err())
                    .doesNotContain("match no file");

            anna.run("pause", lab.toString()).expect(0);
            Files.writeString(bens.resolve("articles/new.md"), "new");
            assertThat(ben.run("sync", bens.toString(), "--wait").expect(1).err())
                    .contains("anna lacks your changes: paused");
        }
    }

    @Test
    void the_owner_changes_roles_and_removes_members_and_no_deletion_spreads_unseen() throws IOException {
        try (Network network = Network.start(folder)) {
            network.peers("anna", "ben");
            Fileswarm anna = network.home("anna");
            Fileswarm ben = network.home("ben");
            Path lab = network.folder("files/lab");
            String bens = folder.resolve("bens").toString();
            for (String name : List.of("a.txt", "b.txt", "node_modules/x.js", ".git/HEAD"))
                network.file("lab/" + name, 10, name.length());
            Files.writeString(lab.resolve(".gitignore"), "node_modules/\n");
            assertThat(anna.run("sync", lab.toString(), "--readers", "ben")
                            .expect(1)
                            .err())
                    .contains(".gitignore lists 1 file", "--gitignore");
            assertThat(anna.run("sync", lab.toString(), "--readers", "ben", "--gitignore")
                            .expect(0)
                            .err())
                    .contains("\".git\"", "\"node_modules\"");
            ben.run("sync", bens, "anna/lab", "--wait").expect(0);
            assertThat(Path.of(bens, "node_modules")).doesNotExist();

            Files.delete(Path.of(bens, "a.txt"));
            awaitStatus(ben, "edits that stay here");
            anna.run("sync", lab.toString(), "--with", "ben").expect(0);
            awaitStatus(ben, "has made this machine a writer");
            assertThat(ben.run("sync", bens).expect(1).err()).contains("delete 1 file on every machine");
            ben.run("sync", bens, "--keep-both", "--wait").expect(0);
            await().atMost(Fileswarm.TIMEOUT).until(() -> Files.notExists(lab.resolve("a.txt")));

            ben.run("withdraw", bens).expect(0);
            Files.delete(Path.of(bens, "b.txt"));
            assertThat(ben.run("sync", bens, "anna/lab").expect(1).err()).contains("delete 1 file on every machine");
            Files.copy(lab.resolve("b.txt"), Path.of(bens, "b.txt"));
            ben.run("sync", bens, "anna/lab").expect(0);

            anna.run("sync", lab.toString(), "--readers", "ben").expect(0);
            awaitStatus(ben, "receiving anna/lab");
            anna.run("sync", lab.toString(), "--remove", "bne").expect(3);
            assertThat(anna.run("sync", lab.toString(), "--remove", "ben")
                            .expect(0)
                            .out())
                    .doesNotContain("ben");
            awaitStatus(ben, "no longer shared with this machine");
            for (Fileswarm machine : List.of(anna, ben))
                assertThat(machine.run("status").err() + machine.run("inbox").out())
                        .doesNotContain("restored", "backup");
        }
    }

    @Test
    void a_time_names_a_version_of_a_pushed_artifact() throws IOException {
        try (Network network = Network.start(folder)) {
            network.peers("anna", "ben");
            Path model = network.file("model/weights", 100, 1).getParent();
            network.home("anna").run("push", model.toString(), "--snapshot").expect(0);
            Path first = Files.copy(model.resolve("weights"), folder.resolve("first"));
            Instant then = Instant.now();
            network.file("model/weights", 100, 2);
            network.home("anna").run("push", model.toString(), "--snapshot").expect(0);
            Fileswarm ben = network.home("ben");

            assertThat(ben.run(
                                    "get",
                                    "model",
                                    "--at",
                                    then.toString(),
                                    "-o",
                                    folder.resolve("then").toString())
                            .expect(0)
                            .err())
                    .contains("that is v1, which anna pushed at");
            assertThat(folder.resolve("then/weights")).hasSameBinaryContentAs(first);
            assertThat(ben.run("get", "anna/model", "--at", "3d").expect(3).err())
                    .contains("did not exist yet");
        }
    }
}
