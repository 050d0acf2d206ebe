package dev.fileswarm.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/**
 * Today's tracker continues the chain of changes that a release stored, and knows its members. See tests/compatibility/chains.py. The
 * tests share a tracker, and none changes what another one reads.
 */
@ParameterizedClass
@Releases(from = ReleasedTracker.TENTH)
class ReleasedChainsTest {
    private static final String LAB = TestVersion.path("mona", "lab");

    private static EmbeddedStore store;
    private static TestTracker tracker;
    private static TestPeer mona;

    @Parameter
    ReleasedTracker release;

    @BeforeParameterizedClassInvocation
    static void start(ReleasedTracker release, @TempDir Path folder) throws IOException, GeneralSecurityException {
        FileSystemUtils.copyRecursively(release.fixture("tracker"), folder);
        store = EmbeddedStore.open(DataFolder.open(folder).store(), 0);
        tracker = release.startOn(store.connectionString() + "/" + MongoUri.DEFAULT_DATABASE);
        mona = TestPeer.withKeys(tracker.api(), "mona", release.keys("mona/home/key"));
        mona.signIn(0, 0).is(201);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        tracker.close();
        store.close();
    }

    @Test
    void the_tag_moves_only_by_a_change_that_follows_its_version() {
        JsonNode tag = mona.api().get(LAB + "/tags/latest").is(200).json();
        long counter = tag.required("counter").asLong();
        TestChange head = changeOf(tag.requiredAt("/version/number").asLong());
        TestChange next = head.next();
        long number = next.version().number();
        TestChange fork = changeOf(number - 2).next().numbered(number);

        TestVersion.of(mona, "lab", number)
                .withAttributes(head.version().attributes())
                .withCounter(counter + 1)
                .publish()
                .isProblem(409, "tag-has-chain");
        publish(fork, counter + 1).isProblem(409, "version-conflict");
        publish(next, counter + 1).is(201);

        assertThat(mona.api()
                        .get(LAB + "/changes")
                        .is(200)
                        .json()
                        .required("items")
                        .valueStream())
                .extracting(item -> item.required("change").asString())
                .startsWith(next.encoded(), head.encoded())
                .hasSize((int) number - 1);
    }

    @Test
    void the_reports_tell_a_member_with_a_part_from_a_paused_one() {
        List<JsonNode> members = mona.api()
                .get("/api/v1/syncs/mona/lab/latest")
                .is(200)
                .json()
                .required("items")
                .valueStream()
                .toList();

        assertThat(members)
                .extracting(member -> member.required("peer").asString() + " "
                        + member.requiredAt("/report/state").asString() + " "
                        + member.requiredAt("/report/keepsAll").asBoolean())
                .containsExactly("mona current true", "nils current false", "olga paused false");
    }

    @Test
    void a_search_finds_the_files_of_the_last_change() {
        assertThat(mona.api().items("/api/v1/paths?owner=mona", 100))
                .filteredOn(item -> item.required("name").asString().equals("lab"))
                .extracting(item -> item.required("path").asString())
                .containsExactly("data/samples", "notes", "papers/draft", "papers/outline");
    }

    private static TestChange changeOf(long number) {
        JsonNode version = mona.api().get(LAB + "/versions/" + number).is(200).json();
        String encoded = mona.api()
                .get(LAB + "/changes?limit=1&through=" + number)
                .is(200)
                .at("/items/0/change");
        return new TestChange(
                new TestVersion(
                        mona,
                        "lab",
                        number,
                        number,
                        version.required("tree").asString().substring(TreeId.PREFIX.length()),
                        version.required("body").asString(),
                        "",
                        Map.of(
                                "private",
                                version.requiredAt("/attributes/private").asString()),
                        "latest",
                        mona),
                ChangeFormat.decode(Base64.getUrlDecoder().decode(encoded)));
    }

    private static Api.Answer publish(TestChange change, long counter) {
        return new TestChange(change.version().withCounter(counter), change.change()).publish();
    }
}
