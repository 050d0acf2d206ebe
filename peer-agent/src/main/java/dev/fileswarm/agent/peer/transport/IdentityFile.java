package dev.fileswarm.agent.peer.transport;

import dev.fileswarm.agent.base.disk.FolderSync;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A key pair as a file: two PEM blocks, PRIVATE KEY (PKCS #8) and PUBLIC KEY, mode 0600. */
final class IdentityFile {
    private static final String PRIVATE = "PRIVATE KEY";
    private static final String PUBLIC = "PUBLIC KEY";
    private static final int MAX_BYTES = 16 * 1024;

    private IdentityFile() {}

    static PeerIdentity loadOrCreate(Path file, Supplier<PeerIdentity> source) throws IOException {
        try {
            return load(file);
        } catch (NoSuchFileException e) {
            create(file, source.get());
            return load(file);
        }
    }

    private static PeerIdentity load(Path file) throws IOException {
        UnusableFileException.refuseFolder(file);
        requirePrivate(file);
        if (Files.size(file) > MAX_BYTES) throw damaged(file, "the file is too large", null);
        try {
            return parse(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            throw damaged(file, e.getMessage(), e);
        }
    }

    static PeerIdentity parse(String pem) {
        try {
            KeyFactory factory = KeyFactory.getInstance("Ed25519");
            PrivateKey privateKey = factory.generatePrivate(new PKCS8EncodedKeySpec(block(pem, PRIVATE)));
            PublicKey publicKey = factory.generatePublic(new X509EncodedKeySpec(block(pem, PUBLIC)));
            PeerIdentity identity = new PeerIdentity(privateKey, publicKey);
            byte[] message = "do the two belong together".getBytes(StandardCharsets.UTF_8);
            if (!identity.key().verifies(message, identity.sign(message))) {
                throw new IllegalArgumentException("the public and private keys do not match");
            }
            return identity;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("not an Ed25519 key", e); // the JDK names classes of its own
        }
    }

    /** Writes a new key pair under another name first, so that a crash leaves no half a file and two starters one key. */
    private static void create(Path file, PeerIdentity identity) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        Files.createDirectories(folder);
        FileModes.requireSupported(folder);
        Path fresh = folder.resolve(file.getFileName() + "." + UUID.randomUUID());

        String pem = pem(PRIVATE, identity.privateKey().getEncoded())
                + pem(PUBLIC, identity.publicKey().getEncoded());
        try {
            try (FileChannel channel = FileChannel.open(
                    fresh,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    FileAccess.current().privateFile(folder))) {
                FileAccess.current().keepPrivate(fresh);
                ByteBuffer bytes = ByteBuffer.wrap(pem.getBytes(StandardCharsets.US_ASCII));
                while (bytes.hasRemaining()) channel.write(bytes);
                channel.force(true);
            }

            publish(fresh, file);
            FolderSync.sync(folder);
        } catch (FileAlreadyExistsException e) {
            // another process was faster: its key is the one
        } catch (IOException e) {
            throw UnusableFileException.naming(file, e);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /** Gives the new key its name, unless there is a key already. Without hard links, a lock makes check and rename one step. */
    private static synchronized void publish(Path fresh, Path file) throws IOException {
        try {
            Files.createLink(file, fresh);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (FileSystemException | UnsupportedOperationException noHardLinks) {
            Path lock = file.resolveSibling(file.getFileName() + ".lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock _ = channel.lock()) {
                Files.move(fresh, file);
            }
        }
    }

    private static void requirePrivate(Path file) throws IOException {
        FileModes.undoFsGroup(file);
        if (!FileModes.isOpenToOthers(file)) return;
        FileModes.requireSupported(file.toAbsolutePath().getParent());
        String permissions = Ability.FILE_MODES.isAvailable()
                ? " (" + FileAccess.format(FileAccess.current().modeOf(file)) + ")"
                : "";
        throw new UnusableFileException(
                "the key in " + file + " is accessible to other users" + permissions,
                "if nobody has copied it: " + FileAccess.current().commandToMakePrivate(file),
                null);
    }

    private static IOException damaged(Path file, String why, Exception cause) {
        return new UnusableFileException(
                "cannot use the key in " + file + ": " + why,
                "restore it from a backup, or remove it and register a new name",
                cause);
    }

    private static String pem(String label, byte[] der) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n";
    }

    private static byte[] block(String pem, String label) {
        Matcher matcher = Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END " + label + "-----")
                .matcher(pem);
        if (!matcher.find()) throw new IllegalArgumentException("missing " + label);
        try {
            return Base64.getMimeDecoder().decode(matcher.group(1));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(label + " is not valid base64", e);
        }
    }
}
