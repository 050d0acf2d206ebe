package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.ConfiguredSubscriptions;
import dev.fileswarm.agent.cli.home.DiskSettings;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.name.ArtifactId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbandonedFoldersTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "a, anna/model=a, ",
        "a, anna/model:stable=a, ",
        "a, anna/model:v3=a, ",
        "a, anna/model=link, ",
        "a, anna/model=b, abandoned",
        "a, anna/*=a, abandoned",
        "a, anna/other=a, blocking",
        "a, ben/model=a, blocking",
        "a/model, anna/*=a, ",
        "a/model, anna/*=a anna/model:stable=b, ",
        "a/model, anna/*=a anna/model:v3=b, ",
        "a/model, anna/*=a anna/model=b, abandoned",
        "a/model, anna/model=a, abandoned",
        "a/model, ben/*=a, blocking"
    })
    @Needs(Ability.SUBSCRIPTIONS)
    void a_folder_is_abandoned_unless_a_subscription_keeps_its_artifact_there(
            String place, String subscriptions, String expected) throws Exception {
        try (SubscribedFolder folder = SubscribedFolder.open(root.resolve(place), ArtifactId.parse("anna/model"))) {
            folder.save(folder.state()
                    .with(new FolderRecord.Version(
                            1,
                            TestIds.tree("tree"),
                            TestIds.content("body"),
                            null,
                            FolderRecord.Condition.COMPLETE,
                            null,
                            null)));
        }
        Files.createSymbolicLink(root.resolve("link"), Path.of("a"));
        Files.writeString(
                root.resolve("config.toml"),
                "subscriptions-root = '~/'\n"
                        + subscriptions.replaceAll(
                                "(\\S+)=(\\S+) ?", "[[subscription]]\nartifact = '$1'\ninto = '~/$2'\n"));
        Config config = Config.read(new Home(root, null), root);

        assertThat(AbandonedFolders.find(
                        DiskSettings.folders(config, root), ConfiguredSubscriptions.read(config, root)))
                .extracting(found -> found.blocksSubscription() ? "blocking" : "abandoned")
                .containsExactly(expected == null ? new String[0] : new String[] {expected});
    }
}
