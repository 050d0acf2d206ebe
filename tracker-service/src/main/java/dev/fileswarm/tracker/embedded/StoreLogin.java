package dev.fileswarm.tracker.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.bwaldvogel.mongo.bson.BinData;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.exception.MongoServerError;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.shared.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps other accounts out of a store that listens on a port. The password is in the store's connection string, in a private file of its
 * folder, and outlasts restarts.
 *
 * <p>Clients log in with SCRAM-SHA-256 (RFC 7677), like at MongoDB. The password never travels, so a program that takes the port while
 * the store is down neither learns it nor passes for the store.
 */
@NullMarked
final class StoreLogin {
    private static final int UNAUTHORIZED = 13;
    private static final int AUTHENTICATION_FAILED = 18;

    /** The least that drivers accept. The password is random, so more would add nothing. */
    private static final int ITERATIONS = 4_096;

    private static final Pattern PASSWORD = Pattern.compile(":([0-9a-f]{64})@");
    private static final Pattern CLIENT_FIRST = Pattern.compile("n,,(n=[^,]*,r=([^,]+))");
    private static final Pattern CLIENT_FINAL = Pattern.compile("(c=biws,r=[^,]+),p=([A-Za-z0-9+/]{43}=)");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path file;
    private final String password;
    private final byte[] salt = random();
    private final byte[] clientKey;
    private final byte[] serverKey;

    StoreLogin(Path folder) throws IOException {
        file = TrackerFile.STORE_URI.in(folder);
        Matcher kept = PASSWORD.matcher(Files.exists(file) ? Files.readString(file) : "");
        password = kept.find() ? kept.group(1) : HexFormat.of().formatHex(random());
        byte[] salted = crypto(() -> SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, ITERATIONS, 256))
                .getEncoded());
        clientKey = hmac(salted, "Client Key");
        serverKey = hmac(salted, "Server Key");
    }

    String connectionString(int port) {
        return "mongodb://fileswarm:" + password + "@127.0.0.1:" + port;
    }

    /** Writes the file that trackers take as {@code --mongodb-file}. */
    void publish(int port) throws IOException {
        DurableFiles.writePrivate(file, connectionString(port) + "\n");
    }

    /** One connection's login. Used by its event loop alone. */
    final class Session {
        /** The first two messages of an exchange that is under way. Both sides sign them. */
        private @Nullable String opening;

        private boolean isLoggedIn;

        /** Answers a step of the login, and refuses other commands until it has succeeded. Empty if the store may run the command. */
        Optional<Document> intercept(String command, Document query) {
            if (command.equals("saslStart")) return Optional.of(challenge(match(CLIENT_FIRST, query)));
            if (command.equals("saslContinue")) return Optional.of(verify(match(CLIENT_FINAL, query)));
            if (isLoggedIn || command.equalsIgnoreCase("isMaster")) return Optional.empty();
            throw new MongoServerError(
                    UNAUTHORIZED,
                    "Unauthorized",
                    "this store needs its password: start the tracker with --mongodb-file and the file "
                            + file.getFileName() + " in the store's folder");
        }

        /** Names the mechanism in the answer to a driver's handshake. */
        Document complete(Document query, Document answer) {
            if (query.containsKey("saslSupportedMechs")) answer.put("saslSupportedMechs", List.of("SCRAM-SHA-256"));
            return answer;
        }

        private Document challenge(Matcher first) {
            String challenge = "r=" + first.group(2) + base64(random()) + ",s=" + base64(salt) + ",i=" + ITERATIONS;
            opening = first.group(1) + "," + challenge;
            return step(challenge);
        }

        private Document verify(Matcher last) {
            if (opening == null) throw failed();
            String exchange = opening + "," + last.group(1);
            opening = null;
            byte[] proof =
                    hmac(crypto(() -> MessageDigest.getInstance("SHA-256").digest(clientKey)), exchange);
            for (int i = 0; i < proof.length; i++) proof[i] ^= clientKey[i];
            if (!MessageDigest.isEqual(proof, Base64.getDecoder().decode(last.group(2)))) throw failed();
            isLoggedIn = true;
            return step("v=" + base64(hmac(serverKey, exchange)));
        }

        private Document step(String payload) {
            return new Document("conversationId", 1)
                    .append("done", opening == null)
                    .append("payload", new BinData(payload.getBytes(UTF_8)))
                    .append("ok", 1.0);
        }
    }

    private static Matcher match(Pattern message, Document query) {
        Matcher matcher = message.matcher(
                query.get("payload") instanceof BinData bytes ? new String(bytes.getData(), UTF_8) : "");
        if (!matcher.matches()) throw failed();
        return matcher;
    }

    private static MongoServerError failed() {
        return new MongoServerError(AUTHENTICATION_FAILED, "AuthenticationFailed", "Authentication failed.");
    }

    private static byte[] hmac(byte[] key, String text) {
        return crypto(() -> {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(UTF_8));
        });
    }

    private static byte[] random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private interface Computation {
        byte[] run() throws GeneralSecurityException;
    }

    private static byte[] crypto(Computation computation) {
        try {
            return computation.run();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has SHA-256, its HMAC and PBKDF2", e);
        }
    }
}
