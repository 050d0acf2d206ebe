package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.content.tree.chain.CheckpointWriter;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the members of a sync do at a checkpoint of its chain. */
@Tag("slow")
@Tag("sync")
@Needs(Ability.SYMBOLIC_LINKS)
class SyncCheckpointsTest extends SyncFixture {
    /** So many links with this target fill the changes between two checkpoints. */
    private static final int LINKS = 1_100;

    private static final Path LONG_TARGET = Path.of(("x".repeat(249) + "/").repeat(16));

    @Test
    void a_member_lists_the_new_checkpoint_and_serves_the_former_one_also_after_a_restart() throws Exception {
        share(List.of(), List.of("ben"));
        await().until(() -> newest().files() == 3);
        passCheckpoint("first");
        Reference early = newest().reference();

        assertThat(passCheckpoint("second")).containsOnly("a.txt", "after-first", "ballast", "sub/b.txt");

        agents.stop("anna");
        awaitEqual(List.of("anna"));
        try (TreeIndex index = indexOf("ben", trees("ben").resolve(early).version())) {
            assertThat(index.find("after-first")).isPresent();
        }
    }

    @Test
    void a_refused_listing_is_told() throws Exception {
        share(List.of(), List.of("ben"));
        TreeId first = anna().resolve(Reference.parse(DOCS + ":v1")).version().tree();
        askForListingOf(first, _ -> FakeTracker.problem(413, "too-large", "No room."));

        await().untilAsserted(() -> assertThat(agents.agent("anna").finishListings())
                .containsExactly("anna/docs is synced, but a search will lose its files: No room."));
    }

    /** Makes a checkpoint due, saves a file, and returns the paths in the new checkpoint's listing. */
    private List<String> passCheckpoint(String name) throws Exception {
        int entries = entriesOf(newest()) + 1 + LINKS;
        Path staged = Files.createDirectory(folder.resolve("staged"));
        for (int number = 0; number < LINKS; number++)
            Files.createSymbolicLink(staged.resolve("link" + number), LONG_TARGET);
        Files.move(staged, docs.resolve(name));
        await().pollInterval(Duration.ofMillis(300)).until(() -> entriesOf(newest()) == entries);
        CompletableFuture<String> listing = new CompletableFuture<>();
        askForListingOf(checkpointOf(newest()), body -> {
            listing.complete(body.required("listing").asString());
            return new MockResponse.Builder().code(204).build();
        });

        save("anna", "after-" + name, "saved");

        await().until(listing::isDone);
        List<String> paths = new ArrayList<>();
        ListingFormat.unpack(Base64.getUrlDecoder().decode(listing.get()), file -> paths.add(file.path()));
        return paths;
    }

    private ArtifactVersion newest() throws Exception {
        return anna().resolve(Reference.parse(DOCS)).version();
    }

    private TreeIndex indexOf(String machine, ArtifactVersion version) throws Exception {
        return TreeIndex.open(Path.of(trees(machine).index(version, FetchOptions.DEFAULT, NOBODY)));
    }

    private int entriesOf(ArtifactVersion version) throws Exception {
        try (TreeIndex index = indexOf("anna", version)) {
            return index.entryCount();
        }
    }

    /** Equal entries give equal bytes, so any machine can tell the id of a checkpoint. */
    private TreeId checkpointOf(ArtifactVersion version) throws Exception {
        Path file = folder.resolve("checkpoint");
        try (TreeIndex index = indexOf("anna", version);
                CheckpointWriter out = new CheckpointWriter(file)) {
            for (TreeEntry entry : index.entries()) out.add(entry.path(), Annex.NONE.entryOf(entry));
            out.finish(List.of());
        }
        return TreeIndex.idOf(file);
    }

    private void askForListingOf(TreeId tree, Function<JsonNode, MockResponse> answer) {
        Map<String, Object> missing = new HashMap<>(
                Map.of("items", List.of(Map.of("owner", "anna", "name", "docs", "tree", tree.toString()))));
        missing.put("next", null);
        agents.tracker.intercept(request -> {
            if (request.getTarget().contains("/missing-listings"))
                return FakeTracker.json(200, "application/json", missing);
            return request.getTarget().contains("/listings/")
                    ? answer.apply(
                            JsonMapper.shared().readTree(request.getBody().utf8()))
                    : null;
        });
    }
}
