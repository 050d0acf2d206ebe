package dev.fileswarm.agent.cli.command.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HookAdviceTest {
    @ParameterizedTest
    @CsvSource({
        "systemctl reload inference, ben, false, polkit rule to control",
        "cp a b && /usr/bin/systemctl --no-block try-restart app, fileswarm, true, polkit rule to control",
        "sudo systemctl reload inference, fileswarm, true, cannot use sudo",
        "sudo systemctl reload inference, ben, false, ",
        "systemctl reload inference, root, false, ",
        "systemctl --user restart app, ben, false, ",
        "systemctl is-active app && ./reload, ben, false, ",
        "nvidia-smi && pgrep inference, fileswarm, true, "
    })
    void a_hook_that_needs_more_rights_gets_advice(String hook, String account, boolean isService, String expected) {
        Map<String, String> environment = new HashMap<>(Map.of("USER", account, "FILESWARM_POLKIT_RULE", "MISSING"));
        if (isService) environment.put("FILESWARM_SERVICE", "fileswarm-agent.service");

        Optional<String> advice = HookAdvice.of(hook, environment);

        if (expected == null) assertThat(advice).isEmpty();
        else assertThat(advice).get().asString().contains(expected);
    }

    @Test
    void an_account_that_may_have_its_rule_gets_no_advice() {
        assertThat(HookAdvice.of("systemctl restart app", Map.of("USER", "ben", "FILESWARM_POLKIT_RULE", "POSSIBLE")))
                .isEmpty();
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void subscribe_warns_and_still_subscribes(@TempDir Path folder) throws Exception {
        AgentHomes homes = new AgentHomes(folder);
        try {
            CommandLineRunner ben = homes.online("ben").with("USER", "ben").with("FILESWARM_POLKIT_RULE", "MISSING");

            var ran = ben.run("subscribe", "ben/model", "--into", "srv", "--on-update", "systemctl reload inference");

            assertThat(ran.status()).isZero();
            assertThat(ran.err()).contains("warning: the hook runs as ben");
        } finally {
            homes.stop();
        }
    }
}
