package dev.fileswarm.agent.peer.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerIdentityTest {
    @TempDir
    Path folder;

    @Test
    @Needs(Ability.FILE_MODES)
    void theKeyIsMadeOnceAndKeptForItsOwnerAlone() throws IOException {
        Path file = folder.resolve("home").resolve("identity.pem");
        PeerIdentity made = PeerIdentity.loadOrCreate(file);
        PeerIdentity loaded = PeerIdentity.loadOrCreate(file);
        assertThat(loaded.key()).isEqualTo(made.key());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (var files = Files.list(file.getParent())) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void whatItSignsItsKeyVerifies() {
        PeerIdentity identity = PeerIdentity.generate();
        byte[] message = "fileswarm/1 register".getBytes(StandardCharsets.UTF_8);
        byte[] signature = identity.sign(message);
        assertThat(signature).hasSize(64);
        assertThat(identity.key().verifies(message, signature)).isTrue();
        message[0]++;
        assertThat(identity.key().verifies(message, signature)).isFalse();
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void aKeyThatOthersCanReadIsNotUsed() throws IOException {
        Path file = folder.resolve("identity.pem");
        PeerIdentity.loadOrCreate(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> PeerIdentity.loadOrCreate(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("chmod 600 " + file);
    }

    @ParameterizedTest
    @CsvSource({"0770, 0660", "02770, 0664", "02770, 0640"})
    @Needs(Ability.FILE_MODES)
    void aKeyThatWasNotOpenedByFsGroupIsNotUsed(int folderMode, int keyMode) throws IOException {
        Path file = folder.resolve("identity.pem");
        PeerIdentity.loadOrCreate(file);
        Files.setAttribute(folder, "unix:mode", folderMode);
        Files.setAttribute(file, "unix:mode", keyMode);
        assertThatThrownBy(() -> PeerIdentity.loadOrCreate(file)).hasMessageContaining("chmod 600 " + file);
    }

    @Test
    void aKeyMayBeASecretThatRootMountsForThePodsGroup() throws IOException {
        assumeTrue(Files.getOwner(folder).getName().equals("root"), "skipped: a file of root needs root");
        Path file = folder.resolve("identity.pem");
        PeerIdentity created = PeerIdentity.loadOrCreate(file);
        Files.setAttribute(folder, "unix:mode", 02755);
        Files.setAttribute(file, "unix:mode", 0440);
        assertThat(PeerIdentity.loadOrCreate(file).key()).isEqualTo(created.key());
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void aKeyMayBeALinkToAFileThatOthersCannotRead() throws IOException {
        Path file = another();
        Path link = Files.createSymbolicLink(folder.resolve("identity.pem"), file);
        assertThat(PeerIdentity.loadOrCreate(link).key())
                .isEqualTo(PeerIdentity.loadOrCreate(file).key());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> PeerIdentity.loadOrCreate(link)).hasMessageContaining("(rw-r--r--)");
    }

    @Test
    void aDamagedKeyIsNotReplacedByANewOne() throws IOException {
        Path file = folder.resolve("identity.pem");
        PeerIdentity.loadOrCreate(file);
        String pem = Files.readString(file);
        String other = Files.readString(another());
        String mixed = pem.substring(0, pem.indexOf("-----BEGIN PUBLIC"))
                + other.substring(other.indexOf("-----BEGIN PUBLIC"));
        for (String damaged : List.of("", "hello", pem.substring(0, pem.length() / 2), mixed)) {
            Files.writeString(file, damaged);
            assertThatThrownBy(() -> PeerIdentity.loadOrCreate(file))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot use the key")
                    .hasMessageContaining("restore it from a backup");
            assertThat(Files.readString(file)).isEqualTo(damaged);
        }
    }

    @Test
    void manyWhoStartAtOnceGetTheSameKey() throws Exception {
        Path file = folder.resolve("identity.pem");
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<String> load = () -> PeerIdentity.loadOrCreate(file).key().toString();
            List<Future<String>> keys = executor.invokeAll(
                    IntStream.range(0, 20).mapToObj(_ -> load).toList());
            assertThat(keys.stream().map(Future::resultNow).distinct()).hasSize(1);
        }
    }

    private Path another() throws IOException {
        Path file = folder.resolve("another.pem");
        PeerIdentity.loadOrCreate(file);
        return file;
    }
}
