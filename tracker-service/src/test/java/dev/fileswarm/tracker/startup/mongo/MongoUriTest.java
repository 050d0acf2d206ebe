package dev.fileswarm.tracker.startup.mongo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.startup.data.SelfSignedCertificate;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MongoUriTest {
    private static final String WITH_PASSWORD = "mongodb://ann:s3cret@db/files";
    private static final Map<String, String> ENVIRONMENT = Map.of(MongoUri.VARIABLE, WITH_PASSWORD);

    @TempDir
    Path folder;

    @Test
    void options_take_precedence_over_the_environment() throws IOException {
        Path file = Files.writeString(folder.resolve("uri"), "\uFEFFmongodb://from-file\r\n");

        assertThat(MongoUri.resolve(null, null, ENVIRONMENT).map(MongoUri::text))
                .contains(WITH_PASSWORD);
        assertThat(MongoUri.resolve(null, file, ENVIRONMENT).map(MongoUri::text))
                .contains("mongodb://from-file");
        assertThat(MongoUri.resolve("mongodb://a", null, ENVIRONMENT).map(MongoUri::text))
                .contains("mongodb://a");
    }

    @Test
    void an_unset_or_empty_variable_selects_the_embedded_store() {
        assertThat(MongoUri.resolve(null, null, Map.of())).isEmpty();
        assertThat(MongoUri.resolve(null, null, Map.of(MongoUri.VARIABLE, ""))).isEmpty();
    }

    @Test
    void a_file_may_be_in_utf_16_and_has_a_limit() throws IOException {
        Path file = Files.writeString(folder.resolve("uri"), "mongodb://db\r\n", StandardCharsets.UTF_16);
        assertThat(MongoUri.resolve(null, file, Map.of())).isNotNull();

        Files.write(file, new byte[5 << 20]);
        assertThatThrownBy(() -> MongoUri.resolve(null, file, Map.of())).hasMessageContaining("larger than 4 MiB");
    }

    @Test
    void an_empty_file_is_an_error() throws IOException {
        Path file = Files.createFile(folder.resolve("uri"));

        assertThatThrownBy(() -> MongoUri.resolve(null, file, Map.of()))
                .hasMessageContaining("invalid MongoDB URI in --mongodb-file");
    }

    @Test
    void only_a_password_on_the_command_line_is_exposed() {
        assertThat(new MongoUri(WITH_PASSWORD, MongoUri.OPTION, Optional.empty()).exposesPassword())
                .isTrue();
        assertThat(new MongoUri("mongodb://db", MongoUri.OPTION, Optional.empty()).exposesPassword())
                .isFalse();
        assertThat(new MongoUri(WITH_PASSWORD, MongoUri.VARIABLE, Optional.empty()).exposesPassword())
                .isFalse();
    }

    @Test
    void the_database_defaults_to_fileswarm() {
        assertThat(new MongoUri("mongodb://a,b/?replicaSet=r", MongoUri.OPTION, Optional.empty()).database())
                .isEqualTo("fileswarm");
        assertThat(new MongoUri(WITH_PASSWORD, MongoUri.OPTION, Optional.empty()).database())
                .isEqualTo("files");
    }

    @ParameterizedTest
    @CsvSource({
        "mongodb://ann:s3cret/x@db/files, percent-encode",
        "mongodb://ann:s3cret@x@db/files, percent-encode",
        "mongodb://ann:s3cret%zz@db/files, percent-encode",
        "mongodb://ann:s3cret@db:port/files, port",
        "mongo://ann:s3cret@db/files, mongodb+srv://"
    })
    void a_syntax_error_is_explained_without_the_password(String uri, String reason) {
        assertThatThrownBy(() -> MongoUri.resolve(uri, null, Map.of()))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @CsvSource({
        "tlsCAFile=PEM, '', true",
        "w=1;TLSCAFILE=PEM&appName=a, w=1&appName=a, true",
        "tls=false&tlsCAFile=missing, tls=false, false",
        "w=1, w=1, false"
    })
    void a_ca_file_implies_tls_and_is_kept_from_the_driver(String query, String rest, boolean hasTls)
            throws IOException {
        Path pem = Files.writeString(
                folder.resolve("our ca.pem"), SelfSignedCertificate.make().certificatePem());

        MongoUri uri = withQuery(query.replace("PEM", inQuery(pem)));

        assertThat(uri.text()).isEqualTo("mongodb://db/?" + rest);
        assertThat(uri.tls().isPresent()).isEqualTo(hasTls);
    }

    @ParameterizedTest
    @CsvSource({
        "tls=true, cannot read SSL_CERT_FILE missing: no such file",
        "tlsCAFile=pom.xml, cannot use tlsCAFile pom.xml as a PEM file",
        "tlsCertificateKeyFile=missing, cannot read tlsCertificateKeyFile missing",
        "tlsCertificateKeyFilePassword=100%, write % as %25"
    })
    void an_unusable_tls_setting_is_named(String query, String message) {
        assertThatThrownBy(() -> withQuery(query))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining(message);
    }

    private static String inQuery(Path file) {
        return URLEncoder.encode(file.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static MongoUri withQuery(String query) {
        return MongoUri.resolve("mongodb://db/?" + query, null, Map.of("SSL_CERT_FILE", "missing"))
                .orElseThrow();
    }

    @Test
    void the_tracker_command_reads_the_variable() throws Exception {
        ProcessBuilder tracker = RunningTracker.process(folder).redirectErrorStream(true);
        tracker.environment().put(MongoUri.VARIABLE, "db.example");

        Process process = tracker.start();
        try {
            // The JVM may warn of something first.
            assertThat(process.inputReader()
                            .lines()
                            .filter(line -> line.startsWith("fileswarm: "))
                            .findFirst()
                            .orElse(""))
                    .contains("invalid MongoDB URI in FILESWARM_MONGODB_URI");
            assertThat(process.waitFor()).isEqualTo(StartFailure.WRONG_COMMAND_LINE);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void certificates_are_found_beside_a_key_and_trust_settings() throws IOException {
        SelfSignedCertificate made = SelfSignedCertificate.make();
        HexFormat hex = HexFormat.of();
        byte[] encoded = Base64.getMimeDecoder().decode(made.certificatePem().replaceAll("-----[A-Z ]+-----", ""));
        String withAlias = Base64.getMimeEncoder().encodeToString(hex.parseHex(hex.formatHex(encoded) + "30030c0161"));
        Path pem = Files.writeString(
                folder.resolve("all.pem"),
                made.privateKeyPem() + "-----BEGIN TRUSTED CERTIFICATE-----\n" + withAlias
                        + "\n-----END TRUSTED CERTIFICATE-----\n");

        assertThat(withQuery("tlsCAFile=" + inQuery(pem)).tls()).isPresent();
    }
}
