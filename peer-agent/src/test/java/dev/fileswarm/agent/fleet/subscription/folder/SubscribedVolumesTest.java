package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscriptions on file systems that lack something. */
@Tag("slow")
@Tag("rollouts")
@Timeout(60)
class SubscribedVolumesTest extends SubscriberFixture {
    @ParameterizedTest
    @ValueSource(strings = {"0644", "0777"})
    void fixed_modes_are_no_edits(String mode) throws Exception {
        Files.setPosixFilePermissions(source.resolve("lib/code"), PosixFilePermissions.fromString("rwxr-xr-x"));
        try (FuseVolume volume = FuseVolume.withFixedModes(folder, mode)) {
            into = volume.root().resolve("into");
            subscribe(1, "true");
            rollOut("one");
            rollOut("two");
            awaitVersions("v2");

            // Another home adopts the folder only if a comparison finds no difference.
            assertThat(agents.agent("carla")
                            .fetch(TreeAgents.request(push("two"), version(2)), _ -> {})
                            .bytes())
                    .isZero();
            agents.stop("ben");
        }
    }

    @Test
    void subscribe_names_the_lack_of_symbolic_links() throws Exception {
        try (FuseVolume exfat = FuseVolume.exfat(folder, 8)) {
            into = exfat.root().resolve("into");

            assertThatThrownBy(() -> subscribe(2, null)).hasMessageContaining("does not support symbolic links");
            assertThat(ben().list()).isEmpty();
        }
    }
}
