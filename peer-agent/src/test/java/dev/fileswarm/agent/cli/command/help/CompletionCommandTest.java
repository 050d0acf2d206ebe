package dev.fileswarm.agent.cli.command.help;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts run in the shells that they are for. */
@Tag("slow")
@Tag("commands")
class CompletionCommandTest {
    @TempDir
    Path folder;

    CommandLineRunner fileswarm;

    @BeforeEach
    void setUp() {
        fileswarm = new CommandLineRunner(folder);
    }

    private String run(String shell, String script) throws IOException, InterruptedException {
        boolean isThere = List.of("/bin", "/usr/bin", "/usr/local/bin").stream()
                .anyMatch(bin -> Files.isExecutable(Path.of(bin, shell)));
        assumeTrue(isThere, shell + " is not installed");
        Path file = Files.writeString(
                folder.resolve("completion"), fileswarm.run("completion", shell).out() + script);
        Path printed = folder.resolve("printed");
        ProcessBuilder builder = new ProcessBuilder(shell, file.toString())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile());
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("ZDOTDIR", folder.toString());
        Process process = builder.start();
        process.getOutputStream().close();
        boolean hasEnded = process.waitFor(60, TimeUnit.SECONDS);
        if (!hasEnded) process.destroyForcibly();
        String out = Files.readString(printed);
        assertThat(hasEnded).as(out).isTrue();
        assertThat(process.exitValue()).as(out).isZero();
        return out;
    }

    private String bash(int cursor, String... words) throws IOException, InterruptedException {
        String typed = "'" + String.join("' '", words) + "'";
        return run(
                "bash",
                "COMP_WORDS=(fileswarm " + typed + "); COMP_CWORD=" + cursor
                        + "; _fileswarm; printf '%s\\n' \"${COMPREPLY[@]}\"\n");
    }

    @Test
    void bash_completes_commands() throws Exception {
        assertThat(bash(1, "pau").lines()).containsExactly("pause");
        assertThat(bash(1, "track").lines()).containsExactly("tracker");
    }

    @Test
    void bash_completes_options_of_the_command_wherever_it_stands() throws Exception {
        assertThat(bash(2, "get", "--conf").lines()).containsExactly("--confirm-at");
        assertThat(bash(4, "--home", "/x", "get", "--giv").lines()).containsExactly("--give-up-after");
        assertThat(bash(2, "help", "dow").lines()).containsExactly("downloads");
    }

    @Test
    void bash_completes_the_words_that_an_option_or_a_command_takes() throws Exception {
        assertThat(bash(4, "get", "big.iso", "--transport", "").lines()).containsExactly("auto", "tcp", "udp");
        assertThat(bash(2, "private", "st").lines()).containsExactly("start", "stop");
        assertThat(bash(2, "completion", "").lines()).containsExactly("bash", "zsh");
        assertThat(bash(2, "tracker", "--management-").lines())
                .containsExactly("--management-bind", "--management-port");
    }

    @Test
    void bash_completes_actions_and_their_own_arguments() throws Exception {
        assertThat(bash(3, "rollout", "--wait", "sta").lines()).containsExactly("start", "status");
        assertThat(bash(5, "admin", "--note", "=", "ban", "inv").lines()).containsExactly("invite", "invitations");
        assertThat(bash(4, "admin", "ban", "log", "--re").lines()).containsExactly("--revoke");
        assertThat(bash(3, "admin", "group", "").lines()).containsExactly("add", "remove");
        assertThat(bash(3, "help", "service", "re").lines()).containsExactly("restart");
    }

    @Test
    void zsh_completes_actions_and_their_own_arguments() throws Exception {
        assertThat(zshAfterTab(
                        "fileswarm rollout --wait pro",
                        "fileswarm admin --data log ban --re",
                        "fileswarm admin writer d",
                        "fileswarm help service re"))
                .containsExactly(
                        "fileswarm rollout --wait promote",
                        "fileswarm admin --data log ban --revoke",
                        "fileswarm admin writer disable",
                        "fileswarm help service restart");
    }

    @Test
    void bash_offers_no_files_where_none_are_wanted() throws Exception {
        Files.writeString(folder.resolve("big.iso"), "");
        for (String[] typed : List.of(
                new String[] {"message", "b"}, new String[] {"get", "--from", "b"}, new String[] {"search", "b"})) {
            assertThat(run(
                            "bash",
                            "cd " + folder + "; COMP_WORDS=(fileswarm " + String.join(" ", typed) + "); COMP_CWORD="
                                    + typed.length + "; _fileswarm; echo \"${#COMPREPLY[@]}\"\n"))
                    .as(String.join(" ", typed))
                    .isEqualTo("0\n");
        }
    }

    @Test
    void bash_offers_files_where_a_path_is_wanted() throws Exception {
        Path big = Files.createDirectory(folder.resolve("big"));
        for (String command : List.of("offer", "push", "sync", "link", "unsubscribe"))
            assertThat(bash(2, command, folder + "/bi").lines()).as(command).containsExactly(big.toString());
    }

    @Test
    void zsh_takes_the_script_and_knows_the_commands() throws Exception {
        String out = run("zsh", """

                _describe() { print -l -- "${(@)commands}" }
                _files() { print files }
                words=(fileswarm se); CURRENT=2; _fileswarm
                words=(fileswarm get big); CURRENT=3; _fileswarm
                """);

        assertThat(out).contains("search-file:").contains("downloads:").contains("files");
    }

    /** What an interactive zsh makes of lines when Tab is pressed. */
    private List<String> zshAfterTab(String... lines) throws IOException, InterruptedException {
        Path script = Files.writeString(
                folder.resolve("zsh-script"), fileswarm.run("completion", "zsh").out());
        String typed = Stream.of(lines)
                .map(line -> "zpty -w -n z $'" + line + "\\t\\C-x'; zpty -r z got '*<<*>>*'; print -r -- $got\n")
                .collect(Collectors.joining());
        String out = run("zsh", """

                zmodload zsh/zpty
                zpty z zsh -f -i
                zpty -w z "PS1=; autoload -Uz compinit; compinit -u -D; source %s; setopt no_beep no_list_ambiguous"
                zpty -w z 'shown() { print -r -- "<<$BUFFER>>"; BUFFER=; zle redisplay }; zle -N shown; bindkey "^X" shown'
                zpty -w z 'print rea"d"y'; zpty -r z got '*ready*'
                %s
                zpty -d z
                """.formatted(script, typed));
        return Pattern.compile("<<(.*?)>>")
                .matcher(out)
                .results()
                .map(found -> found.group(1).strip())
                .filter(found -> !found.startsWith("$"))
                .toList();
    }

    @Test
    void zsh_completes_commands_and_options_wherever_the_command_stands() throws Exception {
        assertThat(zshAfterTab(
                        "fileswarm pau",
                        "./fileswarm get --conf",
                        "fileswarm --home /x get --giv",
                        "fileswarm help dow",
                        "fileswarm --tra",
                        "fileswarm trac",
                        "fileswarm get x --transport u",
                        "fileswarm private sa",
                        "fileswarm tracker --mong"))
                .containsExactly(
                        "fileswarm pause",
                        "./fileswarm get --confirm-at",
                        "fileswarm --home /x get --give-up-after",
                        "fileswarm help downloads",
                        "fileswarm --tracker",
                        "fileswarm tracker",
                        "fileswarm get x --transport udp",
                        "fileswarm private say",
                        "fileswarm tracker --mongodb");
    }

    @Test
    void another_shell_is_refused() {
        assertThat(fileswarm.run("completion", "fish").status()).isEqualTo(2);
    }
}
