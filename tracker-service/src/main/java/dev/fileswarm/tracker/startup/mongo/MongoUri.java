package dev.fileswarm.tracker.startup.mongo;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The connection string of an external MongoDB. It may contain a password, so no message repeats it.
 *
 * @param source the option or environment variable that supplied it
 * @param tls replaces Java's default context
 */
public record MongoUri(String text, String source, Optional<SSLContext> tls) {
    public static final String OPTION = "--mongodb";
    public static final String FILE_OPTION = "--mongodb-file";
    public static final String VARIABLE = "FILESWARM_MONGODB_URI";
    public static final String DEFAULT_DATABASE = "fileswarm";

    /** Returns the URI from either option, or else from the environment; empty selects the embedded store. */
    public static Optional<MongoUri> resolve(
            @Nullable String option, @Nullable Path file, Map<String, String> environment) {
        if (option != null && file != null)
            throw StartFailure.wrong(OPTION + " and " + FILE_OPTION + " cannot be used together");
        if (option != null) return Optional.of(parse(option, OPTION, environment));
        if (file != null) return Optional.of(parse(read(file), FILE_OPTION, environment));
        String variable = environment.getOrDefault(VARIABLE, "").strip();
        return variable.isEmpty() ? Optional.empty() : Optional.of(parse(variable, VARIABLE, environment));
    }

    /** Returns the database that the URI names, or the default. Adding that to the URI would change its authSource. */
    public String database() {
        return Objects.requireNonNullElse(new ConnectionString(text).getDatabase(), DEFAULT_DATABASE);
    }

    /** Every client needs this besides the text. */
    public void applyTlsTo(MongoClientSettings.Builder settings) {
        tls.ifPresent(
                context -> settings.applyToSslSettings(ssl -> ssl.enabled(true).context(context)));
    }

    /** Whether other accounts on this machine can read a password in the process list. */
    public boolean exposesPassword() {
        MongoCredential credential = new ConnectionString(text).getCredential();
        return source.equals(OPTION) && credential != null && credential.getPassword() != null;
    }

    @Override
    public String toString() {
        return "the MongoDB URI in " + source;
    }

    private static String read(Path file) {
        try {
            return SavedText.decode(SavedText.read(Files.newInputStream(file), SavedText.MAX_BYTES))
                    .strip();
        } catch (IllegalArgumentException e) {
            throw StartFailure.wrong("cannot read " + FILE_OPTION + " " + file + ": " + e.getMessage());
        } catch (IOException e) {
            throw StartFailure.wrong("cannot read " + FILE_OPTION + " " + file + ": " + StartFailures.reason(e));
        }
    }

    /** The driver quotes the part that it rejects, so the reason comes from a copy with placeholder credentials. */
    private static MongoUri parse(String given, String source, Map<String, String> environment) {
        MongoTls tls = new MongoTls(given);
        String text = tls.driverUri();
        if (syntaxError(text).isEmpty()) return new MongoUri(text, source, tls.context(environment));
        String reason = syntaxError(text.replaceFirst("(?s)://.*@", "://USER:PASSWORD@"))
                .orElse("percent-encode the characters : / ? # [ ] @ % in the user name and password");
        throw StartFailure.wrong("invalid MongoDB URI in " + source + ": " + reason
                + " (example: mongodb://USER:PASSWORD@HOST:27017/fileswarm)");
    }

    private static Optional<String> syntaxError(String text) {
        try {
            new ConnectionString(text);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(StartFailures.firstLine(e));
        }
    }
}
