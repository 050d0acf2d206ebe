package dev.fileswarm.agent.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The objects that a release wrote, in a new bucket on the server of {@code .ci/s3}. */
record ReleasedBucket(String server, String name) {
    private static final String KEY_ID = "fileswarm-test";
    private static final String SECRET = "fileswarm-test-secret";

    /** Skips the test if there is no server. */
    static ReleasedBucket restore(Release release) throws IOException {
        String server = System.getenv().getOrDefault("FILESWARM_TEST_S3", "");
        assumeFalse(server.isEmpty(), "needs an S3 server: export $(.ci/s3 start)");
        String name = "released-" + UUID.randomUUID();
        try (ZipFile objects = new ZipFile(release.fixture("bucket.zip").toFile());
                S3Client client = S3Client.builder()
                        .endpointOverride(URI.create(server))
                        .region(Region.US_EAST_1)
                        .forcePathStyle(true)
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .credentialsProvider(() -> AwsBasicCredentials.create(KEY_ID, SECRET))
                        .build()) {
            client.createBucket(request -> request.bucket(name));
            for (ZipEntry object : Collections.list(objects.entries())) {
                client.putObject(
                        request -> request.bucket(name).key(object.getName()),
                        RequestBody.fromBytes(objects.getInputStream(object).readAllBytes()));
            }
        }
        return new ReleasedBucket(server, name);
    }

    String url() {
        return "s3://" + name;
    }

    /** The variables that lead an agent to this server, and keep it away from AWS. */
    Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL",
                server,
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_CONFIG_FILE",
                "target/no-aws-config",
                "AWS_SHARED_CREDENTIALS_FILE",
                "target/no-aws-credentials",
                "AWS_ACCESS_KEY_ID",
                KEY_ID,
                "AWS_SECRET_ACCESS_KEY",
                SECRET);
    }
}
