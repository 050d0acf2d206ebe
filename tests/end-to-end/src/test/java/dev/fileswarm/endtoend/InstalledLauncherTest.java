package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher of the packages, with a Java that prints its arguments and a training that only writes the cache files. */
@Tag("slow")
@Tag("packaging")
class InstalledLauncherTest {
    private static final Path PACKAGING =
            Path.of(System.getProperty("fileswarm.launcher")).resolveSibling("packaging");
    private static final String USES_CACHE = "-XX:AOTCache=";

    private final Map<String, String> environment = new HashMap<>();
    private Path home;
    private Path top;
    private Path launcher;
    private Path agentJar;

    @BeforeEach
    void assemble_a_package(@TempDir Path folder) throws Exception {
        home = folder.toRealPath();
        top = Files.createDirectory(home.resolve("a package"));
        Process copy = new ProcessBuilder("cp", "-R", "bin", "lib", top.toString())
                .directory(PACKAGING.toFile())
                .start();
        assertThat(copy.waitFor()).isZero();
        agentJar = write(top.resolve("lib/agent/fileswarm-agent.jar"), "");
        write(top.resolve("lib/tracker/fileswarm-tracker.jar"), "");
        installJava(top.resolve("runtime"));
        script(top.resolve("lib/train"), """
                echo trained >>"$HOME/trainings"
                touch -r "$2" "$4/agent.aot" "$4/daemon.aot" "$4/warm.aot"
                touch -r "$3" "$4/tracker.aot"
                """);
        launcher = top.resolve("bin/fileswarm");
        environment.putAll(Map.of("HOME", home.toString(), "PATH", "/usr/bin:/bin", "FILESWARM_NO_TRAIN", "1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tracker", "list"})
    void both_programs_learn_the_package_folder_through_symbolic_links(String command) throws Exception {
        Path relative = Files.createSymbolicLink(home.resolve("relative"), home.relativize(launcher));
        launcher = Files.createSymbolicLink(home.resolve("absolute"), relative);

        assertThat(javaArguments(command, "two words", "*", ""))
                .contains("-Dfileswarm.package=" + top)
                .endsWith(command, "two words", "*", "");
    }

    @Test
    void install_and_package_compile_nothing_if_building_is_off() throws Exception {
        Files.createSymbolicLink(home.resolve("packaging"), PACKAGING);
        Files.createSymbolicLink(home.resolve("build"), PACKAGING.resolveSibling("build"));
        write(home.resolve("peer-agent/target/fileswarm-agent.jar"), "");
        write(home.resolve("pom.xml"), "");
        script(home.resolve("bin/mvn"), """
        echo "$@" >>"$HOME/maven-calls"
        echo '[INFO] --- compiler:3:compile (default-compile) @ protocol ---'
        exit 1
        """);
        launcher = home.resolve("assemble");
        script(launcher, """
        root=$HOME PATH=$HOME/bin:$PATH FILESWARM_NO_BUILD=1
        . "$root/packaging/assemble.sh"
        build_if_stale package
        add_licences "$HOME/package"
        """);

        assertThat(run().out()).doesNotContain("building", "compiling");
        assertThat(home.resolve("maven-calls")).content().hasLineCount(1).contains("-Dmaven.main.skip");
    }

    @Test
    @Needs(Needs.Ability.FOLDER_SWAP)
    void a_package_changes_places_with_an_installed_one_or_stays() throws Exception {
        useRealJava();
        Files.delete(agentJar);
        Files.createSymbolicLink(agentJar, PACKAGING.resolveSibling("peer-agent/target/fileswarm-agent.jar"));
        Path installed = write(home.resolve("installed/former"), "").getParent();
        launcher = top.resolve("lib/swap");

        run(home.resolve("missing").toString()).expect(1);
        run(installed.toString()).expect(0);

        assertThat(installed.resolve("bin/fileswarm")).exists();
        assertThat(top.resolve("former")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "transfer, subscribe|a/b|--run|./serve",
        "transfer, subscribe|a/b|--run=./serve --port 1",
        "transfer, join|LINK|subscribe|a/b|--run|attach",
        "client, subscribe|a/b|--check|verify|--startup-check|peer|--on-update|seed",
        "client, subscribe|a/b|--on-update=./reload --run --foreground",
        "client, --as|attach|list",
        "attach, attach|models|--run|gateway",
        "attach, --json|--home|peer|attach|models|--run|./serve"
    })
    void the_profile_follows_from_the_options_and_not_from_the_users_commands(String profile, String arguments)
            throws Exception {
        assertThat(javaArguments(arguments.split("\\|"))).contains("@" + top.resolve("lib/jvm/" + profile + ".args"));
    }

    @ParameterizedTest
    @CsvSource({"list, .fileswarm", "--as|Bob|list, .fileswarm/as/bob", "--home=~/other|list, other"})
    void the_home_is_below_the_accounts_folder_as_in_the_program(String arguments, String folder) throws Exception {
        assertThat(javaArguments(arguments.split("\\|")))
                .contains("-Dfileswarm.nativeFolder=" + Path.of(System.getProperty("user.home"), folder));
    }

    @ParameterizedTest
    @Needs(Needs.Ability.GETENT)
    @ValueSource(strings = {"exit 2", "echo app:x:1000:0::/:/bin/sh"})
    void an_account_without_a_folder_falls_back_on_the_variable(String getent) throws Exception {
        script(home.resolve("tools/getent"), getent);
        environment.put("PATH", home.resolve("tools") + ":/usr/bin:/bin");

        assertThat(javaArguments("list")).contains("-Dfileswarm.nativeFolder=" + home.resolve(".fileswarm"));
    }

    @Test
    void java_gets_the_users_variables_and_a_record_of_what_differs() throws Exception {
        script(top.resolve("runtime/bin/java"), "env; umask\n");
        environment.putAll(Map.of("LC_ALL", "C", "role", "it's $mine", "script", "serve.py", "cache", ""));
        launcher = home.resolve("limited");
        script(launcher, "umask 027; ulimit -Sn 200; exec \"$@\"\n");

        assertThat(javaArguments(top + "/bin/fileswarm", "subscribe", "--run", "./serve"))
                .contains("role=it's $mine", "script=serve.py", "cache=", "PATH=/usr/bin:/bin", "0027")
                .contains("LC_ALL=C.UTF-8", "FILESWARM_USER_LC_ALL==C")
                .contains("FILESWARM_USER_LD_LIBRARY_PATH=", "FILESWARM_USER_OPEN_FILES=200");
    }

    @Test
    void a_package_without_the_tracker_says_so() throws Exception {
        Files.delete(top.resolve("lib/tracker/fileswarm-tracker.jar"));

        assertThat(run("tracker").expect(1).out()).contains("has only the agent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Library/Java/JavaVirtualMachines/temurin-25.jdk/Contents/Home",
                "brew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home"
            })
    void a_package_without_a_runtime_finds_the_jdks_of_a_mac(String jdk) throws Exception {
        Files.move(
                top.resolve("runtime"),
                Files.createDirectories(home.resolve(jdk).getParent()).resolve("Home"));
        environment.put("HOMEBREW_PREFIX", home.resolve("brew").toString());

        assertThat(run("jdk").expect(0).out().strip())
                .isEqualTo(home.resolve(jdk).toString());
    }

    @ParameterizedTest
    @CsvSource({"tracker, 512m, 256", "tracker, 64g, 1024", "peer, 256m, 128", "peer, 64g, 256", "list, 64g, 256"})
    void the_heap_fits_the_memory_limit(String command, String limit, long heapMib) throws Exception {
        assertThat(jvmFlags(command, "-XX:MaxRAM=" + limit))
                .containsPattern(" MaxHeapSize += " + (heapMib << 20) + " ");
    }

    @Test
    void the_jvm_takes_no_machine_code_from_a_cache() throws Exception {
        assertThat(jvmFlags("id", "")).containsPattern(" AOTAdapterCaching += false .*command line");
    }

    @Test
    void a_bundled_cache_is_used_only_with_the_jar_that_it_was_trained_on() throws Exception {
        Path cache = write(top.resolve("lib/cache/agent.aot"), "");
        Files.setLastModifiedTime(cache, Files.getLastModifiedTime(agentJar));
        assertThat(javaArguments("list")).contains(USES_CACHE + cache);

        Files.setLastModifiedTime(agentJar, FileTime.fromMillis(0));
        assertThat(javaArguments("list")).noneMatch(word -> word.startsWith(USES_CACHE));
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -Xshare:off",
        "JDK_JAVA_OPTIONS, @options.txt",
        "_JAVA_OPTIONS, -XX:SharedArchiveFile=own.jsa",
        "FILESWARM_JAVA_OPTS, -XX:+AutoCreateSharedArchive"
    })
    void options_that_can_conflict_with_a_cache_turn_it_off(String variable, String option) throws Exception {
        run("train").expect(0);
        environment.put(variable, option);

        assertThat(usesUserCache("list")).isFalse();
    }

    @Test
    void a_deleted_working_folder_is_reported() throws Exception {
        launcher = home.resolve("in-deleted-folder");
        script(launcher, """
                mkdir "$HOME/gone" && cd "$HOME/gone" && rmdir "$HOME/gone" && exec "$@"
                """);

        assertThat(run(top + "/bin/fileswarm", "list").expect(1).out()).contains("working folder has been deleted");
    }

    @Test
    void a_read_only_tmp_gives_way_to_another_folder() throws Exception {
        assertThat(javaArguments("list")).noneMatch(word -> word.startsWith("-Djava.io.tmpdir"));
        launcher = home.resolve("confined");
        script(launcher, """
                exec unshare -rm sh -ec 'mount --bind "$HOME" "$HOME"
                    for folder in /tmp /var/tmp; do mount --rbind $folder $folder; mount -o remount,bind,ro $folder; done
                    exec "$@"' - "$@"
                """);
        assumeTrue(run("true").status() == 0, "needs mount namespaces");
        String[] command = {top + "/bin/fileswarm", "--home", home.toString(), "list"};

        assertThat(javaArguments(command)).contains("-Djava.io.tmpdir=" + home);
        environment.put("TMPDIR", top.toString());
        assertThat(javaArguments(command)).contains("-Djava.io.tmpdir=" + top);
    }

    @Test
    void an_emulated_arm64_runtime_gets_no_options_for_the_processor_of_its_host() throws Exception {
        write(home.resolve("cpuinfo"), "flags : avx2 avx512vl\n");
        launcher = home.resolve("on-avx512");
        script(launcher, """
                exec unshare -rm sh -ec 'mount --bind "$HOME/cpuinfo" /proc/cpuinfo; exec "$@"' - "$@"
                """);
        assumeTrue(run("true").status() == 0, "needs mount namespaces");
        String[] command = {top + "/bin/fileswarm", "peer"};
        String[] x86Options = {"-XX:UseAVX=3", "-Dfileswarm.hash.vectors=true"};

        write(top.resolve("runtime/release"), "OS_ARCH=\"x86_64\"\n");
        assertThat(javaArguments(command)).contains(x86Options);
        write(top.resolve("runtime/release"), "OS_ARCH=\"aarch64\"\n");
        assertThat(javaArguments(command)).doesNotContain(x86Options);
    }

    @Test
    void an_agent_package_that_cannot_train_says_how_to_get_caches() throws Exception {
        Files.delete(top.resolve("lib/tracker/fileswarm-tracker.jar"));
        assertThat(run("train").expect(1).out()).contains("Install the full package");

        Files.setLastModifiedTime(write(top.resolve("lib/cache/daemon.aot"), ""), FileTime.fromMillis(0));
        assertThat(run("train").expect(1).out()).contains("unpack the archive anew");
    }

    @Test
    void commands_share_the_cache_of_the_daemon_if_the_package_has_no_other() throws Exception {
        Path cache = write(top.resolve("lib/cache/daemon.aot"), "");
        Files.setLastModifiedTime(cache, Files.getLastModifiedTime(agentJar));

        assertThat(javaArguments("list")).contains(USES_CACHE + cache);
    }

    @Test
    void the_first_command_trains_in_the_background_without_waiting() throws Exception {
        environment.remove("FILESWARM_NO_TRAIN");
        Path train = top.resolve("lib/train");
        script(
                train,
                "until [ -e \"$HOME/go\" ] || [ ! -d \"$HOME\" ]; do sleep 0.05; done\n" + Files.readString(train));

        assertThat(javaArguments("list")).noneMatch(word -> word.startsWith(USES_CACHE));
        assertThat(javaArguments("list")).noneMatch(word -> word.startsWith(USES_CACHE));
        Files.createFile(home.resolve("go"));

        await().until(() -> usesUserCache("tracker") && !isTraining());
        assertThat(usesUserCache("list")).isTrue();
        assertThat(home.resolve("trainings")).hasContent("trained");
    }

    @Test
    void another_build_or_runtime_needs_its_own_caches() throws Exception {
        run("train").expect(0);
        assertThat(usesUserCache("list")).isTrue();

        Files.setLastModifiedTime(agentJar, FileTime.fromMillis(0));
        assertThat(usesUserCache("list")).isFalse();
        run("train").expect(0);
        assertThat(usesUserCache("list")).isTrue();

        write(top.resolve("runtime/release"), "JAVA_VERSION=\"25.0.3\"\nOS_ARCH=\"aarch64\"\n");
        assertThat(usesUserCache("list")).isFalse();
    }

    @Test
    void an_unusable_cache_folder_does_not_disturb_a_command() throws Exception {
        environment.remove("FILESWARM_NO_TRAIN");
        environment.put("FILESWARM_CACHE_DIR", agentJar.resolve("below a file").toString());

        assertThat(javaArguments("list")).startsWith("@" + top.resolve("lib/jvm/common.args"));
        assertThat(run("train").expect(1).out()).contains("set FILESWARM_CACHE_DIR");
    }

    @ParameterizedTest
    @CsvSource({"list, FILESWARM_NO_TRAIN", "list, FILESWARM_NO_BUILD", "--version, OTHER", "demo, OTHER"})
    void nothing_is_written_where_training_is_unwanted(String command, String variable) throws Exception {
        environment.remove("FILESWARM_NO_TRAIN");
        environment.put(variable, "1");

        run(command).expect(0);

        assertThat(home.resolve(".cache")).doesNotExist();
    }

    private boolean usesUserCache(String command) throws Exception {
        return javaArguments(command).stream().anyMatch(word -> word.startsWith(USES_CACHE + home.resolve(".cache")));
    }

    private boolean isTraining() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve(".cache"))) {
            return files.anyMatch(file -> file.endsWith("lock"));
        }
    }

    private void useRealJava() throws IOException {
        Path java = top.resolve("runtime/bin/java");
        Files.delete(java);
        Files.createSymbolicLink(java, Path.of(System.getProperty("java.home"), "bin", "java"));
    }

    /** The flags that a real JVM derives from the launcher's options. */
    private String jvmFlags(String command, String options) throws Exception {
        useRealJava();
        environment.put("FILESWARM_JAVA_OPTS", options + " -XX:+PrintFlagsFinal -version");
        return run(command).expect(0).out();
    }

    private List<String> javaArguments(String... arguments) throws Exception {
        return run(arguments).expect(0).out().lines().toList();
    }

    /** The result's {@code out} has both streams. */
    private Fileswarm.Result run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Fileswarm.Result(process.waitFor(), output, "");
    }

    private static void installJava(Path folder) throws IOException {
        script(folder.resolve("bin/java"), "printf '%s\\n' \"$@\"\n");
        write(folder.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
    }

    private static void script(Path file, String commands) throws IOException {
        assertThat(write(file, "#!/bin/sh\n" + commands).toFile().setExecutable(true))
                .isTrue();
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
