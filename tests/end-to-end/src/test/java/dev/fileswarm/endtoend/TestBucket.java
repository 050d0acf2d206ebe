package dev.fileswarm.endtoend;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A new bucket on the server of {@code .ci/s3}. Agents reach it through a proxy, and the test itself directly. */
final class TestBucket implements AutoCloseable {
    static final String KEY_ID = "fileswarm-test";
    static final String SECRET = "fileswarm-test-secret";

    private final String name = "test-" + UUID.randomUUID();
    private final S3Client client;
    final S3Proxy proxy;

    /** Skips the test if there is no server. */
    TestBucket() throws IOException {
        String server = System.getenv().getOrDefault("FILESWARM_TEST_S3", "");
        assumeTrue(!server.isEmpty(), "needs an S3 server: export $(.ci/s3 start)");
        client = S3Client.builder()
                .endpointOverride(URI.create(server))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)) // Ceph refuses an empty chunked upload
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .credentialsProvider(() -> AwsBasicCredentials.create(KEY_ID, SECRET))
                .build();
        client.createBucket(request -> request.bucket(name));
        proxy = new S3Proxy(URI.create(server));
    }

    /** Gives a home the bucket's settings, and hides those of the machine. */
    Fileswarm grant(Fileswarm home) {
        for (String variable : System.getenv().keySet()) {
            if (variable.startsWith("AWS_")) home = home.with(variable, "");
        }
        return home.with("AWS_ENDPOINT_URL", proxy.url())
                .with("AWS_EC2_METADATA_DISABLED", "true")
                .with("AWS_CONFIG_FILE", "target/no-aws-config")
                .with("AWS_SHARED_CREDENTIALS_FILE", "target/no-aws-credentials")
                .with("AWS_ACCESS_KEY_ID", KEY_ID)
                .with("AWS_SECRET_ACCESS_KEY", SECRET)
                .with("AWS_MAX_ATTEMPTS", "4")
                .with("no_proxy", "*");
    }

    String url(String prefix) {
        return "s3://" + name + "/" + prefix;
    }

    List<String> keys(String prefix) {
        return client.listObjectsV2Paginator(request -> request.bucket(name).prefix(prefix)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    byte[] get(String key) {
        return client.getObjectAsBytes(request -> request.bucket(name).key(key)).asByteArray();
    }

    void put(String key, byte[] bytes) {
        client.putObject(request -> request.bucket(name).key(key), RequestBody.fromBytes(bytes));
    }

    void put(String key, String text) {
        put(key, text.getBytes(StandardCharsets.UTF_8));
    }

    void delete(String key) {
        client.deleteObject(request -> request.bucket(name).key(key));
    }

    @Override
    public void close() {
        proxy.close();
        client.close();
    }
}
