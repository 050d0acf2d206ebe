package dev.fileswarm.agent.bucket.archive;

import static dev.fileswarm.agent.bucket.s3.MockS3.PREFIX;
import static dev.fileswarm.agent.bucket.s3.MockS3.error;
import static dev.fileswarm.agent.bucket.s3.MockS3.header;
import static dev.fileswarm.agent.bucket.s3.MockS3.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.bucket.s3.MockS3;
import dev.fileswarm.agent.service.subscription.BucketAccess;
import java.io.IOException;
import java.nio.file.Path;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code doctor} and {@code subscribe} find out about a store. */
@Tag("slow")
@Tag("buckets")
class BucketCheckTest {
    @TempDir
    Path home;

    @AutoClose
    private MockS3 s3;

    @BeforeEach
    void start() throws IOException {
        s3 = new MockS3(home);
    }

    @Test
    void a_store_that_refuses_quoted_etags_passes_and_keeps_only_the_marker() throws Exception {
        s3.imitate(
                request -> header(request, "If-Match").startsWith("\"") ? error(412, "PreconditionFailed", "") : null);
        assertThat(check().writeProblem()).isNull();
        assertThat(s3.objects).containsOnlyKeys("run/file", "run/_format.json");
    }

    @ParameterizedTest
    @CsvSource({
        "If-Match, 412, refuses If-Match",
        "If-Match, 200, ignores conditional writes (If-Match)",
        "If-Match, 501, the reason",
        "If-None-Match, 200, ignores conditional writes (If-None-Match)",
        "If-None-Match, 400, the reason"
    })
    void a_store_without_working_conditions_can_only_serve(String condition, int status, String problem)
            throws Exception {
        MockResponse answer =
                status == 200 ? status(200).addHeader("ETag", "\"1\"").build() : error(status, "Refused", "the reason");
        s3.imitate(request -> header(request, condition).isEmpty() ? null : answer);
        assertThat(check().writeProblem()).contains(problem).doesNotContain("upgrade it");
    }

    @Test
    void a_policy_that_allows_only_conditional_writes_is_found() throws Exception {
        s3.imitate(request -> request.getMethod().equals("PUT")
                        && (header(request, "If-Match") + header(request, "If-None-Match")).isEmpty()
                ? error(403, "AccessDenied", "")
                : null);
        assertThat(check().writeProblem()).contains("s3:PutObject");
    }

    @Test
    void an_archive_that_may_not_delete_can_still_write() throws Exception {
        s3.imitate(request -> request.getMethod().equals("DELETE") ? error(403, "AccessDenied", "") : null);
        BucketAccess access = check();
        assertThat(access.writeProblem()).isNull();
        assertThat(access.toString()).contains("s3:DeleteObject");
    }

    @Test
    void a_new_prefix_that_cannot_be_read_fails() {
        s3.imitate(request -> request.getRequestLine().startsWith("GET /models/run/")
                ? error(403, "AccessDenied", "no kms:Decrypt")
                : null);
        assertThatThrownBy(this::check).hasMessageContaining("kms:Decrypt");
    }

    @Test
    void a_store_that_refuses_ranges_fails() {
        s3.imitate(request -> header(request, "Range").isEmpty() ? null : error(501, "NotImplemented", "no ranges"));
        assertThatThrownBy(this::check).hasMessageContaining("no ranges");
    }

    private BucketAccess check() throws Exception {
        return Buckets.check(s3.environment, PREFIX);
    }
}
