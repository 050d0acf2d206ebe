package dev.fileswarm.protocol.name;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReferenceTest {
    @Test
    void parsesOwnerNameAndSelector() {
        ArtifactName model = new ArtifactName("model");
        PeerName anna = new PeerName("anna");

        assertThat(Reference.parse("model")).isEqualTo(new Reference(null, model, Reference.Tag.LATEST));
        assertThat(Reference.parse("Anna/model:latest")).isEqualTo(new Reference(anna, model, Reference.Tag.LATEST));
        assertThat(Reference.parse("anna/model:v12")).isEqualTo(new Reference(anna, model, new Reference.Version(12)));
        assertThat(Reference.parse("model:v1.2")).isEqualTo(new Reference(null, model, new Reference.Tag("v1.2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"model", "Anna/My Photos (2026)", "anna/model:v7", "v7:stable"})
    void printsWhatItParsed(String text) {
        assertThat(Reference.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | invalid artifact name ""
            anna/                      | invalid artifact name ""
            anna/.git                  | does not start with a dot
            /model                     | invalid owner ""
            ./model                    | invalid owner "."
            a/b/c                      | at most one "/"
            model:                     | invalid tag ""
            model:a:b                  | invalid tag "a:b"
            model:v0                   | invalid version "v0"
            model:v07                  | invalid version "v07"
            model:v9999999999999999999 | at most 15 digits
            """)
    void namesThePartThatIsInvalid(String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reference.parse(text))
                .withMessageContaining(message);
    }

    @Test
    void keepsControlCharactersOutOfErrorMessages() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reference.parse("a\033[2J"))
                .withMessageContaining("\"a\uFFFD[2J\"");
    }

    @Test
    void treatsDecomposedAndComposedNamesAsEqual() {
        assertThat(new ArtifactName("cafe\u0301").value()).isEqualTo("caf\u00e9");
    }
}
