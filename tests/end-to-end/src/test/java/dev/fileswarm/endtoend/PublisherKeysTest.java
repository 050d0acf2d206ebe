package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Owners' keys, writer keys and pins, at a closed tracker with a real subscriber. */
@Tag("slow")
@Tag("members")
class PublisherKeysTest {
    private static final String WRITER_KEY = "FILESWARM_WRITER_KEY";
    private static final String JOIN_LINK = "FILESWARM_JOIN_LINK";

    @TempDir
    static Path folder;

    private static Optional<GivenStore> store;
    private static Running tracker;
    private static Running annasAgent;
    private static Running websAgent;
    private static Fileswarm operator;
    private static String link;
    private static String jobLink;

    @BeforeAll
    static void start() {
        store = GivenStore.fresh();
        operator = home("operator");
        tracker = operator.on(store)
                .start(
                        "tracker",
                        "--bind=0.0.0.0",
                        "--advertise=127.0.0.1",
                        "--port=0",
                        "--management-port=0",
                        "--limits=requests-per-address=100000,sign-ins-per-address=100000");
        link = tracker.await("join link +(https\\S+)").group(1);
        tracker.await("listening on https");
        jobLink =
                out(operator, "admin", "invite", "--ephemeral", "--uses", "100").strip();
        annasAgent = joinAndServe("anna", "anna");
        websAgent = joinAndServe("web", "web");
    }

    @AfterAll
    static void stop() {
        Stream.of(websAgent, annasAgent, tracker).filter(Objects::nonNull).forEach(Running::close);
        store.ifPresent(GivenStore::close);
    }

    @Test
    void parallel_jobs_of_one_account_both_publish_and_leave_nothing_behind(@TempDir Path temporary)
            throws IOException {
        Fileswarm job = jobOf("site").with("TMPDIR", temporary.toString());

        try (Running first = job.start("push", source("first"), "anna/site", "--wait");
                Running second = job.start("push", source("second"), "anna/site", "--wait")) {
            boolean isFirstNewer =
                    first.await("pushed anna/site:v(\\d)").group(1).equals("2");
            Running superseded = isFirstNewer ? second : first;
            Running newer = isFirstNewer ? first : second;
            assertThat(superseded.awaitExit()).as(superseded.output()).isEqualTo(1);
            assertThat(superseded.output()).contains("pushed anna/site:v1", "superseded");

            Path page = subscribe("anna/site");
            assertThat(newer.awaitExit()).as(newer.output()).isZero();
            assertThat(page).hasContent(isFirstNewer ? "first" : "second");
        }

        assertThat(temporary).isEmptyDirectory();
        assertThat(out(home("web"), "search", "site", "page", "--paths")).contains("anna/site/page");
        assertThat(folder.resolve("runner")).doesNotExist();
        assertThat(out(operator, "admin", "members")).contains("anna").doesNotContain("job-");
    }

    @Test
    void the_operator_disables_a_writer_key_and_prunes_without_the_owner() throws IOException {
        Fileswarm job = jobOf("blog");
        assertThat(job.run("push", source("watched"), "anna/blog", "--watch")
                        .expect(2)
                        .err())
                .contains("cannot watch");
        for (String text : List.of("one", "two", "three")) out(home("anna"), "push", source(text), "blog");

        operator.run("admin", "writer", "disable", "blog", "ci").expect(2);
        operator.run("admin", "writer", "disable", "anna/blog", "nobody").expect(3);
        out(operator, "admin", "writer", "disable", "anna/blog", "ci");
        assertThat(job.run("tag", "anna/blog:v3", "stable").expect(4).err()).contains("has disabled");
        assertThat(out(home("anna"), "writers", "blog")).containsPattern("ci .* disabled");
        out(operator, "admin", "writer", "enable", "anna/blog", "ci");
        out(job, "tag", "anna/blog:v3", "stable");

        operator.run("admin", "prune", "anna/blog").expect(2);
        assertThat(out(operator, "admin", "prune", "anna/blog", "--keep", "1", "--dry-run"))
                .contains("would remove 1 version", "rollback target");
        assertThat(out(operator, "admin", "prune", "anna/blog", "--keep", "1")).contains("removed 1 version");
        assertThat(out(home("anna"), "versions", "blog")).contains("v2").doesNotContain("v1");
    }

    @Test
    void an_invitation_that_replaces_a_key_is_listed_and_advises_a_ban() {
        operator.run("admin", "invite", "--replace", "anna", "--uses", "2").expect(2);
        operator.run("admin", "invite", "--replace", "nobody").expect(3);

        assertThat(operator.run("admin", "invite", "--replace", "anna")
                        .expect(0)
                        .err())
                .contains("admin ban anna");
        assertThat(out(operator, "admin", "invitations")).contains("replaces:anna");
    }

    @Test
    void without_wait_a_job_stays_until_its_version_has_a_lasting_copy_or_is_superseded() throws IOException {
        Fileswarm job = jobOf("docs");

        try (Running first = job.start("push", source("draft"), "anna/docs")) {
            first.await("pushed anna/docs:v1");
            // The two jobs hold the same version, but neither will stay.
            job.run("push", source("draft"), "anna/docs", "--timeout", "2s").expect(1);
            assertThat(first.isAlive()).isTrue();

            try (Running second = job.start("push", source("final"), "anna/docs", "--limit-up", "10MB/s")) {
                assertThat(first.awaitExit()).as(first.output()).isEqualTo(1);
                assertThat(first.output()).contains("v1 was superseded", "the tag has moved again, to v2");
                subscribe("anna/docs");
                assertThat(second.awaitExit()).as(second.output()).isZero();
                assertThat(second.output()).contains("v2 is on 1 other machine");
            }
        }
    }

    @Test
    void a_job_pushes_a_private_artifact_to_its_readers() throws IOException {
        Fileswarm job = jobOf("licensed");
        out(home("anna"), "readers", "licensed", "add", "web");
        Path page = subscribe("anna/licensed");

        out(job, "push", source("licensed"), "anna/licensed", "--readers", "web", "--wait");

        assertThat(page).hasContent("licensed");
    }

    @Test
    void a_writer_key_reads_only_its_own_private_artifact(@TempDir Path into) throws IOException {
        out(home("anna"), "push", source("base"), "weights", "--readers", "web");
        Fileswarm job = jobOf("weights");

        out(job, "get", "anna/weights", "--into", into.toString());

        assertThat(into.resolve("weights/page")).hasContent("base");
        jobOf("unrelated").run("versions", "anna/weights").expect(3);
    }

    @Test
    void a_cancelled_job_cleans_up(@TempDir Path temporary) throws IOException {
        Fileswarm job = jobOf("nightly").with("TMPDIR", temporary.toString()).asProcess();

        try (Running push = job.start("push", source("nightly"), "anna/nightly", "--wait")) {
            push.await("fileswarm subscribe anna/nightly");
            assertThat(temporary).isNotEmptyDirectory();
            push.stop();
        }

        assertThat(temporary).isEmptyDirectory();
        assertThat(out(operator, "admin", "members")).doesNotContain("job-");
    }

    @Test
    void the_audit_log_shows_what_a_key_did_until_it_was_replaced() throws IOException {
        Fileswarm job = jobOf("api");
        Path page = subscribe("anna/api");
        out(home("anna"), "push", source("good"), "api", "--wait");
        out(job, "push", source("bad"), "anna/api", "--wait");
        out(job, "rollback", "anna/api", "--wait");
        assertThat(page).hasContent("good");

        Fileswarm next = jobOf("api");
        assertThat(job.run("tag", "anna/api:v1", "stable").expect(4).err()).contains("was replaced or removed");
        out(next, "tag", "anna/api:v1", "stable");

        assertThat(JsonLines.of(out(operator, "admin", "log", "--json")))
                .filteredOn(entry -> entry.path("subject").asString("").startsWith("anna/api"))
                .map(entry -> Stream.of("actor", "action", "subject", "detail")
                        .map(field -> entry.path(field).asString())
                        .collect(Collectors.joining(" "))
                        .replaceFirst("^job-\\S+", "JOB"))
                .containsExactlyInAnyOrder(
                        "anna writers anna/api added ci",
                        "anna push anna/api:v1 tag latest",
                        "JOB push anna/api:v2 tag latest, with the writer key ci",
                        "JOB rollback anna/api:latest from v2 to v1, with the writer key ci",
                        "anna writers anna/api removed ci, added ci",
                        "JOB tag anna/api:stable to v1, with the writer key ci");
    }

    @Test
    void a_job_that_is_set_up_wrongly_says_what_is_missing() throws IOException {
        Fileswarm job = jobOf("blog");
        assertThat(job.run("push", source("watched"), "anna/blog", "--watch")
                        .expect(2)
                        .err())
                .contains("cannot watch");
        String source = source("post");

        assertThat(job.run("push", source, "blog").expect(4).err()).contains("OWNER/blog");
        assertThat(job.run("push", source, "anna/other").expect(4).err()).contains("is not a key of anna/other");
        assertThat(job.with(WRITER_KEY, "fswk1_cut")
                        .run("push", source, "anna/blog")
                        .expect(2)
                        .err())
                .contains("truncated");
        assertThat(job.with(WRITER_KEY, "")
                        .run("push", source, "anna/blog")
                        .expect(2)
                        .err())
                .contains("it is empty");
        assertThat(job.with(JOIN_LINK, "")
                        .run("push", source, "anna/blog")
                        .expect(2)
                        .err())
                .contains("needs " + JOIN_LINK);
    }

    @Test
    void an_ephemeral_member_cannot_own_artifacts() throws IOException {
        Fileswarm pod = home("pod");
        out(pod, "join", jobLink, "--name", "pod");

        try (Running agent = pod.start("peer")) {
            agent.await("is online at ");
            assertThat(pod.run("push", source("mine"), "mine").expect(4).err()).contains("cannot own artifacts");
            assertThat(pod.run("push", source("mine"), "anna/mine").expect(4).err())
                    .contains(WRITER_KEY);
            assertThat(pod.run("writers", "mine", "add", "web").expect(4).err()).contains("cannot own artifacts");
        }
    }

    @Test
    void an_owner_restores_its_key_on_a_new_machine_and_goes_on_pushing() throws IOException {
        Path key = folder.resolve("laptop/key");
        Path page;
        try (Running _ = joinAndServe("laptop", "team")) {
            page = subscribe("team/model");
            assertThat(home("laptop")
                            .run("push", source("one"), "model", "--wait")
                            .expect(0)
                            .err())
                    .contains("back up " + key, "--name team --key FILE");
        }
        Fileswarm replacement = home("replacement");
        String withoutSecret = link.substring(0, link.lastIndexOf('.'));

        // A plain join leaves a key behind, which must not stand in the way.
        replacement.run("join", link, "--name", "team").expect(4);
        replacement.run("join", link, "--name", "taem", "--key", key.toString()).expect(3);
        replacement.run("join", link, "--name", "anna", "--key", key.toString()).expect(4);
        replacement
                .typing("no key", "join", link, "--name", "team", "--key", "-")
                .expect(2);
        home("web").run("join", link, "--name", "team", "--key", key.toString()).expect(4);
        replacement
                .typing(Files.readString(key), "join", withoutSecret, "--name", "team", "--key", "-")
                .expect(0);

        try (Running agent = replacement.start("peer")) {
            agent.await("is online at ");
            assertThat(out(replacement, "push", source("two"), "model", "--wait"))
                    .contains("pushed team/model:v2");
        }
        assertThat(page).hasContent("two");
    }

    @Test
    void a_reused_name_serves_data_at_once_but_signs_only_after_its_key_is_accepted() throws IOException {
        Fileswarm web = home("web");
        Path page;
        try (Running _ = joinAndServe("old-ben", "ben")) {
            page = subscribe("ben/tool");
            out(home("old-ben"), "push", source("old"), "tool", "--wait");
        }
        out(home("old-ben"), "deregister", "--force");

        try (Running _ = joinAndServe("ben", "ben")) {
            out(home("ben"), "offer", source("offered") + "/page");
            assertThat(out(web, "get", "page", "-o", "-")).isEqualTo("offered");

            out(home("ben"), "push", source("new"), "tool");
            assertThat(web.run("versions", "ben/tool").expect(6).err()).contains("fingerprint ben --accept");
            assertThat(web.run("doctor").expect(1).out()).containsPattern("FAIL  keys +ben has another key");
            web.run("fingerprint", "ben", "--accept", "1234").expect(2);
            web.run("fingerprint", "ben", "--accept", fingerprintOf("old-ben")).expect(6);
            assertThat(page).hasContent("old");

            out(web, ("fingerprint ben --accept " + fingerprintOf("ben")).split(" "));
            assertThat(web.run("doctor").out()).doesNotContain("another key");
            out(home("ben"), "push", source("newer"), "tool", "--wait");
            assertThat(page).hasContent("newer");
        }
    }

    /** A runner that has only the two secrets for one of anna's artifacts. */
    private static Fileswarm jobOf(String artifact) {
        return home("runner")
                .with(JOIN_LINK, jobLink)
                .with(WRITER_KEY, out(home("anna"), "writers", artifact, "add", "ci", "--new-key", "--yes"));
    }

    /** Returns the path at which the subscriber will have the artifact's only file. */
    private static Path subscribe(String artifact) {
        Path into = folder.resolve("served").resolve(artifact);
        out(home("web"), "subscribe", artifact, "--into", into.toString());
        return into.resolve("current/page");
    }

    private static Running joinAndServe(String machine, String name) {
        out(home(machine), "join", link, "--name", name);
        Running agent = home(machine).start("peer");
        agent.await("is online at ");
        return agent;
    }

    private static String source(String text) throws IOException {
        Path source = Files.createTempDirectory(folder, "source");
        Files.writeString(source.resolve("page"), text);
        return source.toString();
    }

    private static String fingerprintOf(String machine) {
        return JsonLines.result(out(home(machine), "fingerprint", "--json"))
                .path("fingerprint")
                .asString();
    }

    private static String out(Fileswarm machine, String... arguments) {
        return machine.run(arguments).expect(0).out();
    }

    private static Fileswarm home(String machine) {
        return Fileswarm.inProcess(folder.resolve(machine));
    }
}
