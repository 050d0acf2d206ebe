package dev.fileswarm.agent.fleet.hook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserEnvironmentTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"JOIN_LINK", "JOIN_SECRET_FILE", "KEY_SECRET_FILE", "MONGODB_URI", "OPERATOR_TOKEN", "WRITER_KEY"
            })
    void only_the_secrets_of_fileswarm_are_removed(String name) {
        Map<String, String> users = Map.of("HF_TOKEN", "hf_a", "FILESWARM_HOME", "/data", "LC_ALL", "C");
        Map<String, String> environment = new HashMap<>(users);
        environment.put("FILESWARM_" + name, "secret");

        UserEnvironment.restore(environment);

        assertThat(environment).isEqualTo(users);
    }

    @ParameterizedTest
    @CsvSource({"LC_ALL, =de_DE, de_DE", "LC_ALL, =, ''", "LC_ALL, '',", "LD_LIBRARY_PATH, =/cuda, /cuda"})
    void a_recorded_variable_gets_its_value_back_or_is_unset(String name, String recorded, String expected) {
        Map<String, String> environment = new HashMap<>(Map.of(name, "changed", "FILESWARM_USER_" + name, recorded));

        UserEnvironment.restore(environment);

        assertThat(environment).isEqualTo(expected == null ? Map.of() : Map.of(name, expected));
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void a_program_runs_under_the_users_limit_on_open_files_with_no_shell_above_it() throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("/bin/sh", "-c", "echo $$ $(ulimit -Sn) ${FILESWARM_USER_OPEN_FILES-unset}");
        builder.environment().put("FILESWARM_USER_OPEN_FILES", "200");

        UserEnvironment.restore(builder);
        Process process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo(process.pid() + " 200 unset\n");
    }
}
