package dev.fileswarm.agent.app.localapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import io.javalin.Javalin;
import io.javalin.http.Handler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that were updated, and an agent that has run since before that. */
class OtherVersionTest {
    private static final ArtifactVersion PATCHED = new ArtifactVersion(
            new PeerName("anna"),
            new ArtifactName("model"),
            7,
            TestIds.tree("TREE"),
            TestIds.content("BODY"),
            1,
            1,
            Instant.EPOCH,
            "",
            Map.of("patch", "v6/ID"),
            1);

    private volatile Handler answer = _ -> {};
    private final Javalin agent = Javalin.create(config -> config.routes
            .get("/api/status", context -> answer.handle(context))
            .post("/api/*", context -> answer.handle(context)));
    private AgentService client;

    @BeforeEach
    void start() throws IOException {
        agent.start("127.0.0.1", 0);
        client = clientOf(0);
    }

    private AgentService clientOf(int revision) {
        return new LocalApiClient(new LocalApiAddress(
                        agent.port(), "token", ProcessHandle.current().pid(), revision, null))
                .agent();
    }

    @AfterEach
    void stop() {
        agent.stop();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 404, 405})
    void what_the_agent_does_not_know_is_told_as_that(int status) {
        answer = context -> context.status(status);

        assertThatThrownBy(() -> client.status()).satisfies(OtherVersionTest::tellsOfAnotherVersion);
    }

    @Test
    void an_answer_that_cannot_be_understood_is_told_as_that() throws IOException {
        answer = LocalCalls.answer(_ -> "connected");

        assertThatThrownBy(() -> client.status()).satisfies(OtherVersionTest::tellsOfAnotherVersion);
    }

    @Test
    void numbers_that_the_agent_does_not_tell_yet_are_0() throws Exception {
        answer = LocalCalls.answer(_ -> Map.of("name", "alice"));

        AgentStatus status = client.status();

        assertThat(status.name()).isEqualTo("alice");
        assertThat(status.shares()).isZero();
    }

    @Test
    void artifacts_are_looked_up_by_the_routes_of_the_earlier_release_but_not_changed() throws Exception {
        List<String> requests = new CopyOnWriteArrayList<>();
        answer = LocalCalls.answer(context -> {
            requests.add(context.path() + " " + LocalCalls.body(context, Object.class));
            return List.of();
        });

        client.trees().tags(Reference.parse("model"));
        client.trees().writers(Reference.parse("model"));
        client.trees().versions(Reference.parse("model"), 3);

        assertThatThrownBy(() -> client.trees().untag(Reference.parse("model"), new Reference.Tag("prod")))
                .satisfies(OtherVersionTest::tellsOfAnotherVersion);
        assertThat(requests).hasSize(3).startsWith("/api/trees/tags model", "/api/trees/writers model");
        assertThat(requests.getLast()).contains("/api/trees/versions", "reference=model", "limit=3");
    }

    @Test
    void an_index_is_fetched_with_the_request_and_the_events_of_the_earlier_release() throws Exception {
        var note = new AgentEvent.Note("waiting");
        answer = context -> {
            String request = context.body();
            var writer = new StreamFormat.Writer(context.res().getOutputStream());
            writer.event(note);
            writer.result(request);
        };
        List<AgentEvent> events = new ArrayList<>();

        String echoed = client.trees().index(PATCHED, FetchOptions.givingUpAfter(5), events::add);

        assertThat(echoed.replace("\"", ""))
                .startsWith("{content:%s,fileName:model,folder:/,patienceSeconds:5,tree:{id:%s,"
                        .formatted(PATCHED.body(), PATCHED.tree()))
                .doesNotContain("patch");
        assertThat(events).containsExactly(note);
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "4, true"})
    void a_download_names_its_patch_only_to_an_agent_that_knows_patches(int revision, boolean isNamed) {
        List<String> bodies = new CopyOnWriteArrayList<>();
        answer = context -> bodies.add(context.status(404).body());
        var request = new FetchRequest.Tree(
                "BODY",
                TreeRequest.of(PATCHED, List.of(), List.of(), false),
                new FetchTarget(Path.of("/srv"), "model", false),
                FetchOptions.DEFAULT);

        assertThatThrownBy(() -> clientOf(revision).fetch(request, _ -> {})).isInstanceOf(AgentException.class);

        assertThat(bodies.getFirst().contains("patch")).isEqualTo(isNamed);
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void an_agent_of_0_3_0_gets_the_unchanged_calls_and_no_archive() throws Exception {
        List<String> paths = new CopyOnWriteArrayList<>();
        answer = LocalCalls.answer(context -> {
            paths.add(context.path());
            return List.of();
        });
        AgentService earlier = clientOf(2);
        var archive = new Subscription.Archive("anna/model", "/srv", StorageOptions.DEFAULT);

        earlier.subscriptions().list();
        earlier.downloads().list();
        assertThatThrownBy(() -> earlier.subscriptions().subscribe(archive))
                .satisfies(OtherVersionTest::tellsOfAnotherVersion);

        assertThat(paths).containsExactly("/api/SubscriptionsService.list", "/api/DownloadsService.list");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, LocalApiAddress.REVISION + 1})
    void a_call_is_refused_outside_its_range_of_revisions(int revision) {
        answer = LocalCalls.answer(_ -> List.of());

        assertThatThrownBy(() -> clientOf(revision).subscriptions().list())
                .satisfies(OtherVersionTest::tellsOfAnotherVersion);
    }

    @Test
    void an_agent_of_0_4_0_gets_no_call_whose_protection_it_would_drop() {
        TreesService earlier = clientOf(3).trees();
        var soak = new RolloutRequest(
                Reference.parse("model"), Reference.Tag.LATEST, new Strategy("1", false, null, false, 60));

        assertThatThrownBy(() -> earlier.resolveReleased(Reference.parse("model")))
                .satisfies(OtherVersionTest::tellsOfAnotherVersion);
        assertThatThrownBy(() -> earlier.checkRollout(soak)).satisfies(OtherVersionTest::tellsOfAnotherVersion);
        assertThatThrownBy(() -> earlier.startRollout(soak, false)).satisfies(OtherVersionTest::tellsOfAnotherVersion);
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void an_agent_of_0_5_0_gets_no_startup_check() {
        answer = LocalCalls.answer(_ -> List.of());
        var check = new HealthCheck("./ask", 8, "./loaded");
        var checked = Subscription.of(
                "anna/model", "/srv", StorageOptions.DEFAULT, new WorkloadOptions(null, check, null, 1));

        assertThatThrownBy(() -> clientOf(4).subscriptions().subscribe(checked))
                .satisfies(OtherVersionTest::tellsOfAnotherVersion)
                .hasMessageContaining("an earlier release");
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void an_agent_of_0_6_0_gets_no_patterns() {
        answer = LocalCalls.answer(_ -> List.of());
        var part = Subscription.of("anna/model", "/srv").selecting(new PathSelection(List.of("a"), List.of()));

        assertThatThrownBy(() -> clientOf(5).subscriptions().subscribe(part))
                .satisfies(OtherVersionTest::tellsOfAnotherVersion);
        assertThatThrownBy(() -> clientOf(5).subscriptions().beginSupervised(part))
                .satisfies(OtherVersionTest::tellsOfAnotherVersion);
    }

    private static void tellsOfAnotherVersion(Throwable failure) {
        assertThat(failure)
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("other-version"))
                .hasMessageContaining("another version");
    }
}
