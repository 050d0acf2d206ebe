package dev.fileswarm.agent.bucket.s3;

import static dev.fileswarm.agent.bucket.s3.MockS3.FILE;
import static dev.fileswarm.agent.bucket.s3.MockS3.PREFIX;
import static dev.fileswarm.agent.bucket.s3.MockS3.error;
import static dev.fileswarm.agent.bucket.s3.MockS3.header;
import static dev.fileswarm.agent.bucket.s3.MockS3.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure gives the server's reason, and advice only for a known cause. */
@Tag("slow")
@Tag("buckets")
class StoreErrorsTest {
    @TempDir
    Path home;

    @AutoClose
    private MockS3 s3;

    @BeforeEach
    void start() throws IOException {
        s3 = new MockS3(home);
        s3.environment.put("AWS_MAX_ATTEMPTS", "1");
    }

    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, User: anna is not authorized to perform: kms:Decrypt on resource: key/1, allow them kms:Decrypt",
        "403, AccessDenied, not authorized to perform: s3:GetObject with an explicit deny in a policy, administrator",
        "403, AccessDenied, Access Denied., the request needs s3:GetObject",
        "403, QuotaExceeded, The account is over its quota, administrator",
        "400, KMS.DisabledException, key/1 is disabled, administrator",
        "507, XMinioStorageFull, The drives are full, administrator",
        "400, XAmzContentSHA256Mismatch, The hash differs, administrator",
        "400, AuthorizationHeaderMalformed, The credential is malformed, administrator",
        "503, ServiceUnavailable, Down for maintenance, try again later"
    })
    void the_stores_reason_is_passed_on(int status, String code, String message, String advice) {
        s3.imitate(_ -> error(status, code, message));
        AgentException failure = s3.failure();
        assertThat(failure).hasMessageContaining(code + ": " + message);
        assertThat(failure.advice().text()).contains(advice).doesNotContain("allow them s3:");
    }

    @Test
    void the_details_of_google_cloud_storage_are_passed_on() {
        s3.imitate(_ -> status(403)
                .body("<Error><Code>AccessDenied</Code><Message>Access denied.</Message>"
                        + "<Details>anna lacks storage.objects.get</Details></Error>")
                .build());
        assertThat(s3.failure()).hasMessageContaining("anna lacks storage.objects.get");
        assertThat(s3.failure().advice().text()).doesNotContain("s3:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Blocked by policy", "<!DOCTYPE html><style>p {}</style><p>Blocked<br>by policy"})
    void a_proxys_page_is_no_missing_permission(String page) throws Exception {
        s3.environment.put("http_proxy", "anna:password@" + s3.address());
        s3.imitate(_ -> status(403).body(page).build());
        AgentException failure = s3.failure();
        assertThat(failure).hasMessageContainingAll("HTTP 403: Blocked by policy", "through the proxy " + s3.address());
        assertThat(failure.advice().text()).contains("proxy").doesNotContain("s3:GetObject");
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            assertThatThrownBy(() -> store.list(PREFIX)).hasMessageContaining("HTTP 403: Blocked by policy");
            assertThatThrownBy(() -> store.write(FILE, "")).hasMessageContaining("HTTP 403: Blocked by policy");
        }
    }

    @Test
    void a_proxy_that_refuses_a_tunnel_is_named() {
        s3.environment.put("AWS_ENDPOINT_URL", "https://" + s3.address());
        s3.environment.put("https_proxy", s3.address());
        s3.imitate(_ -> status(403).build());
        assertThat(s3.failure()).hasMessageContainingAll("through the proxy " + s3.address(), "403");
    }

    @Test
    void a_reason_is_one_short_line_without_credentials() {
        s3.environment.put("AWS_SESSION_TOKEN", "the/token");
        s3.imitate(request -> status(400)
                .body("Bad\u001b[2J\n" + MockS3.SECRET + " the/token the%2Ftoken " + header(request, "Authorization")
                        + " word".repeat(1_000))
                .build());
        assertThat(s3.failure().getMessage())
                .contains("Bad")
                .doesNotContain(MockS3.KEY_ID, MockS3.SECRET, "the/token", "the%2Ftoken", "\u001b", "\n")
                .doesNotContainPattern("[0-9a-f]{64}")
                .hasSizeLessThan(600);
    }
}
