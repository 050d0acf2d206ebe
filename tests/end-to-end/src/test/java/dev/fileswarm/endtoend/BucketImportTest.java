package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Imports from a real S3 server. */
class BucketImportTest extends BucketScenario {
    @Test
    void an_import_resumes_and_then_fetches_only_changed_objects() throws IOException {
        Path expected = network.folder("expected");
        put(expected, "weights", random((17 << 20) + 1, 1));
        put(expected, "sub/a b+c%2Fü?#.json", random(100, 2));
        put(expected, "empty", new byte[0]);
        for (String key : List.of("run/", "run/sub/", "run/sub_$folder$", "run-hf/other", "run/train.log"))
            bucket.put(key, "");
        AtomicInteger listings = new AtomicInteger();
        AtomicInteger reads = new AtomicInteger();
        bucket.proxy.intercept((request, server) -> {
            if (request.startsWith("LIST") && listings.incrementAndGet() == 2) bucket.put("run/late", "late");
            int read = request.endsWith("weights") ? reads.incrementAndGet() : 0;
            if (read == 1) return S3Proxy.Answer.error(503, "SlowDown");
            return read == 2 || read == 3 ? server.call().broken() : server.call();
        });
        assertThat(importRun().expect(1).err()).contains("object-changed", "nothing is published");
        run(owner, "versions model").expect(3);

        put(expected, "late", random(4, 3));
        Files.write(folder.resolve(owner + "/imports/model/sub/a b+c%2Fü?#.json"), new byte[100]);
        assertThat(importRun().expect(0).out()).contains("\"bytesDownloaded\":104", "\"files\":4", "\"omitted\":1");
        assertDownloads(owner, "model", expected);
        assertThat(importRun().expect(0).out()).contains("\"created\":false", "\"bytesDownloaded\":0");

        put(expected, "late", random(4, 4));
        bucket.proxy.intercept((request, server) -> {
            if (request.endsWith("/late")) put(expected, "late", random(3, 5));
            return server.call();
        });
        assertThat(importRun().expect(1).err()).contains("object-changed");
        bucket.proxy.reset();
        assertThat(importRun().expect(0).out()).contains(owner + "/model:v2", "\"bytesDownloaded\":3");
        assertDownloads(owner, "model", expected);
        home(owner).awaitSearchable(owner + "/model/weights");
        assertThat(run(owner, "import %s one:beta --canary 1 --json", bucket.url("run/late"))
                        .expect(0)
                        .out())
                .contains("\"files\":1", "\"tag\":\"beta\"");
    }

    @Test
    void a_listing_goes_on_after_a_thousand_objects() {
        IntStream.range(0, 1_001).parallel().forEach(number -> bucket.put("run/" + number, ""));
        assertThat(importRun().expect(0).out()).contains("\"files\":1001");
    }

    /** The servers refuse to store such keys, which AWS allows. */
    @Test
    void a_key_cannot_leave_the_folder() {
        bucket.put("run/file", "x");
        bucket.put("run/placeholder", "x");
        for (String key : List.of("../../escaped", "/escaped", "a//b", "a/./b", "a%00b", "file/below")) {
            bucket.proxy.intercept((_, server) -> server.call().replacing("placeholder", key));
            assertThat(importRun().expect(1).err()).as(key).contains("name-refused");
        }
        assertThat(bucket.proxy.requests("GET .*")).isEmpty();
        assertThat(folder.resolve(owner + "/escaped")).doesNotExist();
    }

    @Test
    void each_failure_is_explained_without_a_credential() throws IOException {
        Fileswarm anna = home(owner);
        assertFails(anna, "has no objects");
        bucket.put("run/file", "x");
        assertFails(anna.with("AWS_SECRET_ACCESS_KEY", "wrong"), "rejects the credentials from AWS_ACCESS_KEY_ID");
        assertFails(anna.with("AWS_SESSION_TOKEN", TestBucket.SECRET + "\nü"), "the credentials");
        assertFails(
                anna.with("AWS_ENDPOINT_URL", bucket.proxy.url().replace("//", "//a:" + TestBucket.SECRET + "@")),
                "endpoint is invalid");
        assertFails(anna.with("AWS_PROFILE", "typo"), "no AWS profile");
        Fileswarm keyless = anna.with("AWS_ACCESS_KEY_ID", "").with("AWS_SECRET_ACCESS_KEY", "");
        assertFails(keyless, "no AWS credentials");
        assertThat(run(keyless, "import %s model --no-sign-request", bucket.url("run"))
                        .expect(4)
                        .err())
                .contains("denied without credentials");
        Path file = Files.writeString(folder.resolve("credentials"), "[default]\n" + TestBucket.SECRET);
        Fileswarm withProfile = keyless.with("AWS_SHARED_CREDENTIALS_FILE", file.toString());
        assertFails(withProfile, "file is invalid");
        Files.writeString(
                file,
                "[default]\naws_access_key_id = " + TestBucket.KEY_ID + "\naws_secret_access_key = "
                        + TestBucket.SECRET);

        bucket.proxy.refuse(".*", 301, "PermanentRedirect");
        assertFails(anna, "set AWS_REGION to eu-north-1");
        bucket.proxy.refuse("GET .*", 403, "AccessDenied");
        assertFails(withProfile, "denied to the credentials from the AWS profile");
        bucket.proxy.refuse(".*", 503, "SlowDown");
        assertFails(anna, "keeps throttling");
        bucket.proxy.intercept((_, server) -> server.call().withText("<html></html>"));
        assertFails(anna, "not valid S3");
        bucket.proxy.intercept((_, _) -> {
            throw new IOException("no answer");
        });
        assertFails(anna, "the connection to 127.0.0.1");
    }

    /** A process has only the packaged parts of the SDK. The proxy stands in for STS. */
    @Test
    void a_pod_assumes_its_own_role() throws IOException {
        bucket.proxy.intercept((_, _) -> S3Proxy.Answer.error(400, "")
                .withText("<ErrorResponse><Error><Code>InvalidIdentityToken</Code></Error></ErrorResponse>"));
        Fileswarm pod = home(owner)
                .asProcess()
                .with("AWS_ACCESS_KEY_ID", "")
                .with("AWS_SECRET_ACCESS_KEY", "")
                .with("AWS_REGION", "us-east-1")
                .with("AWS_ENDPOINT_URL_STS", bucket.proxy.url())
                .with("AWS_ROLE_ARN", "arn:aws:iam::000000000000:role/archive")
                .with(
                        "AWS_WEB_IDENTITY_TOKEN_FILE",
                        Files.writeString(folder.resolve("token"), TestBucket.SECRET)
                                .toString());
        assertFails(pod, "cannot get credentials from AWS_WEB_IDENTITY_TOKEN_FILE (InvalidIdentityToken)");
        Path config = Files.writeString(folder.resolve("config"), """
        [default]
        region = us-east-1
        role_arn = arn:aws:iam::000000000000:role/archive
        source_profile = keys
        [profile keys]
        aws_access_key_id = id
        aws_secret_access_key = secret
        """);
        assertFails(
                pod.with("AWS_WEB_IDENTITY_TOKEN_FILE", "").with("AWS_CONFIG_FILE", config.toString()),
                "from the AWS profile \"default\" (InvalidIdentityToken)");
        assertThat(bucket.proxy.requests(".*")).containsOnly("POST /");
    }

    @Test
    void empty_folders_and_holes_stay_in_imports_of_a_prefix_and_from_an_archive() throws IOException {
        Path expected = network.folder("expected");
        byte[] image = new byte[25 << 20];
        image[100] = 1;
        put(expected, "image", image);
        for (String name : List.of("ens/1", "hadoop")) Files.createDirectories(expected.resolve(name));
        for (String key : List.of("run/ens/1/", "run/hadoop_$folder$", "run/old.log/")) bucket.put(key, "");
        Path stale = Files.createDirectories(folder.resolve(owner + "/imports/model"))
                .resolve("image");
        Files.write(stale, random(1 << 20, 1));
        startArchive("vault", "");

        importRun().expect(0);
        awaitArchived("vault", "v1");
        run(owner, "import %s restored", bucket.url(modelPrefix + "versions/v1"))
                .expect(0);

        Process du = new ProcessBuilder(
                        "du", "-sk", folder.resolve(owner + "/store/trees").toString())
                .start();
        try (BufferedReader out = du.inputReader(StandardCharsets.UTF_8)) {
            assertThat(Long.parseLong(out.readLine().split("\\s", -1)[0]))
                    .as("KiB")
                    .isLessThan(5_000);
        }
        assertDownloads(owner, "restored", expected);
    }

    @Test
    void a_new_cluster_restores_from_the_archive_and_keeps_the_old_versions() throws IOException {
        startArchive("vault", "");
        push(1, "--wait-copies 1");
        Path file = network.file("one.bin", 1_000, 1);
        run(owner, "push %s file --wait-copies 1", file).expect(0);
        network.close();
        network = Network.start(Files.createDirectory(folder.resolve("next")));
        network.peer(owner);

        run(owner, "import %s file", bucket.url("store/" + owner + "/file/versions/v1"))
                .expect(0);
        assertDownloads(owner, "file", file);
        bucket.proxy.age("LIST .*");
        startArchive("vault", "--keep 1");
        for (int version = 2; version <= 5; version++) push(version, "--wait-copies 1");
        awaitArchived("vault", "v4, v3, v2");
        run(owner, "import %s model", bucket.url(modelPrefix + "versions/v1")).expect(0);
        assertDownloads(owner, "model", source(1));
        assertThat(run(owner, "import %s part --include config", bucket.url(modelPrefix + "versions/v1"))
                        .expect(0)
                        .out())
                .contains("1 of 3 files");
    }

    private void assertFails(Fileswarm home, String reason) {
        Fileswarm.Result result = run(home, "import %s model", bucket.url("run"));
        assertThat(result.status()).isNotZero();
        assertThat(result.err()).contains(reason).doesNotContain(TestBucket.KEY_ID);
    }

    private void put(Path copy, String path, byte[] bytes) throws IOException {
        Files.createDirectories(copy.resolve(path).getParent());
        Files.write(copy.resolve(path), bytes);
        bucket.put("run/" + path, bytes);
    }

    private Fileswarm.Result importRun() {
        return run(owner, "import %s model --exclude *.log --json", bucket.url("run"));
    }
}
