package dev.fileswarm.agent.bucket.s3;

import static dev.fileswarm.agent.bucket.s3.MockS3.FILE;
import static dev.fileswarm.agent.bucket.s3.MockS3.body;
import static dev.fileswarm.agent.bucket.s3.MockS3.error;
import static dev.fileswarm.agent.bucket.s3.MockS3.header;
import static dev.fileswarm.agent.bucket.s3.MockS3.status;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.http.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import okio.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The variables and profiles of the AWS command line. The mock is also STS and the portal of single sign-on. */
@Tag("slow")
@Tag("buckets")
class AwsConfigurationTest {
    @TempDir
    Path home;

    @AutoClose
    private MockS3 s3;

    @BeforeEach
    void start() throws IOException {
        s3 = new MockS3(home);
        s3.environment.remove("AWS_ACCESS_KEY_ID");
        s3.environment.remove("AWS_SECRET_ACCESS_KEY");
        s3.imitate(AwsConfigurationTest::issueCredentials);
    }

    @Test
    void web_identity_uses_the_endpoint_and_the_authorities_without_a_region() throws Exception {
        useWebIdentity();
        String certificate = s3.useHttps();
        assertThat(s3.failure().advice().text()).contains("AWS_CA_BUNDLE");
        s3.environment.put("AWS_CA_BUNDLE", write("ca.pem", certificate));
        assertSignsWith("pod-key");
        assertThat(body(s3.requests.getFirst())).contains("WebIdentityToken=pod-token");
    }

    @Test
    void web_identity_uses_the_proxy_and_its_own_endpoint() throws Exception {
        useWebIdentity();
        s3.environment.put("http_proxy", s3.address());
        String sts = "http://" + s3.address().replace("127.0.0.1", "localhost");
        s3.environment.put("AWS_ENDPOINT_URL_STS", sts);
        assertSignsWith("pod-key");
        assertThat(s3.requests.getFirst().getTarget()).startsWith(sts);
    }

    @Test
    void a_role_is_renewed_with_the_current_token() throws Exception {
        useWebIdentity();
        s3.imitate(request -> body(request).contains("pod-token")
                ? assume(request, Instant.now().plusSeconds(30))
                : issueCredentials(request));
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            store.read(FILE);
            write("token", "rotated");
            store.read(FILE);
            store.read(FILE);
        }
        assertThat(s3.requests)
                .filteredOn(request -> body(request).contains("Token=rotated"))
                .hasSize(1);
    }

    @Test
    void a_refusal_of_sts_has_its_reason_without_the_token() throws Exception {
        useWebIdentity();
        s3.imitate(_ -> s3.requests.size() == 1
                ? status(503).build()
                : status(400)
                        .body("<ErrorResponse><Error><Code>InvalidIdentityToken</Code>"
                                + "<Message>Wrong audience in pod-token</Message></Error></ErrorResponse>")
                        .build());
        assertThat(s3.failure()).hasMessageContaining("Wrong audience").hasMessageNotContaining("pod-token");
    }

    @Test
    void a_chain_of_roles_uses_the_profiles_endpoint_region_and_authorities() throws Exception {
        write("ca.pem", s3.useHttps());
        write(".aws/config", """
        [default]
        region = eu-north-1
        endpoint_url = %s
        ca_bundle = ~/ca.pem
        role_arn = archive
        external_id = customer
        duration_seconds = 900
        source_profile = pod
        [profile pod]
        role_arn = pod
        web_identity_token_file = %s
        """.formatted(s3.environment.remove("AWS_ENDPOINT_URL"), write("token", "pod-token")));
        assertSignsWith("archive-key");
        assertThat(body(s3.requests.get(1))).contains("ExternalId=customer", "DurationSeconds=900");
        assertThat(header(s3.requests.get(1), "Authorization")).contains("pod-key/", "/eu-north-1/sts/");
    }

    @Test
    void a_role_may_be_assumed_with_the_keys_of_its_own_profile() throws Exception {
        write(".aws/config", "[default]\nrole_arn = archive\nsource_profile = default\n" + keys("own"));
        assertSignsWith("archive-key");
    }

    @ParameterizedTest
    @CsvSource({
        "role_arn = a;source_profile = default, loop",
        "role_arn = a;source_profile = typo, no AWS profile \"typo\"",
        "role_arn = a, source_profile",
        "role_arn = a;web_identity_token_file = ~/absent, absent",
        "sso_session = typo;sso_account_id = 1, sso-session \"typo\"",
        "aws_access_key_id = a, aws_secret_access_key",
        "credential_process = echo the-secret, credential_process",
        "aws_access_key_id = a;max_attempts = many, max_attempts"
    })
    void a_mistake_in_a_profile_is_named(String lines, String reason) throws Exception {
        write(".aws/config", "[default]\n" + lines.replace(';', '\n'));
        assertThat(s3.failure()).hasMessageContaining(reason).hasMessageNotContaining(MockS3.SECRET);
    }

    @Test
    void keys_are_rotated_without_a_restart() throws Exception {
        write(".aws/credentials", "[default]\n" + keys("first"));
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            store.read(FILE);
            write(".aws/credentials", "[default]\n" + keys("second"));
            store.read(FILE);
        }
        assertThat(header(s3.requests.getLast(), "Authorization")).contains("second/");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void single_sign_on_uses_the_cached_login(boolean hasSession) throws Exception {
        signOn(hasSession, "2999-01-01T00:00:00" + (hasSession ? "Z" : "UTC"));
        assertSignsWith("sso-key");
        assertThat(s3.requests.getFirst().getTarget())
                .isEqualTo("/federation/credentials?account_id=1&role_name=reader");
        s3.imitate(_ -> status(403).body("{\"message\":\"No access\"}").build());
        assertThat(s3.failure()).hasMessageContaining("No access");
        s3.imitate(_ -> status(401).build());
        assertThat(s3.failure().advice().text()).contains("aws sso login");
    }

    @Test
    void the_aws_command_renews_an_expired_login() throws Exception {
        signOn(true, "2020-01-01T00:00:00Z");
        assertThat(s3.failure().advice().text()).contains("aws sso login --profile default");
        installAwsCommand();
        assertSignsWith("export-credentials");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "login_session = anna",
                "role_arn = a\nmfa_serial = 1",
                "credential_process = HOME/aws configure export-credentials"
            })
    void a_program_gives_the_credentials(String lines) throws Exception {
        installAwsCommand();
        write(".aws/config", "[default]\n" + lines.replace("HOME", home.toString()));
        assertSignsWith("export-credentials");
    }

    @ParameterizedTest
    @ValueSource(strings = {"login_session = anna", "credential_process = HOME/aws configure export-credentials"})
    void a_program_comes_after_the_keys_in_credentials_and_before_those_in_config(String line) throws Exception {
        installAwsCommand();
        write(".aws/config", "[default]\n" + keys("config") + line.replace("HOME", home.toString()));
        assertSignsWith("export-credentials");
        write(".aws/credentials", "[default]\n" + keys("shared"));
        assertSignsWith("shared");
    }

    @Test
    void keys_do_not_get_the_session_token_of_the_other_file() throws Exception {
        write(".aws/config", "[default]\naws_session_token = stale\n" + keys("config"));
        write(".aws/credentials", "[default]\n" + keys("shared"));
        assertSignsWith("shared");
        assertThat(header(s3.requests.getLast(), "X-Amz-Security-Token")).isEmpty();
    }

    @Test
    void a_source_profile_has_the_same_order() throws Exception {
        installAwsCommand();
        write(".aws/config", """
        [default]
        role_arn = archive
        source_profile = base
        [profile base]
        credential_process = %s/aws configure export-credentials
        %s""".formatted(home, keys("config")));
        assertSignsWith("archive-key");
        assertThat(header(s3.requests.getFirst(), "Authorization")).contains("export-credentials/");
    }

    @Test
    void a_profiles_role_comes_before_the_web_identity_of_the_environment() throws Exception {
        useWebIdentity();
        write(".aws/credentials", "[default]\n" + keys("own"));
        assertSignsWith("pod-key");
        write(".aws/config", "[default]\nrole_arn = archive\nsource_profile = default\n");
        assertSignsWith("archive-key");
    }

    @Test
    void the_addressing_style_puts_the_bucket_into_the_host() throws Exception {
        write("config", "[profile work]\ns3 =\n  addressing_style = virtual\n" + keys("work"));
        s3.environment.put("AWS_CONFIG_FILE", "~/config");
        s3.environment.put("AWS_DEFAULT_PROFILE", "work");
        s3.environment.put("AWS_ENDPOINT_URL", "http://" + s3.address().replace("127.0.0.1", "localhost"));
        s3.environment.put("http_proxy", s3.address());
        assertSignsWith("work");
        assertThat(header(s3.requests.getLast(), "Host")).startsWith("models.localhost:");
    }

    @Test
    void a_public_bucket_is_read_without_keys_only_on_request() throws Exception {
        assertThat(s3.failure().advice().text()).contains("--no-sign-request");
        assertThat(s3.requests).isEmpty();
        s3.environment.put("AWS_NO_SIGN_REQUEST", "true");
        assertThat(s3.read()).isEqualTo("text");
        assertThat(header(s3.requests.getLast(), "Authorization")).isEmpty();
        s3.imitate(_ -> error(403, "AccessDenied", "Access Denied"));
        assertThat(s3.failure()).hasMessageContaining("without credentials");
    }

    @Test
    void another_account_needs_none_of_the_files() throws Exception {
        useWebIdentity();
        s3.environment.putAll(AwsVariables.forOtherAccount(s3.environment));
        Files.delete(home.resolve("token"));
        assertSignsWith("pod-key");
        assertThat(header(s3.requests.getLast(), "X-Amz-Security-Token")).isEqualTo("session");
    }

    private void assertSignsWith(String keyId) throws Exception {
        assertThat(s3.read()).isEqualTo("text");
        assertThat(header(s3.requests.getLast(), "Authorization")).contains("Credential=" + keyId + "/");
    }

    private void useWebIdentity() throws IOException {
        s3.environment.put("AWS_ROLE_ARN", "pod");
        s3.environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", write("token", "pod-token\n"));
    }

    private void signOn(boolean hasSession, String expiry) throws IOException {
        String url = "http://" + s3.address() + "/start";
        write(
                ".aws/config",
                "[default]\nsso_account_id = 1\nsso_role_name = reader\n"
                        + (hasSession ? "sso_session = work\n[sso-session work]\n" : "")
                        + "sso_region = eu-north-1\nsso_start_url = " + url);
        write(
                ".aws/sso/cache/"
                        + ByteString.encodeUtf8(hasSession ? "work" : url)
                                .sha1()
                                .hex() + ".json",
                Json.text(Map.of("accessToken", "login", "expiresAt", expiry, "startUrl", url)));
    }

    private void installAwsCommand() throws IOException {
        write("aws", """
        #!/bin/sh
        printf '{"Version":1,"AccessKeyId":"%s","SecretAccessKey":"secret"}' "$2"
        """);
        Files.setPosixFilePermissions(home.resolve("aws"), PosixFilePermissions.fromString("rwx------"));
    }

    private String write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        return Files.writeString(home.resolve(name), text).toString();
    }

    private static String keys(String id) {
        return "aws_access_key_id = " + id + "\naws_secret_access_key = secret\n";
    }

    private static @Nullable MockResponse issueCredentials(RecordedRequest request) {
        Instant expiry = Instant.now().plus(Duration.ofHours(1));
        if (request.getMethod().equals("POST")) return assume(request, expiry);
        if (!header(request, "x-amz-sso_bearer_token").equals("login")) return null;
        return status(200).body("""
        {"roleCredentials":{"accessKeyId":"sso-key","secretAccessKey":"secret","sessionToken":"session","expiration":%d}}
        """.formatted(expiry.toEpochMilli())).build();
    }

    private static MockResponse assume(RecordedRequest request, Instant expiry) {
        String action = body(request).replaceFirst(".*Action=(\\w+).*", "$1");
        String role = body(request).replaceFirst(".*RoleArn=(\\w+).*", "$1");
        return status(200).body("""
        <%1$sResponse><%1$sResult><Credentials>
        <AccessKeyId>%2$s-key</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
        <SessionToken>session</SessionToken><Expiration>%3$s</Expiration>
        </Credentials></%1$sResult></%1$sResponse>
        """.formatted(action, role, expiry)).build();
    }
}
