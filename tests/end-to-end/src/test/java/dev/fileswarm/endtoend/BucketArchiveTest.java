package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Archives on a real S3 server. */
@Order(2) // long, so it starts early, but after the start-up cache is recorded
@Tag("buckets")
class BucketArchiveTest extends BucketScenario {
    private static final String SHARD = ".*-8388608";

    @Test
    @Tag("story")
    void the_bucket_alone_brings_every_version_back() throws IOException {
        Files.writeString(network.folder("vault").resolve("config.toml"), "metrics-port = 0\n");
        Running vault = startArchive("vault", "");
        push(1, "--wait-copies 1");
        push(2, "--wait-copies 1");
        Path file = network.file("one.bin", 1_000, 1);
        run(owner, "push %s file --wait-copies 1", file).expect(0);
        Path hollow =
                Files.createFile(network.folder("hollow").resolve("nothing")).getParent();
        run(owner, "push %s hollow --allow empty --wait-copies 1", hollow).expect(0);
        assertThat(bucket.proxy.requests("PUT" + SHARD)).hasSize(1);
        subscribe("vault", "--wait").expect(0);
        assertThat(folder.resolve("vault/store/transit/" + owner + "/model/versions"))
                .isEmptyDirectory();
        assertThat(run("vault", "subscriptions --json").out())
                .contains("\"archivedVersions\":[2,1]", bucket.url("store/" + owner + "/model"));
        URI metrics = URI.create(vault.await("the metrics are at (\\S+)").group(1));
        assertThat(RestPeer.fetch(HttpRequest.newBuilder(metrics)).body())
                .containsPattern("archive_versions.*" + owner + "/model.* 2")
                .containsPattern("archive_newest_version.*" + owner + "/file.* 1");
        assertThat(run("vault", "doctor").out())
                .contains(bucket.url("store") + " at 127.0.0.1", "credentials from AWS_ACCESS_KEY_ID");
        vault.stop();
        publisher.stop();

        bucket.proxy.reset();
        Files.writeString(
                network.folder("fresh").resolve("config.toml"),
                "[[subscription]]\nartifact = \"" + owner + "/*\"\narchive = true\ninto = \"" + bucket.url("store/")
                        + "\"\n");
        online(home("fresh"), "fresh");
        awaitArchived("fresh", "v2, v1");
        assertThat(bucket.proxy.requests("GET" + SHARD)).isEmpty();
        network.peer("web");
        assertDownloads("web", "model:v1", source(1));
        assertDownloads("fresh", "model:v2", source(2));
        assertDownloads("web", "file", file);
        assertDownloads("web", "hollow", hollow);
        assertThat(bucket.proxy.requests("GET" + SHARD)).hasSize(1);
    }

    @Test
    void a_version_is_no_copy_until_the_bucket_has_it() throws IOException {
        Running vault = startArchive("vault", "");
        bucket.proxy.refuse("PUT .*/versions/.*", 403, "AccessDenied");
        push(1, "");
        assertThat(subscribe("vault", "--wait").expect(1).err()).contains("access is denied", "s3:PutObject");
        run(owner, "push %s model --wait-copies 1 --timeout 2s", source(1)).expect(1);
        publisher.stop();
        vault.stop();
        Running restarted = online(home("vault"), "vault");
        restarted.await("cannot archive " + owner + "/model:v1");
        assertThat(run("vault", "versions " + owner + "/model --json").out())
                .contains("\"completeCopies\":0", "\"archivedOn\":[]");
        assertThat(restarted.output()
                        + run("vault", "rollout status " + owner + "/model").out())
                .doesNotContain(TestBucket.KEY_ID);

        bucket.proxy.reset();
        subscribe("vault", "--wait").expect(0);
        assertThat(bucket.proxy.requests("PUT" + SHARD)).isEmpty();
        awaitCopies(1);

        bucket.proxy.refuse("LIST .*versions/.*", 503, "SlowDown");
        subscribe("vault", "").expect(0);
        awaitReason("vault", "throttling");
        awaitCopies(0);
        bucket.proxy.reset();
        awaitCopies(1);
    }

    @Test
    void damage_is_reported_and_repaired_from_a_machine_that_has_the_version() throws IOException {
        startArchive("vault", "");
        push(1, "--wait-copies 1");
        publisher.stop();
        String key = shardKey();
        byte[] intact = bucket.get(key);
        bucket.put(key, random(intact.length, 99));
        bucket.proxy.intercept((request, server) -> {
            if (request.endsWith(key)) Thread.sleep(1_000); // so that the archive first answers BUSY
            return server.call();
        });
        network.peer("web");
        Running download = network.home("web")
                .start("get", owner + "/model", "--into", network.folder("got").toString());
        awaitReason("vault", key + " is missing or damaged");
        download.await("no source online");
        bucket.proxy.reset();
        awaitCopies(0);
        assertThat(subscribe("vault", "--wait").expect(1).err())
                .as("a new worker knows the damage")
                .contains(key);

        network.peer(owner);
        assertThat(download.awaitExit()).isZero();
        subscribe("vault", "--wait").expect(0);
        assertThat(Arrays.equals(bucket.get(key), intact)).isTrue();

        List<String> objects = bucket.keys(modelPrefix + "objects/");
        objects.forEach(bucket::delete);
        subscribe("vault", "").expect(0);
        eventually(() -> assertThat(bucket.keys(modelPrefix + "objects/")).isEqualTo(objects));
        subscribe("vault", "--wait").expect(0);
        bucket.put(bucket.keys(modelPrefix + "versions/").getFirst(), "{");
        subscribe("vault", "").expect(0);
        eventually(() -> run(owner, "import %s copy", bucket.url(modelPrefix + "versions/v1"))
                .expect(0));
    }

    @Test
    void cold_objects_count_as_absent_for_their_own_versions_only() throws IOException {
        startArchive("vault", "");
        push(1, "--wait-copies 1");
        Path file = network.file("one.bin", 1_000, 1);
        run(owner, "push %s model:small --wait-copies 1", file).expect(0);
        publisher.stop();
        bucket.proxy.intercept((request, server) -> {
            if (request.matches("GET" + SHARD)) return S3Proxy.Answer.error(403, "InvalidObjectState");
            if (request.matches("PUT" + SHARD)) bucket.proxy.reset();
            return request.startsWith("LIST")
                    ? server.call().replacing("(-8388608</Key>.*?<StorageClass>)STANDARD", "$1GLACIER")
                    : server.call();
        });

        subscribe("vault", "").expect(0);
        awaitReason("vault", "cold storage");
        awaitArchived("vault", "v2");
        network.peer("web");
        assertDownloads("web", "model:v2", file);

        network.peer(owner);
        push(3, "--wait-copies 1");
        awaitArchived("vault", "v3, v2, v1");
    }

    @Test
    void a_version_larger_than_the_cache_is_served_within_it() throws IOException {
        Files.writeString(network.folder("vault").resolve("config.toml"), "bucket-cache-size = \"128MiB\"\n");
        startArchive("vault", "");
        Files.write(source(1).resolve("large"), random(140 << 20, 7));
        push(1, "--wait-copies 1");
        publisher.stop();
        network.peers("part", "web");

        run("part", "get " + owner + "/model --include shard --into %s", network.folder("some"))
                .expect(0);
        assertThat(Files.mismatch(folder.resolve("some/model/shard"), source(1).resolve("shard")))
                .isEqualTo(-1);
        assertDownloads("web", "model", source(1));
        eventually(() -> assertThat(Stream.of(folder.resolve("vault/store/bucket-cache")
                                .toFile()
                                .listFiles())
                        .mapToLong(file -> file.length())
                        .sum())
                .isBetween(100L << 20, 128L << 20));
    }

    @Test
    void an_upload_from_a_copy_that_disappears_goes_on_from_the_swarm() throws IOException {
        online(home("vault"), "vault");
        push(1, "");
        run("vault", "get " + owner + "/model --into %s", network.folder("own")).expect(0);
        AtomicInteger listings = new AtomicInteger();
        bucket.proxy.intercept((request, server) -> {
            // The first listing is the audit's, and the second the upload's.
            if (request.matches("LIST .*objects/.*") && listings.incrementAndGet() == 2)
                Files.delete(folder.resolve("own/model/shard"));
            return server.call();
        });
        assertThat(subscribe("vault", "--wait").expect(0).err()).contains("has changed during the upload");
    }

    @Test
    void intact_objects_that_are_not_the_signed_content_are_not_served() throws Exception {
        Running vault = startArchive("vault", "");
        run(owner, "push %s model --wait-copies 1", network.file("one.bin", 100, 1))
                .expect(0);
        vault.stop();
        publisher.stop();
        // The root of a content of one block is its SHA-256.
        String objects = modelPrefix + "objects/public/";
        String key = bucket.keys(modelPrefix + "versions/").getFirst();
        String record = new String(bucket.get(key), StandardCharsets.UTF_8);
        String mapId = record.replaceFirst(".*\"body\":\"([^\"]+).*", "$1");
        byte[] other = random(100, 2);
        byte[] map = bucket.get(objects + mapId);
        System.arraycopy(HexFormat.of().parseHex(sha256(other)), 0, map, map.length - 32, 32);
        String forgedId = sha256(map) + "-" + map.length;
        byte[] forged = record.replace(mapId, forgedId).getBytes(StandardCharsets.UTF_8);
        bucket.put(objects + sha256(other) + "-100", other);
        bucket.put(objects + forgedId, map);
        bucket.put(modelPrefix + "versions/v1-" + sha256(forged).substring(0, 16) + ".json", forged);
        bucket.delete(key);

        startArchive("fresh", "--wait");
        network.peer("web");
        network.home("web")
                .start("get", owner + "/model", "--into", network.folder("got").toString());
        awaitReason("fresh", forgedId + " is missing or damaged");
        run("web", "import %s copy", bucket.url(modelPrefix + "versions/v1")).expect(6);
    }

    @Test
    void cleaning_waits_a_day_and_spares_tags_and_foreign_objects() throws IOException {
        List<String> foreign = List.of(
                modelPrefix + "objects/public/notes",
                modelPrefix + "versions/v1.json",
                modelPrefix + "removed/notes",
                "store/" + owner + "/model-hf/objects/public/" + "0".repeat(64) + "-1");
        foreign.forEach(key -> bucket.put(key, "x"));
        startArchive("vault", "--keep 1");
        run(owner, "push %s model:stable --wait-copies 1", source(1)).expect(0);
        run(owner, "untag model stable").expect(0);
        for (int version = 2; version <= 5; version++) push(version, "--wait-copies 1");
        awaitArchived("vault", "v5, v4, v3, v1");
        List<String> objects = bucket.keys(modelPrefix + "objects/");

        String stray = modelPrefix + "objects/public/" + "f".repeat(64) + "-1";
        String damaged = modelPrefix + "versions/v99-" + "0".repeat(16) + ".json";
        bucket.put(damaged, "{");
        bucket.put(stray, "x");
        bucket.proxy.age("LIST .*objects/.*");
        subscribe("vault", "--keep 1").expect(0);
        awaitReason("vault", "not cleaned up");
        assertThat(bucket.proxy.requests("DELETE .*/objects/.*")).isEmpty();
        bucket.delete(damaged);
        subscribe("vault", "--keep 1").expect(0);
        eventually(() -> assertThat(run("vault", "subscriptions --json").out())
                .contains("\"state\":\"archived\"", "\"reason\":null"));
        assertThat(bucket.keys(modelPrefix + "objects/")).isEqualTo(objects);

        bucket.proxy.age("LIST .*");
        subscribe("vault", "--keep 1").expect(0);
        // Only v2 had its small files, its index, and the maps of its index and its body.
        eventually(() -> assertThat(bucket.keys(modelPrefix + "objects/")).hasSize(objects.size() - 4));
        assertThat(bucket.keys("")).containsAll(foreign);

        run(owner, "rm model --yes").expect(0);
        subscribe("vault", "--keep 1").expect(0);
        for (int version : List.of(1, 3, 4, 5)) {
            run(owner, "import %s copy", bucket.url(modelPrefix + "versions/v" + version))
                    .expect(0);
            assertDownloads(owner, "copy", source(version));
        }
    }

    @Test
    void a_new_archive_keeps_as_many_versions_as_the_bucket_has() throws IOException {
        Running first = startArchive("first", "--keep 20");
        Path notes = folder.resolve("notes");
        for (int version = 1; version <= 3; version++) {
            run(owner, "push %s model --wait-copies 1", Files.writeString(notes, "version " + version))
                    .expect(0);
        }
        awaitArchived("first", "v3, v2, v1");
        first.stop();
        online(home("second"), "second");

        assertThat(subscribe("second", "--json").expect(0).out()).contains("\"keep\":3");
    }

    @Test
    void a_second_archive_only_serves_until_the_lease_ends() throws IOException {
        online(home("first"), "first");
        run("first", "subscribe " + owner + "/model:stable --archive --into %s", bucket.url("store"))
                .expect(0);
        run(owner, "push %s model:stable --wait-copies 1", source(1)).expect(0);
        Running second = startArchive("second", "--wait");
        push(2, "");
        awaitReason("second", "the archive first writes");
        assertThat(bucket.keys(modelPrefix + "versions/")).hasSize(1);

        run("first", "unsubscribe " + owner + "/model").expect(0);
        subscribe("second", "--wait").expect(0);
        bucket.proxy.refuse("PUT .*_lease.json", 403, "AccessDenied");
        second.stop();
        bucket.proxy.reset();
        push(3, "");
        subscribe("first", "").expect(0);
        awaitReason("first", "the archive second writes");
        bucket.proxy.age("GET .*_lease.json");
        subscribe("first", "--wait").expect(0);
    }

    @Test
    void a_private_version_reaches_only_its_readers() throws IOException {
        Running vault = startArchive("vault", "");
        online(home("fresh"), "fresh");
        network.peers("ben", "eve");
        push(1, "--readers vault,fresh,ben --wait-copies 1");
        assertThat(bucket.keys(modelPrefix + "objects/")).isNotEmpty().noneMatch(key -> key.contains("/public/"));
        vault.stop();
        publisher.stop();
        subscribe("fresh", "--wait").expect(0);
        Matcher index = Pattern.compile("tree-([0-9a-f-]+)")
                .matcher(run("ben", "versions " + owner + "/model --json").out());
        assertThat(index.find()).isTrue();

        bucket.proxy.reset();
        run("eve", "get " + owner + "/model --into %s", network.folder("denied"))
                .expect(3);
        assertThat(run(
                                "eve",
                                "get %s --from fresh --give-up-after 3 --into %s --json",
                                index.group(1),
                                network.folder("denied"))
                        .err())
                .contains("no-source");
        assertThat(contentReads()).isEmpty();
        assertDownloads("ben", "model", source(1));
        assertThat(contentReads()).isNotEmpty();
        assertThat(run("ben", "import %s copy", bucket.url(modelPrefix + "versions/v1"))
                        .err())
                .contains("is private", "--readers");
        assertThat(run("ben", "import %s copy", bucket.url("store")).err()).contains("contains an archive");
        run("ben", "import %s copy --readers " + owner, bucket.url(modelPrefix + "versions/v1"))
                .expect(0);
    }

    /** The reads of the only version's objects, without its maps, which a new archive reads for its first cleaning. */
    private List<String> contentReads() {
        JsonNode record = new JsonMapper()
                .readTree(bucket.get(bucket.keys(modelPrefix + "versions/").getFirst()));
        List<String> maps = Stream.of("index", "cuts", "body")
                .map(part -> record.get(part).asString())
                .toList();
        return bucket.proxy.requests("GET .*/objects/.*").stream()
                .filter(request -> maps.stream().noneMatch(map -> request.endsWith("/" + map)))
                .toList();
    }

    @Test
    void doctor_names_the_artifacts_that_an_archive_does_not_serve() throws IOException {
        Running vault = startArchive("vault", "");
        push(1, "--readers vault --wait-copies 1");
        run(owner, "push %s file --wait-copies 1", network.file("one.bin", 100, 1))
                .expect(0);
        bucket.put("store/" + owner + "/notes/todo", "x");
        vault.stop();

        startArchive("fresh", "--wait");
        assertThat(run("fresh", "doctor").expect(0).out())
                .contains("does not serve: " + owner + "/model\n", "not a reader")
                .doesNotContain("No problems found");
        run(owner, "readers model add fresh").expect(0);
        awaitArchived("fresh", "v1");
        assertThat(run("fresh", "doctor").out()).contains("No problems found");
        run(owner, "rm file --yes").expect(0);
        eventually(() -> assertThat(run("fresh", "doctor").out()).contains("does not serve: " + owner + "/file\n"));
    }

    @Test
    void a_restore_reports_damage_to_the_archive() throws IOException {
        startArchive("vault", "");
        push(1, "--wait-copies 1");
        String key = shardKey();
        bucket.put(key, random(bucket.get(key).length, 99));
        String version = bucket.url(modelPrefix + "versions/v1");

        bucket.proxy.refuse("PUT .*/damaged/.*", 403, "AccessDenied");
        String denied = run(owner, "import %s copy", version).expect(6).err();
        bucket.proxy.reset();
        String reported = run(owner, "import %s copy", version).expect(6).err();
        assertThat(bucket.keys(modelPrefix + "damaged/")).containsExactly(key.replace("/objects/", "/damaged/"));
        assertThat(denied).contains(key, "s3:PutObject").doesNotContain("within an hour");
        assertThat(reported).contains(key, "within an hour");

        subscribe("vault", "").expect(0);
        eventually(() -> assertThat(bucket.keys(modelPrefix + "damaged/")).isEmpty());
        run(owner, "import %s copy", version).expect(0);
    }

    @Test
    void a_restore_of_an_absent_version_lists_the_others() throws IOException {
        startArchive("vault", "");
        push(1, "--wait-copies 1");
        push(2, "--wait-copies 1");
        assertThat(run(owner, "import %s copy", bucket.url(modelPrefix + "versions/v9"))
                        .expect(3)
                        .err())
                .contains("has no v9", "v2, v1");
    }

    @Test
    void the_versions_of_an_offline_archive_are_its_last_report() throws IOException {
        Running vault = startArchive("vault", "");
        push(1, "--wait-copies 1");
        awaitArchived("vault", "v1");
        vault.stop();
        eventually(() -> assertThat(run(owner, "versions model").err()).contains("(offline)"));
        assertThat(run(owner, "versions model").err()).contains("v1 (its last report, which may be out of date)");
    }

    @Test
    void an_unusable_bucket_is_refused_with_the_reason() {
        online(home("vault"), "vault");
        assertThat(run("vault", "subscribe " + owner + "/* --into %s", bucket.url("store"))
                        .expect(2)
                        .err())
                .contains("only an archive", "subscribe '" + owner + "/*' --archive --into " + bucket.url("store"));
        assertThat(run("vault", "subscribe " + owner + "/* --archive --into s3://no-such-bucket")
                        .expect(3)
                        .err())
                .contains("has no such bucket");
        bucket.put("store/_format.json", "{\"format\":2}");
        assertThat(subscribe("vault", "").expect(1).err()).contains("upgrade Fileswarm");
        assertThat(run("vault", "subscriptions --json").out()).contains("\"count\":0");

        bucket.delete("store/_format.json");
        bucket.proxy.intercept((request, server) -> request.startsWith("PUT")
                ? new S3Proxy.Answer(200, Map.of("ETag", List.of("\"x\"")), ByteBuffer.allocate(0), 0)
                : server.call());
        assertThat(subscribe("vault", "").expect(0).err()).contains("can only serve", "ignores conditional writes");
        bucket.proxy.refuse("DELETE .*", 403, "AccessDenied");
        assertThat(subscribe("vault", "").expect(0).err()).contains("cannot remove old versions");
        assertThat(run("vault", "doctor").out()).contains("s3:DeleteObject");
        bucket.proxy.refuse(".*", 400, "ExpiredToken");
        assertThat(run("vault", "doctor").expect(1).out()).contains("rejects the credentials from AWS_ACCESS_KEY_ID");
    }

    private String shardKey() {
        return bucket.keys(modelPrefix).stream()
                .filter(one -> one.matches(SHARD))
                .findFirst()
                .orElseThrow();
    }

    private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private void awaitReason(String archive, String reason) {
        eventually(() -> assertThat(run(archive, "subscriptions --json").out()).contains(reason));
    }

    private void awaitCopies(int copies) {
        eventually(() -> assertThat(
                        run("vault", "versions " + owner + "/model --json").out())
                .contains("\"completeCopies\":" + copies));
    }
}
