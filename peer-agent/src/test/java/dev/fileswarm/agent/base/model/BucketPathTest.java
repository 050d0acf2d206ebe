package dev.fileswarm.agent.base.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BucketPathTest {
    @ParameterizedTest
    @CsvSource({"s3://models, ''", "s3://models/, ''", "s3://models/a b/c, a b/c/", "s3://models/a//, a/"})
    void a_prefix_ends_at_a_slash(String address, String keyPrefix) {
        assertThat(BucketPath.parse(address).keyPrefix()).isEqualTo(keyPrefix);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3:/models",
                "S3://models",
                "s3://",
                "s3://id:secret@models",
                "s3://models/../other",
                "s3://models//a",
                "s3://models/a\nb"
            })
    void an_invalid_address_is_not_taken_for_a_folder(String address) {
        assertThat(BucketPath.isMeant(address)).isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BucketPath.parse(address))
                .withMessageNotContaining("secret");
    }
}
