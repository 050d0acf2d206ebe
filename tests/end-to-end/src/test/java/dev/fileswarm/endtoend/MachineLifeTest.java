package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Machines join, are stolen, reinstalled and scaled in, at a closed tracker. */
@Tag("slow")
@Tag("members")
class MachineLifeTest {
    private static Optional<GivenStore> store;
    private static Path trackerHome;
    private static Running tracker;
    private static String url;

    private final List<Running> agents = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void startClosedTracker(@TempDir Path home) {
        trackerHome = home;
        store = GivenStore.fresh();
        // A tracker behind a proxy is closed, also on loopback.
        tracker = Fileswarm.inProcess(home)
                .on(store)
                .start("tracker", "--port=0", "--management-port=0", "--trusted-proxies=127.0.0.1");
        url = tracker.await("tracker listening on (http\\S+)").group(1);
    }

    @AfterAll
    static void stopTracker() {
        tracker.close();
        store.ifPresent(GivenStore::close);
    }

    @AfterEach
    void stopAgents() {
        agents.forEach(Running::askToStop);
        agents.forEach(Running::close);
    }

    @Test
    @Tag("story")
    void a_stolen_machine_stays_out() {
        String link = invite("--uses 5");
        home("laptop").run("join", link, "--name", "laptop").expect(0);
        home("desk").run("join", link).expect(0);
        startAgent(home("desk"), "desk");
        assertThat(List.of("laptop", "desk"))
                .allSatisfy(name -> assertThat(folder.resolve(name + "/config.toml"))
                        .content()
                        .doesNotContain("inv_"));

        assertThat(admin("ban laptop --keep-invitation").expect(0).err()).contains("still usable", ": desk");
        assertThat(home("laptop").run("who").expect(4).err()).contains("banned");
        assertThat(home("laptop")
                        .run("--as", "disguise", "register", "disguise")
                        .expect(4)
                        .err())
                .contains("not a member");

        String successor =
                admin("ban laptop").expect(0).out().strip().lines().toList().getLast();
        home("newcomer").run("join", successor, "--name", "newcomer").expect(0);
        assertThat(admin("ban laptop --revoke --json").expect(0).out())
                .contains("\"canRejoin\":false", "\"replacements\":[]");
        assertThat(home("thief").run("join", link, "--name", "thief").expect(4).err())
                .contains("has been revoked", "operator");
        home("desk").run("join", link).expect(0);
        assertThat(folder.resolve("desk/config.toml")).content().doesNotContain("inv_");

        admin("unban laptop").expect(0);
        home("laptop").run("who").expect(0);
        admin("remove laptop").expect(0);
        home("laptop").run("register", "laptop").expect(4);
        home("laptop").run("join", invite("--uses 1")).expect(0);
        assertThat(admin("log laptop").expect(0).out())
                .containsSubsequence("join", "ban", "unban", "remove", "join")
                .doesNotContain("inv_");
    }

    @Test
    void the_standing_link_in_a_banned_or_removed_home_admits_no_machine() {
        String link = invite("--standing");
        home("lost").run("join", link, "--name", "lost").expect(0);
        home("retired").run("join", link, "--name", "retired").expect(0);
        Running retired = startAgent(home("retired"), "retired");

        assertThat(admin("ban lost --json").expect(0).out())
                .contains("\"canRejoin\":false", "\"replacements\":[{\"link\":\"http");
        assertThat(home("lost")
                        .run("--as", "found", "register", "found")
                        .expect(4)
                        .err())
                .contains("has been revoked");
        home("retired").run("who").expect(0);

        String successor =
                admin("remove retired").expect(0).out().strip().lines().toList().getLast();
        retired.await("refuses this peer.*has been revoked");
        home("heir").run("join", successor, "--name", "heir").expect(0);
    }

    @Test
    void a_reinstalled_machine_is_itself_again() throws IOException {
        startAgent(invited("anna", invite("--uses 1")), "anna");
        String[] installLine = {
            "join", invite("--reusable-names --uses unlimited --group web"), "--site=Berlin", "--default-name=web-1"
        };
        home("first-disk").run(installLine).expect(0);
        Running first = startAgent(home("first-disk"), "web-1");
        subscribe("first-disk", "anna/site");
        home("anna").run(push("one")).expect(0);
        assertThat(home("second-disk").run(installLine).expect(4).err()).contains("may still be online");
        first.stop();

        home("second-disk").run(installLine).expect(0);
        startAgent(home("second-disk"), "web-1");
        Path site = subscribe("second-disk", "anna/site");
        home("anna").run(push("two")).expect(0);

        assertThat(site.resolve("current/page")).hasContent("two");
        admin("group add @canary web-1").expect(0);
        assertThat(admin("group remove canry web-1").expect(2).err()).contains("@canary", "@web");
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                admin("members --group web --site berlin").out())
                        .containsPattern(
                                "web-1 +online +[0-9.]+ +canary,web +berlin +yes +now +[0-9.]+ .iB +anna/site:latest"));
        assertThat(admin("members web-1").expect(0).out()).contains("anna/site:latest live, runs v2");
        assertThat(admin("remove anna").expect(4).err()).contains("owns anna/site", "--force");
    }

    @Test
    void a_machine_that_is_scaled_in_does_not_fail_the_deployment() throws IOException {
        startAgent(invited("bea", invite("--uses 1")), "bea");
        String link = invite("--ephemeral --uses 2 --group pods");
        startAgent(invited("staying", link).asProcess(), "pod"); // only a process passes its environment to hooks
        Running leaving = startAgent(invited("leaving", link), "pod");
        String name = leaving.await("(pod-[a-z0-9]{8}) is online").group(1);
        Path site = subscribe("staying", "bea/site", "--on-update", "test -z \"$FILESWARM_JOIN_LINK\"");
        subscribe("leaving", "bea/site", "--on-update", "sleep 600");
        Running push = home("bea").start(push("one"));
        agents.add(push);
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.exists(folder.resolve("leaving-site/current")));

        leaving.stop();

        assertThat(push.awaitExit()).as(push::output).isZero();
        assertThat(site.resolve("current/page")).hasContent("one");
        assertThat(admin("members --group pods").out()).contains("pod-").doesNotContain(name);
        // A restarted container repeats its command line, although the invitation is used up.
        assertThat(startAgent(invited("leaving", link), "pod").output()).contains(name + " is online");
    }

    @Test
    void the_link_in_the_environment_is_spent_only_when_a_name_is_needed() {
        Fileswarm job = invited("job", invite("--uses 2"));
        job.run("paths").expect(0);
        job.run("who", "--help").expect(0);
        job.run("who", "--no-such-option").expect(2);
        assertThat(folder.resolve("job/key")).doesNotExist();

        assertThat(job.run("who", "--json").expect(0).out())
                .startsWith("{\"type\":\"peer\"")
                .contains("\"self\":true");
    }

    @Test
    void a_container_that_the_tracker_has_forgotten_joins_again() {
        Fileswarm container = invited("container", invite("--uses 2"));
        container.run("register", "container").expect(0);
        admin("remove container --keep-invitation").expect(0);

        assertThat(container.run("who").expect(0).out()).contains("container (you)");

        admin("remove container").expect(0);
        assertThat(container.run("who").expect(4).err())
                .contains("FILESWARM_JOIN_LINK", "used up")
                .doesNotContain("joined");
    }

    @Test
    void another_machine_needs_the_operator_token() {
        Fileswarm remote = home("remote").with("FILESWARM_TRACKER", url);

        assertThat(remote.run("admin", "members").expect(4).err()).contains("FILESWARM_OPERATOR_TOKEN");
        assertThat(remote.with("FILESWARM_OPERATOR_TOKEN", "wrong")
                        .run("admin", "members")
                        .expect(4)
                        .err())
                .contains("rejected");
        assertThat(remote.run("admin", "invitations", "--token-file=" + trackerHome.resolve("tracker/operator-token"))
                        .expect(0)
                        .out())
                .contains("standing");
    }

    @Test
    @ExtendWith(SharedTracker.class)
    void the_local_token_is_not_sent_to_another_tracker(Tracker other) {
        assertThat(admin("members --tracker " + other.url()).expect(4).err())
                .contains("needs the tracker's operator token");
        admin("members --tracker " + url).expect(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        invite --uses 0             | 2 | unlimited
        invite --expires 0          | 2 | never
        invite --group a/b          | 2 | invalid group
        invite --reusable-names     | 2 | more than one use
        invite --standing --uses 2  | 2 | no terms
        members --ephemeral         | 2 | unknown option --ephemeral
        group gpu add web           | 2 | choices are add, remove
        ban                         | 2 | missing argument NAME
        log --action dance          | 2 | join
        ban nobody                  | 3 | --force
        revoke 0123456789ab         | 3 | admin invitations
        """)
    void bad_input_gets_a_clear_error(String line, int status, String hint) {
        assertThat(admin(line).expect(status).err()).contains(hint);
    }

    private static Fileswarm.Result admin(String line) {
        return Fileswarm.inProcess(trackerHome).run(("admin " + line).split(" "));
    }

    private static String invite(String terms) {
        return admin("invite " + terms).expect(0).out().strip();
    }

    private Fileswarm home(String name) {
        return Fileswarm.inProcess(folder.resolve(name));
    }

    private Fileswarm invited(String home, String link) {
        return home(home).with("FILESWARM_JOIN_LINK", link);
    }

    private Running startAgent(Fileswarm home, String name) {
        Running agent = home.onStart(agents::add).start("peer", name, "--bind", "127.0.0.1");
        agent.await("is online at ");
        return agent;
    }

    private Path subscribe(String home, String artifact, String... options) {
        Path site = folder.resolve(home + "-site");
        home(home)
                .run(Stream.concat(Stream.of("subscribe", artifact, "--into", site.toString()), Stream.of(options))
                        .toArray(String[]::new))
                .expect(0);
        return site;
    }

    /** Writes a version of the site, and returns the command that publishes it. */
    private String[] push(String page) throws IOException {
        Path source = Files.createDirectories(folder.resolve("source"));
        Files.writeString(source.resolve("page"), page);
        return new String[] {"push", source.toString(), "site", "--wait"};
    }
}
