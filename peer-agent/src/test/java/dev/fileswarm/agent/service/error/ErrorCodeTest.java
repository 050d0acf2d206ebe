package dev.fileswarm.agent.service.error;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ErrorCodeTest {
    @Test
    void a_description_has_the_words_of_the_manual_without_its_links() {
        assertThat(ErrorCode.describe("readers-not-found")).isEqualTo("the artifact has no list of readers");
        assertThat(ErrorCode.values())
                .allSatisfy(code -> assertThat(ErrorCode.describe(code.text())).doesNotContain("](", ".md"));
    }
}
