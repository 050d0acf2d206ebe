package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstRunTest {
    @TempDir
    Path folder;

    @Test
    void a_person_is_asked_for_tracker_and_name_and_the_command_goes_on() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner fileswarm =
                    new CommandLineRunner(folder).onTerminal().typing(tracker.url() + "\nno name\nanna\n");

            var ran = fileswarm.run("update", "--tcp-port", "7001");

            assertThat(ran.err())
                    .contains("Join link or tracker address")
                    .contains("Your name")
                    .contains("invalid name");
            assertThat(ran.out()).contains("registered as anna").contains("anna is now listed at");
            assertThat(ran.status()).isZero();
        }
    }

    @Test
    void a_person_who_gives_nothing_gets_the_error() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner fileswarm = new CommandLineRunner(folder)
                    .with("FILESWARM_TRACKER", tracker.url())
                    .onTerminal()
                    .typing("\n");

            var ran = fileswarm.run("update", "--tcp-port", "7001");

            assertThat(ran.err()).doesNotContain("Join link or tracker address").contains("fileswarm register ");
            assertThat(ran.status()).isEqualTo(4);
        }
    }

    @Test
    void without_a_terminal_or_for_a_program_nobody_is_asked() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner fileswarm = new CommandLineRunner(folder)
                    .with("FILESWARM_TRACKER", tracker.url())
                    .typing("anna\n");

            assertThat(fileswarm.run("update", "--tcp-port", "7001").err())
                    .doesNotContain("Your name")
                    .contains("try: fileswarm register ");
            assertThat(fileswarm
                            .onTerminal()
                            .run("update", "--tcp-port", "7001", "--json")
                            .err())
                    .doesNotContain("Your name");
        }
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void the_command_that_is_advised_can_be_pasted_and_is_for_the_home_that_was_given() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner fileswarm = new CommandLineRunner(folder).with("USER", "anna lee");
            String home = folder.resolve("her home").toString();

            var ran = fileswarm.run("update", "--tcp-port", "7001", "--home", home, "--tracker", tracker.url());

            String words = "--home '" + home + "' --tracker " + tracker.url() + " register anna-lee-";
            assertThat(ran.err()).contains("try: fileswarm " + words);
            String name = ran.err().replaceAll("(?s).* register (\\S+) .*", "$1");
            assertThat(fileswarm
                            .run("--home", home, "--tracker", tracker.url(), "register", name)
                            .out())
                    .contains("registered as " + name);
        }
    }

    @Test
    void an_older_programs_word_that_is_no_command_here_is_explained() {
        var ran = new CommandLineRunner(folder).run("proceed");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("only answers the question").doesNotContain("did you mean");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_word_of_an_older_program_is_answered_with_what_it_is_here() {
        var ran = new CommandLineRunner(folder).run("whoelse");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("unknown command").contains("fileswarm who");
        assertThat(new CommandLineRunner(folder)
                        .run("--json", "download", "my film.mkv", "3")
                        .err())
                .contains("fileswarm get 'my film.mkv' --chunks 3");
    }
}
