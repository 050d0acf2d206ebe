package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only a chain of changes does. {@link ReadersOfChangesTest} has what it shares with other versions. */
@Tag("slow")
@Tag("sync")
class ChainsTest {
    @TempDir
    Path folder;

    private PrivateCluster cluster;
    private Fileswarm anna;
    private ChainAuthor author;
    private Path paper;

    @BeforeEach
    void start() throws IOException {
        cluster = new PrivateCluster(folder);
        anna = cluster.anna;
        author = new ChainAuthor(cluster.network.trackerUrl(), folder.resolve("anna"), "anna");
        paper = cluster.network.folder("work/paper");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void each_rollback_goes_one_version_further_back_and_nothing_else_moves_the_tag() throws Exception {
        startChain();
        push("three");
        push("four");
        assertThat(push("four").err() + anna.run("versions", "paper").out()).doesNotContain("v5");
        Fileswarm ben = cluster.start("ben");
        Path copy = cluster.network.folder("ben-files").resolve("paper");

        assertThat(anna.run("tag", "paper:v3", "latest").expect(1).err()).contains("follows a chain of changes");
        assertThat(anna.run("rm", "paper:v3", "--force").expect(1).err()).contains("later versions build on");
        assertThat(anna.run("push", paper.toString(), "--canary", "1").expect(1).err())
                .contains("no staged rollouts");
        assertThat(anna.run("push", paper.resolve("draft").toString(), "paper").status())
                .isNotZero();

        anna.run("rollback", "paper").expect(0);
        assertThat(anna.run("rollback", "paper").expect(1).err())
                .contains("already back at the files of v3", "--further");
        for (String expected : List.of("three", "one")) {
            ben.run("get", "anna/paper", "-o", copy.toString()).expect(0);
            assertThat(copy.resolve("draft")).hasContent(expected);
            anna.run("rollback", "paper", "--further").expect(0);
        }
        assertThat(anna.run("rollback", "paper", "--further").expect(1).err()).contains("has the files of v1");
        anna.run("get", "anna/paper", "-o", paper.toString()).expect(0);
        assertThat(paper.resolve("draft")).hasContent("one");
        assertThat(paper.resolve("second")).doesNotExist();
    }

    @Test
    void a_rollback_to_a_version_that_no_machine_has_had_is_served_and_found() throws Exception {
        Files.writeString(paper.resolve("draft"), "one");
        anna.run("push", paper.toString()).expect(0);
        author.addEmptyFile("paper", "second");
        Files.writeString(paper.resolve("draft"), "bad");
        anna.run("push", paper.toString(), "--allow", "stale").expect(0);

        assertThat(anna.run("rollback", "paper").expect(0).err()).contains("v4 has the files of v2");

        Fileswarm ben = cluster.start("ben");
        assertThat(ben.run("get", "anna/paper/draft", "-o", "-").expect(0).out())
                .isEqualTo("one");
        assertThat(anna.run("versions", "paper").expect(0).err()).doesNotContain("v4");
        await().until(() -> ben.run("search", "second", "--paths").out().contains("anna/paper/second"));
    }

    @Test
    void a_rollback_whose_files_no_machine_has_leaves_the_tag() throws Exception {
        startChain();
        author.addFile("paper", "lost", "ab".repeat(32) + "-100");
        Files.writeString(paper.resolve("draft"), "two");
        anna.run("push", paper.toString(), "--allow", "stale").expect(0);

        assertThat(anna.run("rollback", "paper").expect(5).err()).contains("anna/paper:v3 has no source");
        assertThat(anna.run("get", "anna/paper/draft", "-o", "-").expect(0).out())
                .isEqualTo("two");
    }

    @Test
    void a_change_that_does_not_apply_is_refused_by_readers_until_a_rollback_mends_the_tag() throws Exception {
        startChain();
        author.addEmptyFile("paper", "draft");
        Fileswarm ben = cluster.start("ben");
        Path copy = cluster.network.folder("ben-files").resolve("paper");

        assertThat(ben.run("get", "anna/paper", "-o", copy.toString()).status()).isNotZero();
        assertThat(copy).doesNotExist();

        anna.run("rollback", "paper").expect(0);
        ben.run("get", "anna/paper", "-o", copy.toString()).expect(0);
        assertThat(copy.resolve("draft")).hasContent("one");
    }

    @Test
    void a_long_chain_gets_a_checkpoint_which_every_copy_serves() throws Exception {
        startChain();
        cluster.stop("anna"); // her agent would follow each change
        anna.run("versions", "paper").expect(0); // signs in again for the author
        long last = author.addEmptyFiles(
                "paper",
                IntStream.range(0, 499).mapToObj(count -> "empty-" + count).toList());
        cluster.start("anna");
        anna.run("get", "anna/paper", "-o", paper.toString()).expect(0);
        push("after the checkpoint");
        assertThat(author.checkpointOf("paper", last + 1)).isEqualTo(last);

        cluster.start("ben");
        cluster.get("ben", true, "anna/paper").expect(0);
        cluster.stop("anna");
        Fileswarm carl = cluster.start("carl");
        assertThat(carl.run("get", "anna/paper/draft", "-o", "-").expect(0).out())
                .isEqualTo("after the checkpoint");
        assertThat(carl.run("ls", "anna/paper", "--json").expect(0).out()).contains("empty-0", "empty-498");
    }

    @Test
    void a_download_that_was_stopped_keeps_its_files_across_a_restart() throws Exception {
        for (int number = 0; number < 8; number++) write("photo-" + number, 500_000 + number);
        startChain();
        Fileswarm ben = cluster.start("ben");
        Path into = cluster.network.folder("ben-files");
        assertThat(ben.typing("n\n", "get", "anna/paper", "--into", into.toString(), "--confirm-at", "50%")
                        .err())
                .contains("the partial data is kept");
        cluster.stop("ben");
        cluster.start("ben");
        assertThat(ben.run("downloads").expect(0).out()).contains("paper", "paused");
        assertThat(into.resolve("paper")).doesNotExist();

        String report = ben.run("get", "anna/paper", "--into", into.toString(), "--json")
                .expect(0)
                .out()
                .lines()
                .toList()
                .getLast();

        assertThat(PrivateCluster.JSON.readTree(report).get("bytes").asLong()).isBetween(500_000L, 2_100_000L);
        ben.run("verify", into.resolve("paper").toString(), "anna/paper").expect(0);
        assertThat(into).isDirectoryNotContaining("glob:**.part*");
    }

    @Test
    void the_id_of_a_private_file_opens_it_neither_through_another_artifact_nor_to_a_removed_reader() throws Exception {
        Fileswarm ben = cluster.start("ben");
        Fileswarm eve = cluster.start("eve");
        List<Path> secrets = List.of(write("small", 5_000), write("large", 9 << 20));
        startChain("--readers", "ben");
        for (String name : List.of("small", "large"))
            ben.run("get", "anna/paper/" + name, "-o", "-").expect(0);
        eve.run("push", cluster.source("bait", "bait"), "bait").expect(0);
        cluster.get("anna", true, "eve/bait").expect(0);

        for (Path secret : secrets) {
            String id = anna.run("id", secret.toString()).expect(0).out().split("\\s", -1)[0];
            String name = secret.getFileName().toString();
            new ChainAuthor(cluster.network.trackerUrl(), folder.resolve("eve"), "eve").addFile("bait", name, id);
            cluster.get("anna", false, "eve/bait/" + name).expect(5);
            cluster.get("eve", false, "eve/bait/" + name).expect(5);
            assertThat(cluster.get("eve", false, id, "--from", "anna").status()).isNotZero();
        }

        // Ben keeps the version's record, its index and his link to Anna.
        anna.run("readers", "paper", "remove", "ben").expect(0);
        cluster.network.tracker().stop();
        for (String name : List.of("small", "large"))
            assertThat(cluster.get("ben", false, "anna/paper/" + name).status()).isNotZero();
    }

    private void startChain(String... options) throws IOException, GeneralSecurityException {
        Files.writeString(paper.resolve("draft"), "one");
        anna.run(Stream.concat(Stream.of("push", paper.toString()), Stream.of(options))
                        .toArray(String[]::new))
                .expect(0);
        author.addEmptyFile("paper", "second");
        anna.run("get", "anna/paper", "-o", paper.toString()).expect(0);
    }

    private Path write(String name, int bytes) throws IOException {
        return Files.write(paper.resolve(name), BucketScenario.random(bytes, bytes));
    }

    private Fileswarm.Result push(String draft) throws IOException {
        Files.writeString(paper.resolve("draft"), draft);
        return anna.run("push", paper.toString()).expect(0);
    }
}
