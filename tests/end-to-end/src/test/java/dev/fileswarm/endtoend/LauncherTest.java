package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launcher calls Java, told by a Java that only prints what it was given. */
class LauncherTest {
    private static final String QUICK_TO_START = "-XX:TieredStopAtLevel=1";
    private static final String VECTORS = "-Dfileswarm.hash.vectors=true";

    @TempDir
    Path folder;

    private Path home;
    private Fileswarm fileswarm;

    @BeforeEach
    void make_a_java_that_prints() throws IOException {
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                for word; do case $word in @*) cat "${word#@}" ;; *) printf '%s\\n' "$word" ;; esac; done
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.3\"\n");
        home = Files.createDirectory(folder.resolve("home"));
        fileswarm = Fileswarm.at(home)
                .with("FILESWARM_JAVA_OPTS", "")
                .with("FILESWARM_JAVA_HOME", folder.resolve("jdk").toString());
    }

    @Test
    void it_says_where_its_jdk_is_for_the_scripts_beside_it() {
        assertThat(options("jdk")).isEqualTo(folder.resolve("jdk") + "\n");
    }

    /** As in a service of the system. */
    @Test
    void it_needs_no_home_folder() {
        fileswarm = fileswarm.through("env", "-u", "HOME");

        assertThat(options("jdk")).isEqualTo(folder.resolve("jdk") + "\n");
        assertThat(options("tracker")).contains("fileswarm-tracker.jar");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "peer", "verify", "demo"})
    void what_moves_or_hashes_bytes_itself_gets_the_best_code_for_it(String command) {
        assertThat(options(command)).doesNotContain(QUICK_TO_START);
    }

    @ParameterizedTest
    @ValueSource(strings = {"who", "offer", "downloads"})
    void a_command_that_is_soon_over_is_compiled_quickly(String command) {
        assertThat(options(command)).contains(QUICK_TO_START).doesNotContain(VECTORS);
    }

    @Test
    void vectors_hash_where_the_processor_has_them_and_no_instructions_for_sha() throws IOException {
        Path processors = Path.of("/proc/cpuinfo");
        String flags = Files.exists(processors) ? Files.readString(processors) : "";

        assertThat(options("id").contains(VECTORS)).isEqualTo(flags.contains(" avx2") && !flags.contains(" sha_ni"));
    }

    /** As ssh brings it from a Mac, or from a machine that knows more languages. */
    @ParameterizedTest
    @ValueSource(strings = {"LC_CTYPE=UTF-8", "LANG=xx_XX.UTF-8", "LANG=C", "LANG=C.UTF-8"})
    void java_can_write_every_file_name_whatever_locale_is_set(String locale) throws IOException {
        Files.writeString(folder.resolve("jdk/bin/java"), "#!/bin/sh\nlocale charmap\n");
        fileswarm = fileswarm.through("env", "-u", "LC_ALL", "-u", "LC_CTYPE", "-u", "LANG", locale);

        assertThat(options("who")).isEqualTo("UTF-8\n");
    }

    /** Not every macOS has C.UTF-8. Its shell sets OSTYPE. */
    @Test
    void on_a_mac_the_fallback_is_a_locale_that_every_mac_has() throws IOException {
        Files.writeString(folder.resolve("jdk/bin/java"), "#!/bin/sh\necho \"$LC_ALL\"\n");
        fileswarm = fileswarm.through("env", "LC_ALL=C", "OSTYPE=darwin24");

        assertThat(options("who")).isEqualTo("en_US.UTF-8\n");
    }

    /** The sh of macOS is bash in its POSIX mode, with an echo that knows escapes and no options. */
    @ParameterizedTest
    @ValueSource(strings = {"", "who", "get|a \\c b|-n", "--as|Bob|peer", "tracker|--port|0"})
    void bash_as_sh_starts_java_in_the_same_way(String line) {
        String[] arguments = line.isEmpty() ? new String[0] : line.split("\\|");
        String expected = options(arguments);
        fileswarm = fileswarm.through("env", "BASH_COMPAT=32", "bash", "--posix", "-O", "xpg_echo");

        assertThat(options(arguments)).isEqualTo(expected);
    }

    @Test
    void a_get_beside_the_agent_of_its_home_leaves_the_processor_to_the_download() throws Exception {
        Path other = Files.createDirectories(home.resolve("as/other"));
        Process agent = new ProcessBuilder("sh", "-c", "cat; exit", "fileswarm-agent.jar").start();
        try {
            writeAddress(home, agent.pid());

            assertThat(options("get", "film")).contains(QUICK_TO_START);
            assertThat(options("--home", home.toString(), "get", "film")).contains(QUICK_TO_START);
            assertThat(options("get", "film", "--home=" + folder)).doesNotContain(QUICK_TO_START);
            assertThat(options("--as", "other", "get", "film")).doesNotContain(QUICK_TO_START);

            writeAddress(other, agent.pid());
            assertThat(options("--as", "other", "get", "film")).contains(QUICK_TO_START);
        } finally {
            agent.destroy();
            agent.waitFor();
        }
        assertThat(options("get", "film")).as("once the agent was killed").doesNotContain(QUICK_TO_START);
    }

    @Test
    void another_program_with_the_number_of_a_killed_agent_is_not_taken_for_it() throws IOException {
        writeAddress(home, ProcessHandle.current().pid());

        assertThat(options("get", "film")).doesNotContain(QUICK_TO_START);
    }

    @Test
    void a_build_leaves_the_jar_to_the_agent_that_runs_from_it() throws IOException {
        Path jar = Files.createDirectories(folder.resolve("peer-agent/target")).resolve("fileswarm-agent.jar");
        Files.writeString(jar, "old");
        Path maven = folder.resolve("mvn"); // writes into the file that is there, as the real one does, and then fails
        Files.writeString(maven, "#!/bin/sh\nprintf new >" + jar + "\nexit 1\n");
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        try (InputStream running = Files.newInputStream(jar)) {
            String build = "cd \"${0%/*}\" && tar -cf - fileswarm build/programs.sh packaging/lib | tar -C FOLDER -xf -"
                    + " && PATH=FOLDER:$PATH && exec FOLDER/fileswarm build";
            fileswarm
                    .through("sh", "-c", build.replace("FOLDER", folder.toString()))
                    .run()
                    .expect(1);

            assertThat(jar).hasContent("new");
            assertThat(running).hasContent("old");
        }
    }

    @Test
    void a_second_command_waits_for_the_build_of_the_first_and_does_not_repeat_it() throws Exception {
        // The first build ends only when another process has said that it waits, or has begun to build too.
        Path maven = Files.writeString(folder.resolve("mvn"), """
                #!/bin/sh
                echo build >>builds
                [ ! -e second.err ] || exit 1
                mkdir -p peer-agent/target tracker-service/target
                touch peer-agent/target/fileswarm-agent.jar tracker-service/target/fileswarm-tracker.jar
                sh -c './fileswarm who >second.out 2>second.err; touch second.ended' >/dev/null 2>&1 &
                until grep -qs 'waiting for the build' second.err || [ -e second.ended ]; do sleep 0.05; done
                """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        Files.writeString(folder.resolve("jdk/bin/java"), """
                #!/bin/sh
                case $* in *jarmode*) for last; do :; done; mkdir "$last" ;; *) echo started ;; esac
                """);
        Files.createSymbolicLink(folder.resolve("jdk/bin/javac"), Path.of("java"));
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("target")).resolve("build.lock"), Path.of("1:a-killed-build"));

        String first = "cd \"${0%/*}\" && tar -cf - fileswarm build/programs.sh packaging/lib | tar -C FOLDER -xf -"
                + " && cd FOLDER && PATH=FOLDER:$PATH FILESWARM_NO_BUILD= exec ./fileswarm who";
        fileswarm
                .through("sh", "-c", first.replace("FOLDER", folder.toString()))
                .run()
                .expect(0);

        await().until(() -> Files.exists(folder.resolve("second.ended")));
        assertThat(folder.resolve("second.err")).content().contains("waiting for the build that process");
        assertThat(folder.resolve("second.out")).hasContent("started");
        assertThat(folder.resolve("builds")).hasContent("build");
    }

    @Test
    void a_tracker_that_was_unpacked_in_part_is_never_started() throws IOException {
        Path target = Files.createDirectories(folder.resolve("tracker-service/target"));
        Files.createFile(target.resolve("fileswarm-tracker.jar"));
        Files.createFile(
                Files.createDirectories(folder.resolve("peer-agent/target")).resolve("fileswarm-agent.jar"));
        // The first attempt to unpack ends in the middle of the jar.
        Files.writeString(folder.resolve("jdk/bin/java"), """
                #!/bin/sh
                for last; do :; done
                mkdir -p "$last"
                if [ -e tried ]; then echo whole >"$last/fileswarm-tracker.jar"; exit; fi
                touch tried "$last/fileswarm-tracker.jar"
                exit 130
                """);
        String unpack = "cd \"${0%/*}\" && tar -cf - fileswarm build/programs.sh packaging/lib | tar -C FOLDER -xf -"
                + " && cd FOLDER && exec ./fileswarm unpack";
        Fileswarm unpacking = fileswarm.through("sh", "-c", unpack.replace("FOLDER", folder.toString()));
        Path jar = target.resolve("fileswarm-tracker/fileswarm-tracker.jar");

        unpacking.run().expect(1);
        assertThat(jar).doesNotExist();

        unpacking.run().expect(0);
        assertThat(jar).hasContent("whole");
    }

    private String options(String... arguments) {
        return fileswarm.run(arguments).expect(0).out();
    }

    private static void writeAddress(Path home, long pid) throws IOException {
        Files.writeString(home.resolve("agent.json"), "{\"port\":1,\"token\":\"t\",\"pid\":" + pid + "}\n");
    }
}
