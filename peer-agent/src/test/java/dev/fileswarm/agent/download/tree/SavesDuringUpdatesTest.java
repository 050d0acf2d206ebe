package dev.fileswarm.agent.download.tree;

import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static dev.fileswarm.agent.download.tree.UpdatedFolders.append;
import static dev.fileswarm.agent.download.tree.UpdatedFolders.contentOf;
import static dev.fileswarm.agent.download.tree.UpdatedFolders.saveByRename;
import static dev.fileswarm.agent.download.tree.UpdatedFolders.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Ben works in his folder while an update replaces its files. CI runs this class on both platforms, whose steps differ. */
@Tag("slow")
@Tag("downloads")
class SavesDuringUpdatesTest {
    /** More than any path has, unless it is changed meanwhile. */
    private static final int STEPS = 15;

    /** Opens each path that it reads for appending. At the end of its input, it writes to them all. */
    private static final String EDITOR = """
            import os, sys
            files = []
            for line in sys.stdin:
                files.append(open(line.strip(), "a"))
                print("open", flush=True)
            for file in files:
                file.write("[saved " + os.path.basename(file.name) + "]")
                file.close()
            """;

    private enum Change {
        REPLACED,
        REMOVED,
        ADDED,
        CONFLICTING
    }

    enum Action {
        RENAME,
        APPEND,
        DELETE,
        OPEN
    }

    enum Mode {
        PLAIN(target -> target),
        KEEP_BOTH(target -> target.keepingBoth("ben")),

        FORCE(FetchTarget::forced);

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        final UnaryOperator<FetchTarget> options;

        Mode(UnaryOperator<FetchTarget> options) {
            this.options = options;
        }
    }

    /** One file, at which Ben acts before one step. */
    private record Case(Change change, Action action, int step) {
        String name() {
            return change + "-" + action + "-" + step;
        }
    }

    @TempDir
    Path folder;

    private UpdatedFolders folders;
    private Path bens;

    @BeforeEach
    void start() throws IOException {
        folder = folder.toRealPath();
        folders = new UpdatedFolders(folder);
        bens = folder.resolve("bens");
    }

    @AfterEach
    void stop() {
        folders.close();
    }

    @Test
    void a_save_while_other_files_are_being_replaced_is_kept() throws Exception {
        for (int i = 100; i < 500; i++) write(folders.source.resolve(i + ".txt"), "first " + i);
        folders.get("ben", folders.push(), bens, Mode.PLAIN.options);
        for (int i = 100; i < 500; i++) write(folders.source.resolve(i + ".txt"), "second " + i);
        ArtifactVersion second = folders.push();

        FetchReport report;
        try (Closeable _ = StepProbe.listen(bens, path -> {
            if (path.endsWith("101.txt")
                    && Files.readString(bens.resolve("499.txt")).startsWith("first"))
                saveByRename(bens.resolve("499.txt"), "Ben's save");
        })) {
            report = folders.get("ben", second, bens, Mode.KEEP_BOTH.options);
        }

        assertThat(report.tree().superseded().setAside().paths()).containsExactly("499 (conflict, ben).txt");
        assertThat(bens.resolve("499 (conflict, ben).txt")).hasContent("Ben's save");
        assertThat(bens.resolve("499.txt")).hasContent("second 499");
        assertThat(folders.verifiedHistory()).hasSize(400).allMatch(text -> text.startsWith("first"));
    }

    @ParameterizedTest
    @EnumSource
    void every_edit_between_two_steps_survives(Mode mode) throws Exception {
        List<Case> cases = casesOf(mode);
        ArtifactVersion second = prepare(cases, bens);
        Map<String, Case> byName = cases.stream().collect(Collectors.toMap(Case::name, each -> each));
        Map<Case, Integer> steps = new HashMap<>();
        List<Case> done = new ArrayList<>();

        Process editor = new ProcessBuilder("python3", "-c", EDITOR).start();
        try (Writer toEditor = editor.outputWriter();
                Closeable _ = StepProbe.listen(bens, path -> {
                    Case here = byName.get(path.getFileName().toString());
                    if (here == null || steps.merge(here, 1, Integer::sum) != here.step()) return;
                    done.add(here);
                    if (here.action() != Action.OPEN) act(here.action(), path);
                    else {
                        toEditor.append(path + "\n").flush();
                        assertThat(editor.inputReader().readLine()).isEqualTo("open");
                    }
                })) {
            if (mode != Mode.PLAIN) folders.get("ben", second, bens, mode.options);
            else
                assertThat(failureOf(() -> folders.get("ben", second, bens, mode.options)))
                        .hasMessageContainingAll("you saved files while they were being replaced", "(conflict, ben)");
        }
        assertThat(editor.waitFor()).isZero();

        assertThat(done).extracting(Case::step).contains(5).doesNotContain(STEPS);
        List<String> history = folders.verifiedHistory();
        String kept = contentOf(bens).values() + (mode == Mode.FORCE ? history.toString() : "");
        for (Case each : done) {
            if (each.action() != Action.DELETE) assertThat(kept).containsOnlyOnce("[saved " + each.name() + "]");
            if (each.change() == Change.CONFLICTING && (each.action() == Action.APPEND || each.action() == Action.OPEN))
                assertThat(kept).containsOnlyOnce("[edited " + each.name() + "]");
        }
        assertThat(contentOf(bens)).allSatisfy((path, text) -> {
            if (path.contains("(conflict, ")) assertThat(text).as(path).containsPattern("saved|edited");
        });
        if (mode == Mode.FORCE) assertThat(contentOf(bens).keySet()).noneMatch(path -> path.contains("(conflict, "));
        folders.assertBaseIs(second, bens);
    }

    /** With --force, an open file's later writes are given up. A plain get refuses a conflict before it changes anything. */
    private static List<Case> casesOf(Mode mode) {
        List<Case> cases = new ArrayList<>();
        for (Change change : Change.values()) {
            for (Action action : Action.values()) {
                if ((mode == Mode.FORCE && action == Action.OPEN)
                        || (mode == Mode.PLAIN && change == Change.CONFLICTING)) continue;
                for (int step = 1; step <= STEPS; step++) cases.add(new Case(change, action, step));
            }
        }
        return cases;
    }

    /** Leaves the targets at a first version, and returns the second. */
    private ArtifactVersion prepare(List<Case> cases, Path... targets) throws Exception {
        write(folders.source.resolve("same"), "in both versions");
        for (Case each : cases) {
            if (each.change() != Change.ADDED)
                write(folders.source.resolve(each.name()), "[first " + each.name() + "]");
        }
        ArtifactVersion first = folders.push();
        for (Path target : targets) folders.get("ben", first, target, Mode.PLAIN.options);
        for (Case each : cases) {
            Path file = folders.source.resolve(each.name());
            if (each.change() == Change.REMOVED) Files.delete(file);
            else write(file, "[second " + each.name() + "]");
            if (each.change() != Change.CONFLICTING) continue;
            for (Path target : targets) append(target.resolve(each.name()), "[edited " + each.name() + "]");
        }
        return folders.push();
    }

    private static void act(Action action, Path file) throws IOException {
        String text = "[saved " + file.getFileName() + "]";
        switch (action) {
            case RENAME -> saveByRename(file, text);
            case APPEND -> append(file, text);
            case DELETE -> Files.deleteIfExists(file);
            case OPEN -> throw new IllegalArgumentException("only another process counts as a writer");
        }
    }

    /** From its crash on, an update fails every step, and so leaves the disk as a killed agent does. */
    @ParameterizedTest
    @CsvSource({"KEEP_BOTH, RENAME", "KEEP_BOTH, APPEND"})
    void the_next_run_completes_an_update_that_has_crashed_at_any_step(Mode mode, Action action) throws Exception {
        List<Case> cases = Stream.of(Change.REPLACED, Change.REMOVED, Change.ADDED)
                .map(change -> new Case(change, action, 0))
                .toList();
        List<Path> targets = IntStream.rangeClosed(1, 2 * STEPS)
                .mapToObj(step -> folder.resolve("crash-" + step))
                .toList();
        ArtifactVersion second = prepare(cases, targets.toArray(Path[]::new));

        Map<Path, String> saved = new HashMap<>();
        int crashes = 0;
        for (Path target : targets) {
            int lastStep = targets.indexOf(target);
            AtomicInteger steps = new AtomicInteger();
            try (Closeable _ = StepProbe.listen(target, path -> {
                if (steps.incrementAndGet() > lastStep) throw new IOException("crashed");
                if (steps.get() < lastStep || path.equals(target)) return;
                act(action, path);
                saved.put(target, "[saved " + path.getFileName() + "]");
            })) {
                if (catchThrowable(() -> folders.get("ben", second, target, mode.options)) != null) crashes++;
            }
        }
        assertThat(crashes).isBetween(STEPS, targets.size() - 1);
        folders.agents.stop("ben");

        for (Path target : targets) {
            folders.get("ben", second, target, mode.options);
            folders.assertBaseIs(second, target);
            String kept = contentOf(target).values().toString();
            if (saved.containsKey(target)) assertThat(kept).as("%s", target).containsOnlyOnce(saved.get(target));
            assertThat(contentOf(target).keySet())
                    .filteredOn(path -> path.contains("(conflict, "))
                    .hasSizeLessThan(2);
        }
        assertThat(folders.verifiedHistory())
                .contains(
                        "[first " + cases.get(0).name() + "]",
                        "[first " + cases.get(1).name() + "]");
        assertThat(folder.toFile().list()).noneMatch(name -> name.contains(".part"));
    }

    @Test
    void a_get_names_the_copy_that_a_crash_has_left_and_fails_even_if_the_folder_was_moved() throws Exception {
        ArtifactVersion second = crashAfterSave(Mode.PLAIN);
        Path moved = Files.move(bens, folder.resolve("moved"));

        AgentException failure = failureOf(() -> folders.get("ben", second, moved, Mode.PLAIN.options));

        assertThat(failure.code()).isEqualTo("file-exists");
        assertThat(failure).hasMessageContaining("notes (conflict, ben).txt");
        assertThat(contentOf(moved))
                .isEqualTo(Map.of("notes.txt", "second", "notes (conflict, ben).txt", "Ben's save"));
        folders.get("ben", second, moved, Mode.PLAIN.options);
    }

    @Test
    void a_get_names_the_copy_even_if_the_agent_has_completed_the_update_in_the_background() throws Exception {
        ArtifactVersion second = crashAfterSave(Mode.PLAIN);
        // It fails as a plain get does, before or after this call returns.
        var _ = catchThrowable(() -> folders.agents.agent("ben").downloads().begin(TreeAgents.request(second, bens)));
        await().until(() -> folders.agents.agent("ben").downloads().list().stream()
                .noneMatch(job -> job.state().equals("running")));
        assertThat(bens.resolve("notes (conflict, ben).txt")).hasContent("Ben's save");

        assertThat(failureOf(() -> folders.get("ben", second, bens, Mode.PLAIN.options)))
                .hasMessageContaining("notes (conflict, ben).txt");
        folders.get("ben", second, bens, Mode.PLAIN.options);
    }

    @Test
    void the_next_forced_get_names_the_save_that_it_has_discarded() throws Exception {
        ArtifactVersion second = crashAfterSave(Mode.FORCE);

        FetchReport report = folders.get("ben", second, bens, Mode.FORCE.options);

        assertThat(report.tree().superseded().discarded()).containsOnlyKeys("notes.txt");
        assertThat(folders.verifiedHistory()).contains("Ben's save");
    }

    @Test
    void a_push_first_settles_what_a_crash_has_left() throws Exception {
        crashAfterSave(Mode.PLAIN);
        List<AgentEvent> events = new ArrayList<>();

        folders.agents
                .agent("ben")
                .trees()
                .push(PushRequest.of(bens, PushTarget.parse("mine")).build(), events::add);

        assertThat(events.toString()).contains("an earlier update", "notes (conflict, ben).txt");
        assertThat(contentOf(bens)).isEqualTo(Map.of("notes.txt", "second", "notes (conflict, ben).txt", "Ben's save"));
    }

    /** Leaves Ben's save in a slot. */
    private ArtifactVersion crashAfterSave(Mode mode) throws Exception {
        Path notes = bens.resolve("notes.txt");
        write(folders.source.resolve("notes.txt"), "first");
        folders.get("ben", folders.push(), bens, Mode.PLAIN.options);
        write(folders.source.resolve("notes.txt"), "second");
        ArtifactVersion second = folders.push();
        try (Closeable _ = StepProbe.listen(bens, _ -> {
            if (!Files.exists(notes)) return; // without an exchange, it is missing for a moment
            if (Files.readString(notes).equals("first")) saveByRename(notes, "Ben's save");
            if (Files.readString(notes).equals("second")) throw new IOException("crashed");
        })) {
            assertThatThrownBy(() -> folders.get("ben", second, bens, mode.options))
                    .hasMessageContaining("crashed");
        }
        return second;
    }

    @Test
    void a_save_in_a_folder_that_the_version_drops_or_turns_into_a_file_is_kept() throws Exception {
        for (String name : List.of("dropped/a", "becomes-file/a")) write(folders.source.resolve(name), "first");
        write(folders.source.resolve("same"), "in both versions");
        folders.get("ben", folders.push(), bens, Mode.PLAIN.options);
        for (String name : List.of("dropped", "becomes-file")) Folders.deleteRecursively(folders.source.resolve(name));
        write(folders.source.resolve("becomes-file"), "second");
        ArtifactVersion second = folders.push();

        Set<Path> seen = new HashSet<>();
        try (Closeable _ = StepProbe.listen(bens, path -> {
            if (!path.endsWith("a") || !seen.add(path)) return;
            append(path, " and Ben's");
            if (path.endsWith("becomes-file/a")) write(path.resolveSibling("new"), "Ben's");
        })) {
            folders.get("ben", second, bens, Mode.KEEP_BOTH.options);
        }

        assertThat(contentOf(bens))
                .containsEntry("becomes-file", "second")
                .containsEntry("becomes-file (conflict, ben)/new", "Ben's")
                .containsEntry("a (conflict, ben)", "first and Ben's")
                .containsEntry("dropped/a (conflict, ben)", "first and Ben's");
    }
}
