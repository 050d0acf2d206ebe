package dev.fileswarm.agent.bucket.s3;

import static dev.fileswarm.agent.bucket.s3.MockS3.FILE;
import static dev.fileswarm.agent.bucket.s3.MockS3.PREFIX;
import static dev.fileswarm.agent.bucket.s3.MockS3.error;
import static dev.fileswarm.agent.bucket.s3.MockS3.etag;
import static dev.fileswarm.agent.bucket.s3.MockS3.header;
import static dev.fileswarm.agent.bucket.s3.MockS3.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.BucketPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import mockwebserver3.MockResponse;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that differ from AWS, or fail for a while. */
@Tag("slow")
@Tag("buckets")
class StoreQuirksTest {
    @TempDir
    Path home;

    @AutoClose
    private MockS3 s3;

    @BeforeEach
    void start() throws IOException {
        s3 = new MockS3(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT", "GET", "PUT|GET"})
    void conditions_work_where_quoted_etags_are_refused(String methods) throws Exception {
        s3.imitate(request -> {
            String condition = header(request, "If-Match");
            return !condition.isEmpty()
                            && condition.startsWith("\"") == request.getMethod().matches(methods)
                    ? error(412, "PreconditionFailed", "")
                    : null;
        });
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            assertThat(store.replace(FILE, etag("stale"), "lost")).isEmpty();
            assertThat(store.replace(FILE, etag("text"), "second")).contains(etag("second"));
            store.read(FILE, etag("second"), 1, 3, (_, _) -> {});
            assertThat(store.replace(FILE, etag("text"), "lost")).isEmpty();
            s3.requests.clear();
            assertThat(store.replace(FILE, etag("second"), "third")).isPresent();
            assertThat(s3.requests).hasSize(1);
        }
    }

    @Test
    void a_stale_etag_is_not_sent_in_a_form_that_the_store_may_ignore() throws Exception {
        assertThat(replace(etag("stale"))).isEmpty();
        assertThat(s3.requests)
                .filteredOn(request -> request.getMethod().equals("PUT"))
                .hasSize(1);
    }

    @Test
    void an_etag_that_a_proxy_has_weakened_matches() throws Exception {
        assertThat(replace("W/" + etag("text"))).isPresent();
    }

    @Test
    void a_conflict_with_another_request_is_no_failed_condition() throws Exception {
        failOnce(error(409, "ConditionalRequestConflict", ""));
        assertThat(replace(etag("text"))).isPresent();
    }

    @Test
    void an_answer_without_an_etag_is_explained() {
        failOnce(status(200).build());
        assertThatThrownBy(() -> replace(etag("text"))).hasMessageContaining("not valid S3");
    }

    @Test
    void deleting_an_absent_object_succeeds() throws Exception {
        failOnce(error(404, "NoSuchKey", ""));
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            store.delete(FILE, Duration.ofSeconds(30));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_bucket_is_asked_in_its_own_region(boolean isInHeader) throws Exception {
        MockResponse redirect = isInHeader
                ? status(301).addHeader("x-amz-bucket-region", "eu-north-1").build()
                : status(400)
                        .body("<Error><Code>AuthorizationHeaderMalformed</Code><Region>eu-north-1</Region></Error>")
                        .build();
        s3.objects.put("other/file", "");
        s3.imitate(request -> request.getTarget().startsWith("/models")
                        && !header(request, "Authorization").contains("/eu-north-1/")
                ? redirect
                : null);
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            store.write(FILE, "new");
            assertThat(store.read(FILE).text()).isEqualTo("new");
            store.read(BucketPath.parse("s3://other/file"));
            assertThat(store.describe()).contains("models in eu-north-1");
        }
        assertThat(s3.requests).hasSize(4);
        assertThat(header(s3.requests.getLast(), "Authorization")).contains("/us-east-1/");
    }

    @Test
    void a_run_of_failures_is_waited_out() throws Exception {
        s3.imitate(_ -> s3.requests.size() <= 4 ? status(503).build() : null);
        assertThat(s3.read()).isEqualTo("text");
    }

    @ParameterizedTest
    @CsvSource({"429,TooManyRequests", "408,Timeout", "400,RequestTimeout", "409,OperationAborted", "522,Origin"})
    void other_temporary_failures_are_retried(int status, String code) throws Exception {
        s3.imitate(_ -> s3.requests.size() <= (status == 408 ? 2 : 1)
                ? error(status, code, "")
                : null); // OkHttp repeats a 408 once
        assertThat(s3.read()).isEqualTo("text");
    }

    @Test
    void a_document_whose_connection_breaks_is_read_again() throws Exception {
        failOnce(status(200)
                .body("text")
                .onResponseBody(SocketEffect.ShutdownConnection.INSTANCE)
                .build());
        assertThat(s3.read()).isEqualTo("text");
    }

    @Test
    void a_listing_whose_connection_breaks_is_read_again() throws Exception {
        failOnce(status(200)
                .body("<ListBucketResult/>")
                .onResponseBody(SocketEffect.ShutdownConnection.INSTANCE)
                .build());
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            assertThat(store.list(PREFIX)).hasSize(1);
        }
    }

    @Test
    void a_delete_is_not_retried_after_its_timeout() throws Exception {
        failOnce(status(503).addHeader("Retry-After", "20").build());
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            assertThatThrownBy(() -> store.delete(FILE, Duration.ofSeconds(15))).hasMessageContaining("503");
        }
    }

    @Test
    void a_wrong_clock_is_corrected_by_the_stores() throws Exception {
        s3.imitate(request -> header(request, "X-Amz-Date").startsWith("2020")
                ? null
                : error(403, "RequestTimeTooSkewed", "")
                        .newBuilder()
                        .addHeader("Date", "Mon, 01 Jun 2020 00:00:00 GMT")
                        .build());
        assertThat(s3.read()).isEqualTo("text");
    }

    @Test
    void an_upload_does_not_wait_for_100_continue() throws Exception {
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            store.write(FILE, Files.write(home.resolve("large"), new byte[2 << 20]));
        }
        assertThat(s3.requests.getLast().getBodySize()).isEqualTo(2 << 20);
        assertThat(s3.requests).map(request -> header(request, "Expect")).containsOnly("");
    }

    private void failOnce(MockResponse failure) {
        s3.imitate(_ -> s3.requests.size() == 1 ? failure : null);
    }

    private Optional<String> replace(String etag) throws Exception {
        try (ObjectStore store = ObjectStore.open(s3.environment)) {
            return store.replace(FILE, etag, "new");
        }
    }
}
