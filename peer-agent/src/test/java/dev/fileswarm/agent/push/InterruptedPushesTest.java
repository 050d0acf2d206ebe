package dev.fileswarm.agent.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Anna's push ends without the tracker's answer. */
@Tag("slow")
@Tag("artifacts")
class InterruptedPushesTest extends SubscriberFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_version_that_the_tracker_has_stored_is_served(boolean snapshot) throws Exception {
        assertThat(pushWithoutAnswer(snapshot, /* isStored= */ true))
                .hasMessageContaining("unknown whether latest has moved to anna/app:v1");
        if (snapshot) Files.delete(source.resolve("lib/code"));

        recoverAfter(Duration.ZERO);
        Files.writeString(source.resolve("lib/code"), "edited");

        assertDownloadable();
    }

    @Test
    void history_has_a_recovered_version() throws Exception {
        pushWithoutAnswer(/* snapshot= */ false, /* isStored= */ true);

        recoverAfter(Duration.ZERO);

        ArtifactVersion version =
                agents.agent("anna").trees().resolve(Reference.parse(APP)).version();
        agents.agent("anna").history().restore(TreeAgents.request(version, into), TreeAgents.NOBODY);
        assertThat(into.resolve("lib/code")).hasContent("code");
    }

    @Test
    void a_piped_file_is_recovered_after_the_command_has_deleted_it() throws Exception {
        Path file = source.resolve("lib/code");
        loseAnswers(/* isStored= */ true);
        TreeAgents.failureOf(() -> agents.push(PushRequest.of(file, PushTarget.parse("app"))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, true))
                .flag(Flag.MOVE)
                .build()));
        Files.delete(file);

        recoverAfter(Duration.ZERO);

        ArtifactVersion version =
                agents.agent("ben").trees().resolve(Reference.parse(APP)).version();
        agents.awaitHolder("anna", version);
        Path target = file.resolveSibling("fetched");
        agents.agent("ben").fetch(TreeAgents.request(version, target), TreeAgents.NOBODY);
        assertThat(target).hasContent("code");
    }

    @Test
    void a_restarted_agent_recovers_by_itself() throws Exception {
        pushWithoutAnswer(/* snapshot= */ true, /* isStored= */ true);
        agents.stop("anna");
        agents.tracker.away(false);

        agents.agent("anna");

        assertDownloadable();
    }

    @Test
    void a_version_that_never_arrived_is_not_served_and_is_deleted_after_a_day() throws Exception {
        pushWithoutAnswer(/* snapshot= */ true, /* isStored= */ false);

        recoverAfter(Duration.ofHours(23));
        assertThat(countCopies()).isOne();
        assertThat(servedVersions()).isEmpty();

        recoverAfter(Duration.ofHours(25));
        assertThat(countCopies()).isZero();
    }

    @Test
    void a_copy_is_kept_while_the_tracker_cannot_answer() throws Exception {
        pushWithoutAnswer(/* snapshot= */ true, /* isStored= */ true);

        AgentInternals.of(agents.agent("anna")).recoverPushes(Instant.now().plus(Duration.ofDays(9)));

        assertThat(countCopies()).isOne();
    }

    @Test
    void a_copy_is_deleted_once_another_tree_has_its_number() throws Exception {
        pushWithoutAnswer(/* snapshot= */ true, /* isStored= */ false);
        agents.tracker.away(false);
        agents.push(source.resolve("lib"), "app");

        recoverAfter(Duration.ZERO);

        assertThat(countCopies()).isOne();
    }

    @Test
    void recovery_does_not_bring_back_a_version_that_the_next_push_has_replaced() throws Exception {
        pushWithoutAnswer(/* snapshot= */ false, /* isStored= */ true);
        agents.tracker.away(false);
        push("next");

        recoverAfter(Duration.ZERO);

        assertThat(servedVersions()).containsExactly(2L);
    }

    @Test
    void recovery_does_not_bring_back_a_withdrawn_version() throws Exception {
        pushWithoutAnswer(/* snapshot= */ false, /* isStored= */ true);
        agents.agent("anna").withdraw(List.of("app"));

        recoverAfter(Duration.ZERO);

        assertThat(countCopies()).isZero();
    }

    @Test
    void a_refused_push_leaves_nothing() throws Exception {
        agents.tracker.intercept(request -> isPublish(request) ? FakeTracker.problem(403, "not-allowed", "No.") : null);

        assertThat(failingPush(/* snapshot= */ true)).hasMessageNotContaining("unknown");
        assertThat(countCopies()).isZero();
    }

    /** The tracker also fails every lookup of the version, until the test lets it recover. */
    private AgentException pushWithoutAnswer(boolean snapshot, boolean isStored) {
        loseAnswers(isStored);
        return failingPush(snapshot);
    }

    private void loseAnswers(boolean isStored) {
        agents.tracker.intercept(request -> {
            if (!isPublish(request) && !request.getTarget().endsWith("/versions/1")) return null;
            if (isStored) agents.tracker.respond(request);
            return FakeTracker.problem(503, "store-unavailable", "Not now.");
        });
    }

    private AgentException failingPush(boolean snapshot) {
        return TreeAgents.failureOf(() -> agents.push(PushRequest.of(source, PushTarget.parse("app"))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, snapshot))
                .build()));
    }

    private static boolean isPublish(RecordedRequest request) {
        return request.getMethod().equals("POST") && request.getTarget().endsWith("/versions");
    }

    private void recoverAfter(Duration time) throws Exception {
        agents.tracker.away(false);
        AgentInternals.of(agents.agent("anna")).recoverPushes(Instant.now().plus(time));
    }

    private void assertDownloadable() throws Exception {
        ArtifactVersion version =
                agents.agent("ben").trees().resolve(Reference.parse(APP)).version();
        agents.awaitHolder("anna", version);
        agents.agent("ben").fetch(TreeAgents.request(version, into), TreeAgents.NOBODY);
        assertThat(into.resolve("lib/code")).hasContent("code");
    }

    private Stream<Long> servedVersions() throws IOException {
        return StoredTrees.list(agents.home("anna").resolve("store")).stream().map(ServedCopy::version);
    }

    private long countCopies() throws IOException {
        try (Stream<Path> copies = Files.list(agents.home("anna").resolve("store/trees"))) {
            return copies.count();
        }
    }
}
