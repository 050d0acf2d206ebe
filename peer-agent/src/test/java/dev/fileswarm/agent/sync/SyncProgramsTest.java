package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.event.Notice;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Git, chmod, rsync and cp work in Anna's folder, while her agent runs and while it is stopped. {@code RestoresTest} has the rules. */
@Tag("slow")
@Tag("sync")
@NullMarked
@ParameterizedClass(name = "the agent runs: {0}")
@ValueSource(booleans = {true, false})
class SyncProgramsTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");

    @Parameter
    boolean isRunning;

    @BeforeEach
    void shareWithBen() throws Exception {
        shell("git init -q -b main && git add . && git commit -q -m first");
        write("scratch.txt", "untracked");
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"git clean -fdq", "git stash -uq"})
    void what_git_removes_stays_removed_and_an_edit_keeps_its_name(String command) throws Exception {
        run(command + " && printf edited > a.txt");

        awaitBoth(Map.of("a.txt", "edited", "sub/b.txt", "bee"));
        assertThat(notices()).isEmpty();
    }

    @Test
    void a_stash_comes_back_and_a_checkout_may_bring_earlier_files() throws Exception {
        run(
                "git stash -uq && git checkout -qb other && git rm -rq sub && printf other > a.txt && git commit -qam other");
        awaitBoth(Map.of("a.txt", "other"));

        run("git checkout -q main && git stash pop -q");

        awaitBoth(Map.of("a.txt", "first", "sub/b.txt", "bee", "scratch.txt", "untracked"));
        assertThat(notices()).isEmpty();
    }

    @Test
    void if_git_removes_the_marker_missing_files_come_back_with_a_notice_and_an_edit_keeps_its_name() throws Exception {
        run("git clean -fdxq && printf edited > a.txt");

        awaitBoth(Map.of("a.txt", "edited", "sub/b.txt", "bee", "scratch.txt", "untracked"));
        await().untilAsserted(() -> assertThat(notices()).anyMatch(text -> text.contains("\"scratch.txt\"")));
    }

    @Test
    void an_edit_keeps_its_name_through_a_change_of_all_modes() throws Exception {
        run("chmod -R u+w . && printf edited > a.txt && chmod +x sub/b.txt");

        awaitBoth(Map.of("a.txt", "edited", "sub/b.txt", "bee", "scratch.txt", "untracked"));
        await().until(() -> (FileAccess.current().permissionsOf(folderOf("ben").resolve("sub/b.txt")) & 0100) != 0);
        assertThat(notices()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsync -a --delete ../backup/ .",
                "rm -r ../backup/.fileswarm-sync && rsync -a --delete ../backup/ .",
                "cp -a ../backup/. .",
                "rm -r ../backup/.fileswarm-sync && cp -a ../backup/. .",
                "cd .. && mv docs broken && mv backup docs",
                "rm -r ../backup/.fileswarm-sync && cd .. && mv docs broken && mv backup docs",
                "rm -r ./* && cp -a ../backup/* .",
                "rsync -a --delete ../backup/* ."
            })
    void a_restore_deletes_and_reverts_nothing(String restore) throws Exception {
        // A paused agent writes nothing into the folder while it is copied.
        String path = docs.toRealPath().toString();
        agents.agent("anna").syncs().setPaused(path, true);
        shell("rsync -a --exclude .fileswarm-sync.incoming . ../backup");
        agents.agent("anna").syncs().setPaused(path, false);
        save("ben", "a.txt", "the second");
        save("ben", "scratch.txt", "the second too");
        save("ben", "sub/new.txt", "new");
        Map<String, String> current = Map.of(
                "a.txt", "the second", "sub/b.txt", "bee", "sub/new.txt", "new", "scratch.txt", "the second too");
        awaitBoth(current);
        long version = statusOf("ben").version();

        run(restore);

        awaitBoth(current);
        assertThat(statusOf("ben").version()).isEqualTo(version);
        await().until(() -> !notices().isEmpty());
    }

    private void run(String script) throws Exception {
        if (!isRunning) agents.stop("anna");
        shell(script);
        trees("anna");
    }

    private void shell(String script) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", script).directory(docs.toFile()).redirectErrorStream(true);
        builder.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        builder.environment()
                .putAll(Map.of("GIT_AUTHOR_NAME", "Anna", "GIT_COMMITTER_NAME", "Anna", "EMAIL", "anna@example.org"));
        builder.environment()
                .putAll(Map.of("GIT_DIR", folder.resolve("git").toString(), "GIT_WORK_TREE", docs.toString()));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
    }

    private void awaitBoth(Map<String, String> files) {
        await().ignoreExceptions().untilAsserted(() -> {
            for (String machine : PAIR) {
                Map<String, String> found = filesOf(machine);
                assertThat(found).as("%s", statusOf(machine)).isEqualTo(files);
                assertThat(statusOf(machine).state()).isEqualTo(WatchStatus.State.CURRENT);
            }
        });
    }

    private List<String> notices() throws Exception {
        return agents.agent("anna").people().unread().stream()
                .flatMap(entry -> entry.notice() instanceof Notice.Note note ? Stream.of(note.text()) : Stream.empty())
                .toList();
    }
}
