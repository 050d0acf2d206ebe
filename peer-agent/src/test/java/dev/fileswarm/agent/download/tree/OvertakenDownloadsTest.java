package dev.fileswarm.agent.download.tree;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.signing.Scope;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The unfinished download of one version is a source for the next. */
@Tag("slow")
@Tag("downloads")
@Timeout(60)
class OvertakenDownloadsTest extends SubscriberFixture {
    private static final int SIZE_BYTES = 8 << 20;

    private final byte[] weights = TestTree.randomBytes(2, SIZE_BYTES);

    @ParameterizedTest
    @ValueSource(strings = {"", "weights"})
    void the_next_version_fetches_only_the_rest(String pushedPath) throws Exception {
        fetch(request(pushEdit(pushedPath), into).pausedAfter(75));

        FetchReport report = fetch(request(pushEdit(pushedPath), into));

        assertThat(report.wireBytes()).isLessThan(SIZE_BYTES * 2 / 5);
        assertThat(pushedPath.isEmpty() ? into.resolve("weights") : into).hasBinaryContent(weights);
        assertThat(folder).isDirectoryNotContaining("glob:**.part*");
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "weights, weights2"})
    void a_version_that_only_renames_a_file_fetches_only_the_rest(String pushed, String pushedNext) throws Exception {
        ArtifactVersion first = pushEdit(pushed);
        fetch(request(first, into).pausedAfter(75));
        Files.move(source.resolve("weights"), source.resolve("weights2"));
        ArtifactVersion renamed = agents.push(source.resolve(pushedNext), "app").version();

        FetchReport report = fetch(request(renamed, into));

        assertThat(renamed.body()).isEqualTo(first.body());
        assertThat(report.wireBytes()).isLessThan(SIZE_BYTES * 2 / 5);
        assertThat(pushed.isEmpty() ? into.resolve("weights2") : into).hasBinaryContent(weights);
        assertThat(Files.exists(into.resolve("weights"))).isFalse();
    }

    @Test
    void data_outlives_a_restart_and_an_unrelated_version() throws Exception {
        fetch(request(pushEdit(""), into).pausedAfter(75));
        Files.write(source.resolve("weights"), TestTree.randomBytes(3, WEIGHTS_BYTES));
        fetch(request(push("unrelated"), into).pausedAfter(50));
        restartBen();

        assertThat(fetch(request(pushEdit(""), into)).wireBytes()).isLessThan(SIZE_BYTES * 2 / 5);
        assertThat(folder).isDirectoryNotContaining("glob:**.part*");
    }

    @Test
    void a_download_of_a_tag_waits_for_a_running_download_of_its_earlier_version() throws Exception {
        Agent ben = agents.agent("ben");
        ben.limit(new Limits(null, 100_000L));
        ben.downloads().begin(ofTag(pushSnapshot()));
        List<AgentEvent> events = new CopyOnWriteArrayList<>();
        FetchRequest next = ofTag(pushSnapshot());
        FutureTask<FetchReport> fetching = new FutureTask<>(() -> ben.fetch(next, events::add));
        Thread.startVirtualThread(fetching);
        Awaitility.await().until(() -> fetching.isDone() || !events.isEmpty());

        ben.limit(new Limits(null, 0L));
        fetching.get();

        assertThat(into.resolve("weights")).hasBinaryContent(weights);
    }

    @Test
    void a_file_that_is_offered_again_fetches_only_the_rest() throws Exception {
        fetch(offerEdit().pausedAfter(75));

        assertThat(fetch(offerEdit()).wireBytes()).isLessThan(SIZE_BYTES * 2 / 5);
        assertThat(into).hasBinaryContent(weights);
    }

    @Test
    void a_subscriber_reuses_the_download_that_it_gives_up() throws Exception {
        subscribe(2, null);
        rollOut("one");
        Agent ben = agents.agent("ben");
        long before = ben.traffic().downBytes();
        ben.limit(new Limits(null, 3_000_000L));
        pushEdit("");
        tracker.release(APP);
        await(status -> status.progress().state() == State.DOWNLOADING
                && status.progress().bytesDone() > SIZE_BYTES / 2);
        ben.downloads().pause(List.of());
        ben.limit(new Limits(null, 0L));

        editWeights();
        rollOut("three");

        assertThat(ben.traffic().downBytes() - before).isLessThan(SIZE_BYTES * 4 / 3);
        awaitVersions("v1", "v3");
    }

    @Test
    void private_data_is_no_source_in_another_scope() throws Exception {
        FetchRequest.Tree request = request(pushEdit(""), into);
        Scope scope = new Scope("a".repeat(32));
        Path staging = Files.createDirectory(
                folder.resolve(".into." + request.contentId().shortForm() + scope.suffix() + ".tree.part"));
        LeftFile left = LeftFile.ofTree(folder, "into", new ScopedContent(request.contentId(), scope));

        assertThat(left.asSourceFor(scope)).contains(staging);
        assertThat(left.asSourceFor(Scope.PUBLIC)).isEmpty();
        assertThat(left.asSourceFor(new Scope("b".repeat(32)))).isEmpty();
    }

    @Test
    void reuse_of_a_folder_skips_the_unfinished_downloads_in_it() throws Exception {
        FetchRequest.Tree request = request(pushEdit(""), into);
        Path staging =
                Files.createDirectories(folder.resolve("other/.secret.00000000@" + "a".repeat(32) + ".tree.part"));
        Files.write(staging.resolve("content"), weights);

        assertThat(fetch(request.withReuse(List.of(staging.getParent().toString())))
                        .reusedBytes())
                .isZero();
    }

    private FetchRequest offerEdit() throws Exception {
        Agent anna = agents.agent("anna");
        anna.offer(new OfferRequest(List.of(editWeights().toString()), null, null, false, false), NOBODY);
        return FetchRequest.whole(ContentId.parse(anna.shares().getFirst().content()), folder, "into");
    }

    private FetchReport fetch(FetchRequest request) throws Exception {
        return agents.agent("ben").fetch(request, NOBODY);
    }

    private ArtifactVersion pushEdit(String path) throws Exception {
        editWeights();
        return agents.push(source.resolve(path), "app").version();
    }

    private ArtifactVersion pushSnapshot() throws Exception {
        editWeights();
        return agents.push(PushRequest.of(source, PushTarget.parse("app"))
                        .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, true))
                        .build())
                .version();
    }

    private FetchRequest ofTag(ArtifactVersion version) {
        TreeRequest tree = request(version, into).tree().chosenBy(Reference.parse("anna/app"), /* released= */ false);
        return request(version, tree, into);
    }

    private Path editWeights() throws Exception {
        weights[1000]++;
        return Files.write(source.resolve("weights"), weights);
    }
}
