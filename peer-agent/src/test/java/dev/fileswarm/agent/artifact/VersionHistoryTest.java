package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("artifacts")
class VersionHistoryTest {
    private static final PeerName OWNER = new PeerName("anna");
    private static final PeerKey KEY = TestSigner.fresh().key();
    private static final ArtifactName NAME = new ArtifactName("model");

    @Test
    void old_versions_take_a_few_bytes_and_still_cannot_change(@TempDir Path home) throws IOException {
        try (Catalogue catalogue = Catalogue.open(home)) {
            VersionHistory history = new VersionHistory(catalogue);
            history.record(version(1, 1));
            history.record(new SignedTag("stable", 1, Map.of("canary", "1", "previous", "1"), "x", version(2, 2)));
            for (int number = 3; number <= 1_150; number++) history.record(version(number, number));
            int before = size(catalogue);

            for (int number = 1_151; number <= 1_350; number++) history.record(version(number, number));

            assertThat((size(catalogue) - before) / 200).isLessThan(40);
            assertThat(history.highestNumber(OWNER, KEY, NAME)).isEqualTo(1_350);
            for (int needed : new int[] {1, 2, 351})
                assertThat(history.find(OWNER, KEY, NAME, new Reference.Version(needed)))
                        .isPresent();
            for (int old = 3; old <= 300; old++) {
                assertThat(history.contradictsCondensed(version(old, old))).isFalse();
                assertThat(history.contradictsCondensed(version(old, old + 1))).isTrue();
            }
        }
    }

    @Test
    void digests_are_copied_to_a_new_key_up_to_its_limit(@TempDir Path home) throws IOException {
        try (Catalogue catalogue = Catalogue.open(home)) {
            FormerTrees trees = new FormerTrees(catalogue);
            List<ArtifactVersion> old = List.of(ArtifactVersion.of(version(1, 1)), ArtifactVersion.of(version(2, 2)));
            catalogue.change(trees.adding("old/", old), List.of());

            trees.copy("old/", "new/", 1);

            assertThat(trees.contradicts("new/", 1, TestIds.tree("other"))).isTrue();
            assertThat(trees.contradicts("new/", 2, TestIds.tree("other"))).isFalse();
        }
    }

    @Test
    void news_of_an_earlier_move_leaves_the_record_of_a_later_one_alone(@TempDir Path home) throws IOException {
        try (Catalogue catalogue = Catalogue.open(home)) {
            VersionHistory history = new VersionHistory(catalogue);
            SignedTag earlier = new SignedTag("stable", 1, Map.of(), "x", version(1, 1));
            SignedTag later = new SignedTag("stable", 2, Map.of(), "x", version(2, 2));
            history.record(later);
            String recorded = catalogue.values("").toString();

            history.recordPhase(earlier, /* halted= */ true, /* untried= */ false);
            history.recordReleased(earlier, 1);
            assertThat(catalogue.values("")).hasToString(recorded);

            history.recordPhase(later, /* halted= */ true, /* untried= */ false);
            assertThat(catalogue.values("")).doesNotHaveToString(recorded);
        }
    }

    private static int size(Catalogue catalogue) {
        return catalogue.values("").toString().length();
    }

    private static SignedVersion version(int number, int seed) {
        return new SignedVersion(
                OWNER,
                KEY,
                NAME,
                number,
                ArtifactAgents.tree(seed),
                ArtifactAgents.BODY,
                9,
                1,
                Instant.EPOCH,
                "",
                Map.of(),
                "x",
                0);
    }
}
