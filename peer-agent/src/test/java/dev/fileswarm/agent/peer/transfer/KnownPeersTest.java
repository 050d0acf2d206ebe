package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownPeersTest {
    @TempDir
    Path folder;

    private final PeerKey first = PeerIdentity.generate().key();
    private final PeerKey second = PeerIdentity.generate().key();
    private final PeerName alice = new PeerName("Alice");
    private Path file;
    private KnownPeers known;

    @BeforeEach
    void start() {
        file = folder.resolve("below").resolve("known-peers");
        known = new KnownPeers(file);
    }

    @Test
    void theFirstKeyStaysTheKey() throws IOException {
        assertThat(known.keyOf("t", alice)).isEmpty();
        assertThat(known.pin("t", alice, first)).isEqualTo(first);
        assertThat(known.pin("t", alice, second)).isEqualTo(first);
        assertThat(new KnownPeers(file).keyOf("t", new PeerName("ALICE"))).contains(first);
    }

    @Test
    void aNameAtAnotherTrackerIsAnotherName() throws IOException {
        known.pin("t", alice, first);
        assertThat(known.pin("u", alice, second)).isEqualTo(second);
    }

    @Test
    void theFileIsTextThatPeopleMayWrite() throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "# friends\n\n  t   bob  " + second + "\n# no line feed at the end");
        assertThat(known.keyOf("t", new PeerName("bob"))).contains(second);
        known.pin("t", alice, first);
        assertThat(Files.readAllLines(file))
                .containsExactly(
                        "# friends", "", "  t   bob  " + second, "# no line feed at the end", "t Alice " + first);
    }

    @Test
    void acceptingAKeyChangesNothingElse() throws IOException {
        String text = "# café\r\nu alice " + first + "\r\n\n  t alice  %s \nt bob " + first;
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.formatted(first));

        known.accept("t", alice, second);

        assertThat(Files.readString(file)).isEqualTo(text.formatted(second));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "windows-1252,false"})
    void pinsHoldInTheEncodingThatAnEditorHasSaved(Charset charset, boolean hasMark) throws IOException {
        String text = (hasMark ? "\ufeff" : "") + "t alice " + first + "\r\n# café\r\nt bob %s\r\n";
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.formatted(first), charset);

        assertThat(known.pin("t", alice, second)).isEqualTo(first);
        known.accept("t", new PeerName("bob"), second);
        known.pin("u", alice, second);

        assertThat(Files.readString(file, charset)).isEqualTo(text.formatted(second) + "u Alice " + second + "\n");
    }

    @Test
    void aFileOverItsLimitsIsRefused() throws IOException {
        Files.createDirectories(file.getParent());
        for (String text : List.of("#\n".repeat(50_001), "#".repeat(5 << 20))) {
            Files.writeString(file, text);
            assertThatThrownBy(() -> known.pin("t", alice, second))
                    .hasMessageContainingAll(file.toString(), "4 MiB or 50,000 lines");
        }
    }

    @Test
    void anEncodingThatWouldHideAPinIsRefused() throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "t alice " + first + "\r\n", StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> known.pin("t", alice, second))
                .hasMessageContainingAll(file.toString(), "line 1", "save the file as UTF-8");
    }

    @Test
    void aSpoiltLineIsNamedAndNotPassedOver() throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "# friends\nt alice notakey\n");
        assertThatThrownBy(() -> known.pin("t", alice, first))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("line 2")
                .hasMessageContaining("correct the line, or delete it");
    }
}
