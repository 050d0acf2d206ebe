package dev.fileswarm.tracker.startup.mongo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.fileswarm.tracker.Mongod;
import dev.fileswarm.tracker.ReplicaSet;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.startup.InProcessTracker;
import dev.fileswarm.tracker.startup.data.SelfSignedCertificate;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Each wrong setting for a real MongoDB is reported with its own cause. */
@EnabledIfEnvironmentVariable(named = ReplicaSet.VARIABLE, matches = ".+")
@Tag("slow")
@Tag("mongodb")
class MongoPreflightOnGivenStoreTest {
    @TempDir
    Path folder;

    @Test
    void a_server_with_logins_names_what_is_wrong_and_accepts_the_uri_from_a_file() throws IOException {
        try (Mongod server = new Mongod(folder, "--auth")) {
            server.admin(Document.parse("{createUser: 'root', pwd: 'root', roles: ['root']}"));
            try (MongoClient root = MongoClients.create("mongodb://root:root@" + server.host())) {
                root.getDatabase("admin")
                        .runCommand(Document.parse(
                                "{createUser: 'ann', pwd: 's3cret', roles: [{role: 'readWrite', db: 'fileswarm'}]}"));
            }
            String ann = "ann:s3cret@" + server.host();

            assertThat(failure(server.host(), "")).contains("requires a user name and password");
            assertThat(failure("ann:wrong@" + server.host(), "")).contains("rejected the login of user \"ann\"");
            assertThat(failure(ann, "fileswarm")).contains("authSource=fileswarm");
            assertThat(failure(ann, "other?authSource=admin")).contains("readWrite role on database \"other\"");
            assertThat(failure(ann, "?replicaSet=rs0")).contains("standalone server (remove replicaSet=rs0)");
            assertThat(failure(ann, "?tls=true")).contains("remove tls=true");

            Path uri = Files.writeString(folder.resolve("uri"), "mongodb://" + ann + "\n");
            try (var tracker = InProcessTracker.start(folder.resolve("tracker"), "--mongodb-file", uri.toString())) {
                TestPeer.registered(tracker.api(), "ben");
                tracker.api().get("/api/v1/peers/ben").is(200);
            }
        }
    }

    @Test
    void a_replica_set_that_is_not_initiated_or_has_another_name_is_reported() throws IOException {
        try (Mongod server = new Mongod(folder, "--replSet=rs0")) {
            assertThat(failure(server.host(), "?replicaSet=rs0")).contains("to be initiated");

            server.admin(new Document("replSetInitiate", new Document()));

            assertThat(failure(server.host(), "?replicaSet=rs1")).contains("replica set \"rs0\", not \"rs1\"");
        }
    }

    @Test
    void a_server_that_requires_tls_is_reported_until_its_certificate_is_trusted() throws IOException {
        SelfSignedCertificate certificate = SelfSignedCertificate.make();
        Path pem = Files.writeString(
                folder.resolve("server.pem"), certificate.certificatePem() + certificate.privateKeyPem());
        try (Mongod server = new Mongod(
                folder,
                "--tlsMode=requireTLS",
                "--tlsCertificateKeyFile=" + pem,
                "--tlsCAFile=" + pem,
                "--tlsAllowConnectionsWithoutCertificates")) {
            assertThat(failure(server.host(), "")).contains("add tls=true");
            assertThat(failure(server.host(), "?tls=true")).contains("TLS certificate that Java does not accept");

            String trusting = "mongodb://" + server.host() + "/?tls=true&serverSelectionTimeoutMS=20000";
            StoreAccess.to(MongoUri.resolve(trusting, null, Map.of("SSL_CERT_FILE", pem.toString()))
                            .orElseThrow())
                    .close();
            String withCertificate = trusting + "&tlsCAFile=" + pem + "&tlsCertificateKeyFile=" + pem;
            try (var tracker = InProcessTracker.start(folder.resolve("tracker"), "--mongodb", withCertificate)) {
                TestPeer.registered(tracker.api(), "ben");
            }
        }
    }

    /** Most cases wait out the timeout, so it is short. On a busy machine, the JVM's first TLS handshake needs a longer one. */
    private static String failure(String authority, String rest) {
        String message = failure(authority, rest, 2_500);
        return message.contains("no server responded in time") ? failure(authority, rest, 20_000) : message;
    }

    private static String failure(String authority, String rest, int timeoutMillis) {
        String text = "mongodb://" + authority + "/" + rest + (rest.contains("?") ? "&" : "?")
                + "serverSelectionTimeoutMS=" + timeoutMillis;
        StartFailure failure = catchThrowableOfType(
                StartFailure.class,
                () -> MongoPreflight.check(MongoUri.resolve(null, null, Map.of(MongoUri.VARIABLE, text))
                        .orElseThrow()));
        assertThat(failure.exitStatus()).isEqualTo(StartFailure.FAILED);
        assertThat(failure.getMessage())
                .contains(MongoUri.VARIABLE)
                .doesNotContain("s3cret")
                .hasLineCount(1);
        return failure.getMessage();
    }
}
