package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.awaitCommand;
import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Today's agent updates a subscribed folder in which a release left a spare. See tests/compatibility/history_and_links.py.
 *
 * <p>The restored folders have other inodes than their stamps name, as after a restore from a backup. So the agent cannot reuse them.
 */
class ReleasedSpareTest {
    @ParameterizedTest
    @Releases(from = Release.EIGHTH)
    @Needs(Ability.FILE_MODES)
    void the_next_version_is_exact_and_the_former_one_is_pruned(Release release, @TempDir Path folder)
            throws Exception {
        ReleasedCluster cluster = new ReleasedCluster(release, folder, "greta", "hugo");
        try {
            Path subscribed = folder.resolve("hugo/srv");
            Path spare = subscribed.resolve(".fileswarm/metadata/spare/content");
            assertThat(spare.resolve("scripts/main")).hasContent("before v3");
            cluster.assign(release.responseTo("hugo", "/api/v1/assignments"));
            cluster.startAgent("greta");

            cluster.startAgent("hugo");

            awaitCommand()
                    .until(() -> fields(cluster.run("hugo", "subscriptions"), "subscription", "state", "liveVersion")
                            .contains("live 3"));
            assertThat(describe(subscribed.resolve("versions/v3"))).isEqualTo(describe(folder.resolve("greta/site")));
            await().untilAsserted(
                            () -> assertThat(subscribed.resolve("versions/v2")).doesNotExist());
            assertThat(spare.resolve("scripts/main")).doesNotExist();
        } finally {
            cluster.stop();
        }
    }
}
