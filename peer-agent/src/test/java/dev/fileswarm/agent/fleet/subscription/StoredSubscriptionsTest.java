package dev.fileswarm.agent.fleet.subscription;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.selecting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.Subscription;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Needs(Ability.SUBSCRIPTIONS)
class StoredSubscriptionsTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    1 | ''
    1 | ,"noHardLinks":true
    2 | ,"attachable":true
    3 | ,"check":{"target":"ask","timeoutSeconds":8}
    4 | ,"check":{"target":"ask","timeoutSeconds":8,"startup":"loaded"}
    5 | ,"include":["a/"],"exclude":["b"]
    """)
    void each_format_keeps_its_fields_when_it_is_written_again(int format, String fields) throws Exception {
        String stored = """
        {"format":%d,"subscriptions":[{"reference":"anna/app","folder":"/srv","keep":3,"maxBytes":9,
        "onUpdate":"reload","hookTimeoutSeconds":60,"outsideLinks":false%s}]}""".formatted(format, fields);
        Path file = Files.writeString(home.resolve("subscriptions.json"), stored);

        SubscriptionList.load(home, List.of()).save(home);

        assertThat(file).content().isEqualToIgnoringWhitespace(stored.replace("\"format\":" + format, "\"format\":5"));
    }

    @Test
    void a_lease_has_its_last_subscription_until_it_ends() throws Exception {
        Subscription.Live whole = Subscription.of("anna/app", "/srv");
        Subscription part = selecting(whole, new PathSelection(List.of("a"), List.of()));
        SupervisorLease lease = SupervisorLease.of(home, part);
        Files.createDirectories(lease.path());
        lease.begin(whole);
        lease.begin(part);

        assertThat(SupervisorLease.activeIn(home)).containsExactly(part);
        lease.end();
        assertThat(SupervisorLease.activeIn(home)).isEmpty();
    }
}
