package dev.fileswarm.agent.folder.served;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A download is moved to another disk, and a link takes its place. */
@Tag("slow")
@Tag("artifacts")
class MovedFoldersTest extends SubscriberFixture {
    /** Copies, since files on another disk have new inodes. */
    private void moveAndLink(Path path) throws Exception {
        Path moved = folder.resolve("larger-disk");
        assertThat(new ProcessBuilder("cp", "-a", path.toString(), moved.toString())
                        .start()
                        .waitFor())
                .isZero();
        Folders.deleteRecursively(path);
        Files.createSymbolicLink(path, moved);
    }

    /** Follows a link, as the command does. */
    private void get(String text, Path target) throws Exception {
        agents.agent("ben")
                .fetch(
                        TreeAgents.request(push(text), Files.exists(target) ? target.toRealPath() : target),
                        TreeAgents.NOBODY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"into", "into/app"})
    void get_updates_the_folder_and_forgets_its_former_version(String moved) throws Exception {
        Path target = Files.createDirectory(into).resolve("app");
        get("one", target);
        moveAndLink(folder.resolve(moved));
        Files.delete(source.resolve("weights"));

        get("two", target);

        assertThat(TestTree.describe(target.toRealPath())).isEqualTo(TestTree.describe(source));
        AgentInternals.of(agents.agent("ben")).recheckTrees();
        assertThat(agents.agent("ben").trees().changedCopies()).isEmpty();
    }

    @Test
    void a_download_that_was_pushed_as_another_artifact_is_still_updated() throws Exception {
        get("one", into);
        moveAndLink(into);
        agents.agent("ben")
                .trees()
                .push(PushRequest.of(into, PushTarget.parse("own")).build(), TreeAgents.NOBODY);

        get("two", into);

        assertThat(TestTree.describe(into.toRealPath())).isEqualTo(TestTree.describe(source));
    }

    @Test
    void a_subscription_still_removes_its_old_versions() throws Exception {
        subscribe(2, null);
        rollOut("one");
        rollOut("two");
        agents.stop("ben");
        moveAndLink(into);
        agents.agent("ben").goOn();

        rollOut("three");

        awaitVersions("v2", "v3");
    }
}
