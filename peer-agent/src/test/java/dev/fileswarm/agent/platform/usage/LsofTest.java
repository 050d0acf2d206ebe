package dev.fileswarm.agent.platform.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts stand in for an {@code lsof} that is slow, broken, or the one of macOS. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LsofTest {
    private static final Duration LIMIT = Duration.ofSeconds(1);
    private static final String TOO_SLOW = "lsof did not answer within 1 s";
    private static final String REAL = "PATH=/usr/sbin:$PATH exec lsof \"$@\"";
    private static final String LIST_CALLER =
            "printf 'p%s|cjava|\\nf3|ar|tREG|D0x1|i9|n/modules|\\n' $PPID | tr '|' '\\000'\n";

    @TempDir
    Path folder;

    private final HandSetClock clock = new HandSetClock();

    @Test
    void without_lsof_every_answer_is_unknown() throws IOException {
        FileUsage usage = MissingLsof.in(folder);

        assertUnknown(usage, MissingLsof.PROBLEM);
        assertThat(usage.useOf(folder.resolve("deleted")).answer()).isEqualTo(Answer.NO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 0", "exit 1", "echo please install me", "exec yes", LIST_CALLER + "kill -9 $$"})
    @Needs(Ability.POSIX_PROGRAMS)
    void an_empty_endless_or_interrupted_list_is_not_believed(String script) throws IOException {
        assertUnknown(new PosixFileUsage(standIn(script)), "lsof gives no usable answer");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_slow_lsof_is_killed_and_is_tried_again_after_a_pause() throws IOException {
        Lsof lsof = standIn("[ -e pid ] || { echo $$ > pid; : > hangs; exec sleep 600; }\n" + LIST_CALLER);

        assertUnknown(new PosixFileUsage(lsof), TOO_SLOW);
        await().until(() -> recordedProcess().isEmpty());
        assertUnknown(new PosixFileUsage(lsof), TOO_SLOW);
        assertThat(folder.resolve("calls")).content().hasLineCount(1);

        await().until(() -> problemAfterPause(lsof).isEmpty());
    }

    /** The script's child survives the kill and keeps the output open, as a process does that waits for a dead mount. */
    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void an_lsof_that_cannot_be_killed_blocks_no_caller_and_gets_no_successor() throws IOException {
        Lsof lsof = standIn("[ -e pid ] || { sleep 600 & echo $! > pid; : > hangs; wait; }\n" + LIST_CALLER);
        try {
            assertUnknown(new PosixFileUsage(lsof), TOO_SLOW);
            assertThat(problemAfterPause(lsof)).contains(TOO_SLOW);
            assertThat(lsof.run("-p", "1")).isEmpty();
            assertThat(folder.resolve("calls")).content().hasLineCount(1);
        } finally {
            recordedProcess().ifPresent(ProcessHandle::destroyForcibly);
        }
        await().until(() -> problemAfterPause(lsof).isEmpty());
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void one_call_without_file_names_answers_all_questions() throws IOException {
        FileUsage usage = new PosixFileUsage(standIn(LIST_CALLER));
        assertThat(folder.resolve("calls")).doesNotExist();

        for (String name : List.of("a", "b")) {
            Path file = Files.createFile(folder.resolve(name));
            assertThat(usage.isOpenForWriting(file)).isEqualTo(Answer.NO);
            assertThat(usage.isMappedForWriting(file)).isEqualTo(Answer.NO);
            assertThat(usage.useOf(Files.createDirectory(folder.resolve("v" + name)))
                            .answer())
                    .isEqualTo(Answer.NO);
        }

        assertThat(folder.resolve("calls")).hasContent("-n -P -w -b -d cwd,txt,mem,0-999999999 -F0pcfatDin");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void only_the_expected_files_are_asked_about() throws IOException {
        Path written = Files.createFile(folder.resolve("written"));
        Path idle = Files.createFile(folder.resolve("idle"));
        FileUsage usage = new PosixFileUsage(standIn(REAL));
        usage.expect(Stream.of(written, folder.resolve("missing"), idle));

        try (PausedWriter _ = new PausedWriter(written)) {
            assertThat(usage.isOpenForWriting(written)).isEqualTo(Answer.YES);
            assertThat(usage.isOpenForWriting(idle)).isEqualTo(Answer.NO);
            assertThat(usage.isMappedForWriting(idle)).isEqualTo(Answer.NO);
        }
        assertThat(folder.resolve("calls")).hasContent("-n -P -w -S 2 -F0pcfatDin -f -- " + written + " " + idle);
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_file_that_lsof_has_skipped_is_not_taken_for_unused() throws IOException {
        Path listed = Files.createFile(folder.resolve("listed"));
        Path skipped = Files.createFile(folder.resolve("skipped"));
        FileUsage usage = new PosixFileUsage(standIn("[ $4 = -b ] && exit 1\nset -- -F0pcfatDin listed\n" + REAL));
        usage.expect(Stream.of(listed, skipped));

        assertThat(usage.isOpenForWriting(listed)).isEqualTo(Answer.NO);
        assertThat(usage.isOpenForWriting(skipped)).isEqualTo(Answer.UNKNOWN);
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void all_processes_are_listed_if_the_search_for_named_files_hangs() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        Lsof lsof = standIn("[ $4 = -b ] || { : > hangs; exec sleep 600; }\n" + LIST_CALLER);

        for (int pass = 0; pass < 2; pass++) {
            FileUsage usage = new PosixFileUsage(lsof);
            usage.expect(Stream.of(file));
            assertThat(usage.isOpenForWriting(file)).isEqualTo(Answer.NO);
        }
        assertThat(folder.resolve("calls")).content().hasLineCount(3).containsOnlyOnce(file.toString());
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void too_many_files_for_a_command_line_are_found_in_one_listing() throws IOException {
        List<Path> files = new ArrayList<>();
        for (int i = 0; i <= PosixFileUsage.MAX_EXPECTED; i++) files.add(Files.createFile(folder.resolve("f" + i)));
        FileUsage usage = new PosixFileUsage(standIn(LIST_CALLER));
        usage.expect(files.stream());

        assertThat(files).allMatch(file -> usage.isOpenForWriting(file) == Answer.NO);
        assertThat(folder.resolve("calls")).content().hasLineCount(1).doesNotContain(folder.toString());
    }

    /** macOS lists each mapping as {@code txt}, and may name a file by its path on the data volume. lsof 4.91 leaves a backslash single. */
    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void the_output_of_macos_is_understood() throws IOException {
        Path version = Files.createDirectory(folder.resolve("v\\1")).toRealPath();
        Path file = Files.createFile(version.resolve("db"));
        FileNumber number = FileNumber.of(file);
        String fields =
                "tREG|D0x%x|i%d|n/System/Volumes/Data%s|\n".formatted((int) number.device(), number.inode(), file);
        Files.writeString(
                folder.resolve("output"),
                "p7|cMy App|\nftxt|a |" + fields + "f4|au|" + fields + "f5|au|tKQUEUE|ncount=0|\n");

        FileUsage usage = new PosixFileUsage(standIn(LIST_CALLER + "tr '|' '\\000' < output; exit 1"));

        assertThat(usage.isOpenForWriting(file)).isEqualTo(Answer.YES);
        assertThat(usage.isMappedForWriting(file)).isEqualTo(Answer.YES);
        assertThat(usage.useOf(version).reasonToKeep()).contains("process 7 (My App) uses it");
    }

    private Optional<String> problemAfterPause(Lsof lsof) {
        clock.advance(Lsof.PAUSE);
        return lsof.list().problem();
    }

    private void assertUnknown(FileUsage usage, String problem) throws IOException {
        Path version = Files.createDirectories(folder.resolve("v1"));
        Path file = Files.writeString(version.resolve("file"), "text");
        assertThat(usage.isOpenForWriting(file)).isEqualTo(Answer.UNKNOWN);
        assertThat(usage.isMappedForWriting(file)).isEqualTo(Answer.UNKNOWN);
        assertThat(usage.useOf(version).reasonToKeep()).contains("a process may be using it: " + problem);
        assertThat(usage.problem()).contains(problem);
    }

    private Optional<ProcessHandle> recordedProcess() throws IOException {
        return ProcessHandle.of(
                Long.parseLong(Files.readString(folder.resolve("pid")).strip()));
    }

    /** Another process writes the script. If this one did, a child that it starts meanwhile could keep the file busy. */
    private Lsof standIn(String script) throws IOException {
        String program = folder.resolve("lsof").toString();
        String text = "#!/bin/sh\ncd \"${0%/*}\"\nprintf '%s\\n' \"$*\" >> calls\n" + script;
        Process writer = new ProcessBuilder(
                        "sh", "-c", "printf '%s\\n' \"$1\" > \"$0\" && chmod +x \"$0\"", program, text)
                .start();
        assertThat(writer.onExit().join().exitValue()).isZero();
        return new Lsof(program, LIMIT, new ScriptClock());
    }

    /** Passes the time limit only once the script has created the file {@code hangs}, however slowly the script runs. */
    private final class ScriptClock implements Clock {
        @Override
        public long nanos() {
            return clock.nanos() + (Files.exists(folder.resolve("hangs")) ? LIMIT.toNanos() : 0);
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos());
        }
    }
}
