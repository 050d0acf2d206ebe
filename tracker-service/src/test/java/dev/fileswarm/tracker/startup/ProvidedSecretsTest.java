package dev.fileswarm.tracker.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.signing.JoinSecret;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.invitation.Terms;
import dev.fileswarm.tracker.peer.member.Sweeps;
import dev.fileswarm.tracker.startup.options.InvitationFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secrets from files, at two trackers on one store. */
@Tag("slow")
@Tag("tracker")
class ProvidedSecretsTest {
    private static final Terms NODES = new Terms(null, null, List.of("nodes"), null, true, false, null, 60, null);

    @TempDir
    Path folder;

    @Test
    void a_new_secret_replaces_that_of_its_file_and_a_revoked_one_stays_revoked() {
        try (TestTracker one = TestTracker.start(Map.of());
                TestTracker two = one.another(Map.of())) {
            TestInvitation other = provide(one, "mirror", "other");
            TestInvitation first = provide(one, "nodes", "first");
            provide(two, "nodes", "first").redeem("a").is(201);

            two.clock().advance(Duration.ofSeconds(1));
            TestInvitation second = provide(two, "nodes", "second");
            one.clock().advance(Duration.ofDays(100));
            TestInvitation.create(one); // deletes old invitations
            provide(one, "nodes", "first");

            assertThat(first.redeem("b").text("code")).isEqualTo("invitation-revoked");
            second.redeem("c").is(201);
            other.redeem("d").is(201);
        }
    }

    @Test
    void a_rollout_keeps_a_restarting_canary_and_loses_it_after_the_grace_period() {
        try (TestTracker tracker = TestTracker.start(Map.of())) {
            TestPeer node = provide(tracker, "nodes", "secret").join("node");
            TestRollout.subscribe(node, "ann/model:latest").is(204);
            TestRollout rollout =
                    TestRollout.start(TestPeer.registered(tracker.api(), "ann"), "model", 1, Map.of("canary", "1"));
            rollout.report(node, "staged");
            assertThat(totals(rollout)).containsExactly("canary", "1", "0");

            for (int restart = 0; restart < 2; restart++) {
                node.signIn(0, 0).is(201);
                node.api().delete("/api/v1/sessions/current").is(204);
                Sweeps.runFor(Duration.ofSeconds(40), tracker);
                assertThat(totals(rollout)).containsExactly("canary", "1", "0");
            }
            Sweeps.runFor(Duration.ofSeconds(21), tracker);

            assertThat(totals(rollout)).containsExactly("halted", "0", "1");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hunter2                  | ''            | 24 to 128
            hunter2hunter2hunter2xyz | ,grup=a       | unknown term
            hunter2hunter2hunter2xyz | ,group=       | 1 to 32
            hunter2hunter2hunter2xyz | ,ephemeral=5m | 0 to 3600
            hunter2hunter2hunter2xyz | .missing      | cannot read
            hunter2hunter2hunter2xyz | ''            | its own secret
            """)
    void bad_input_is_refused_without_the_secret(String secret, String suffix, String message) throws IOException {
        String value = Files.writeString(folder.resolve("nodes"), secret) + suffix;

        assertThatThrownBy(() -> InvitationFile.readAll(List.of(value, value)))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    private static TestInvitation provide(TestTracker tracker, String file, String word) {
        String secret = JoinSecret.derivedFrom(word.repeat(8));
        tracker.bean(Invitations.class).provide(file, secret, NODES);
        return new TestInvitation(tracker.api(), "", secret);
    }

    private static List<String> totals(TestRollout rollout) {
        return Stream.of("phase", "subscribers", "lost")
                .map(rollout.read()::text)
                .toList();
    }
}
