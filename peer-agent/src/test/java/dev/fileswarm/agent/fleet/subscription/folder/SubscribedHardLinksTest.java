package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** ONNX refuses external data that has a second hard link. */
@Tag("slow")
@Tag("rollouts")
@Timeout(60)
class SubscribedHardLinksTest extends SubscriberFixture {
    private static final String DATA = "onnx/tensors/layer.0";

    @BeforeEach
    void goLiveWithAModel() throws Exception {
        Files.createDirectories(source.resolve(DATA).getParent());
        Files.write(source.resolve(DATA), TestTree.randomBytes(2, WEIGHTS_BYTES));
        Files.writeString(source.resolve("onnx/model.onnx"), "graph");
        subscribe(3, null);
        rollOut("one");
    }

    @Test
    void external_data_is_copied_in_updates_and_restorations_while_other_files_are_linked() throws Exception {
        rollOut("two");
        assertThat(linksOf(1, DATA)).isOne();
        assertThat(linksOf(2, "weights")).isEqualTo(2);

        Files.delete(version(2).resolve(DATA));
        subscribe(3, null);
        TestAgent.until("the restoration", () -> Files.exists(version(2).resolve(DATA)));

        assertThat(linksOf(1, DATA)).isOne();
        assertThat(version(2).resolve(DATA)).hasSameBinaryContentAs(source.resolve(DATA));
    }

    @Test
    void a_version_without_the_model_does_not_link_to_one_that_has_it() throws Exception {
        Files.delete(source.resolve("onnx/model.onnx"));
        rollOut("two");

        assertThat(linksOf(1, DATA)).isOne();
    }

    @Test
    void without_hard_links_the_live_version_and_later_ones_get_their_own_files() throws Exception {
        rollOut("two");

        ben().subscribe(Subscription.of(
                APP,
                into.toString(),
                new StorageOptions(3, null, false, /* noHardLinks= */ true),
                WorkloadOptions.NONE));
        TestAgent.until("the copy", () -> linksOf(2, "weights") == 1);
        rollOut("three");

        assertThat(linksOf(3, "weights")).isOne();
        assertThat(linksOf(3, "lib/code")).isOne();
    }

    @Test
    void the_links_of_an_earlier_release_are_replaced_and_the_version_is_still_served() throws Exception {
        ArtifactVersion live = push("one");
        agents.stop("anna");
        Files.createLink(folder.resolve("second-name"), version(1).resolve(DATA));
        restartBen();
        TestAgent.until("the copy", () -> linksOf(1, DATA) == 1);

        agents.agent("carla").fetch(TreeAgents.request(live, folder.resolve("copy")), _ -> {});

        assertThat(folder.resolve("copy/" + DATA)).hasSameBinaryContentAs(source.resolve(DATA));
    }

    private int linksOf(int number, String path) throws IOException {
        return (int) Files.getAttribute(version(number).resolve(path), "unix:nlink");
    }
}
