package dev.fileswarm.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackagingTest {
    private static final Path PACKAGING =
            Path.of(System.getProperty("fileswarm.launcher")).resolveSibling("packaging");

    @ParameterizedTest
    @CsvSource({"linux-x86_64, amd64", "linux-aarch64, arm64"})
    void the_package_depends_on_the_newest_glibc_that_its_runtime_names(
            String platform, String architecture, @TempDir Path folder) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg-deb")), "needs dpkg-deb");
        Path top = folder.resolve("top");
        for (String file : List.of(
                "share/man/man1/fileswarm.1",
                "share/bash-completion/completions/fileswarm",
                "share/zsh/site-functions/_fileswarm",
                "lib/systemd/fileswarm-agent.service",
                "runtime/lib/libjava.so")) {
            Files.createDirectories(top.resolve(file).getParent());
            Files.writeString(top.resolve(file), "");
        }
        Files.writeString(top.resolve("runtime/lib/libjava.so"), "\0GLIBC_2.2.5\0GLIBC_2.34\0GLIBC_2.9\0");

        run(PACKAGING.resolve("deb/build").toString(), top.toString(), "1.0", platform, folder.toString());

        Path deb = folder.resolve("fileswarm_1.0_" + architecture + ".deb");
        assertThat(run("dpkg-deb", "--field", deb.toString(), "Depends")).startsWith("libc6 (>= 2.34),");
    }

    @Test
    void the_agents_unit_leaves_hooks_their_devices_processes_and_servers() throws Exception {
        assertThat(Files.readAllLines(PACKAGING.resolve("systemd/fileswarm-agent.service")))
                .contains("KillMode=process")
                .noneMatch(
                        line -> line.matches("(PrivateDevices|DevicePolicy|ProtectClock|ProtectProc|ProcSubset)=.*"));
    }

    @Test
    void the_images_build_context_names_the_pom_of_every_module() throws Exception {
        List<String> exceptions = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(PACKAGING.resolveSibling("pom.xml")))
                .results()
                .map(module -> "!" + module.group(1) + "/pom.xml")
                .toList();

        assertThat(exceptions).isNotEmpty().isSubsetOf(Files.readAllLines(PACKAGING.resolveSibling(".dockerignore")));
    }

    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
