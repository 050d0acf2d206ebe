package dev.fileswarm.agent.cli.command.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.cli.process.GlobalOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemAccountTest {
    private final GlobalOptions options = new GlobalOptions();
    private FakeTools fakes;
    private SystemTools tools;

    @BeforeEach
    void createTools(@TempDir Path folder) throws Exception {
        fakes = new FakeTools(folder);
        tools = new SystemTools(
                Map.of("PATH", fakes.path(), "TERM", "xterm", "API_TOKEN", "secret", "FILESWARM_HOME", "/root/own"));
    }

    @Test
    void the_command_runs_as_the_account_without_roots_variables() throws Exception {
        Path setpriv = fakes.add("setpriv", "exit 0");
        Path launcher = fakes.add("fileswarm", "exit 0");
        Installation installation = new Installation(launcher, Path.of("/opt"), Path.of("/jre"));

        ProcessBuilder relay =
                SystemAccount.relay(tools, installation, List.of("--system", "broadcast", "try", "--system"));

        assertThat(relay.command())
                .startsWith(setpriv.toString(), "--reuid=fileswarm", "--regid=fileswarm")
                .endsWith(launcher.toString(), "broadcast", "try", "--system");
        assertThat(relay.environment())
                .containsEntry("FILESWARM_HOME", "/var/lib/fileswarm")
                .containsEntry("TERM", "xterm")
                .doesNotContainKey("API_TOKEN");
    }

    @Test
    void only_import_is_given_the_hubs_variables() throws Exception {
        fakes.add("setpriv", "exit 0");
        Installation installation =
                new Installation(fakes.add("fileswarm", "exit 0"), Path.of("/opt"), Path.of("/jre"));
        SystemTools root = new SystemTools(
                Map.of("PATH", fakes.path(), "HF_TOKEN", "hub", "https_proxy", "proxy:1", "API_TOKEN", "secret"));

        assertThat(SystemAccount.relay(root, installation, List.of("--system", "import", "hf://a/b"))
                        .environment())
                .containsKeys("HF_TOKEN", "https_proxy")
                .doesNotContainKey("API_TOKEN");
        assertThat(SystemAccount.relay(root, installation, List.of("--system", "search", "import"))
                        .environment())
                .doesNotContainKeys("HF_TOKEN", "https_proxy");
    }

    @Test
    void import_gets_the_token_that_root_has_saved(@TempDir Path hubHome) throws Exception {
        fakes.add("setpriv", "exit 0");
        Files.writeString(hubHome.resolve("token"), "hf_saved\n");
        Installation installation =
                new Installation(fakes.add("fileswarm", "exit 0"), Path.of("/opt"), Path.of("/jre"));
        SystemTools root = new SystemTools(Map.of("PATH", fakes.path(), "HF_HOME", hubHome.toString()));

        assertThat(SystemAccount.relay(root, installation, List.of("--system", "import", "hf://a/b"))
                        .environment())
                .containsEntry("HF_TOKEN", "hf_saved");
    }

    @Test
    void an_ordinary_user_is_refused() throws Exception {
        fakes.add("id", "echo 1000");

        assertThatThrownBy(() -> SystemAccount.requireUsable(tools, options)).hasMessage("--system needs root");
    }

    @Test
    void a_machine_without_the_account_is_told_so() throws Exception {
        fakes.add("id", "[ $1 = -u ] && echo 0");

        assertThatThrownBy(() -> SystemAccount.requireUsable(tools, options)).hasMessageContaining("is not set up");
    }

    @Test
    void another_home_contradicts_the_option() {
        options.home = Path.of("elsewhere");

        assertThatThrownBy(() -> SystemAccount.requireUsable(tools, options)).hasMessageContaining("--home");
    }
}
