package dev.fileswarm.tracker.startup.mongo;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoSocketOpenException;
import com.mongodb.MongoSocketReadTimeoutException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.connection.ServerDescription;
import com.mongodb.connection.ServerType;
import com.mongodb.event.ServerDescriptionChangedEvent;
import com.mongodb.event.ServerListener;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import dev.fileswarm.tracker.store.StoreTimeouts;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.springframework.core.NestedExceptionUtils;

/**
 * Tries an external MongoDB before the tracker starts, and explains a failure.
 *
 * <p>The driver reports a wrong host, TLS setting or replica set as the same server selection timeout. Only the
 * heartbeats to the individual servers tell them apart.
 */
final class MongoPreflight implements ServerListener {
    private static final int UNAUTHORIZED = 13;

    private final MongoUri uri;
    private final MongoClientSettings settings;

    /** The result of the latest heartbeat by server address, worded to follow that address. */
    private final Map<String, String> findings = new ConcurrentSkipListMap<>();

    private MongoPreflight(MongoUri uri) {
        MongoClientSettings.Builder builder = MongoClientSettings.builder();
        StoreTimeouts.applyTo(builder);
        uri.applyTlsTo(builder);
        this.uri = uri;
        this.settings =
                builder.applyConnectionString(new ConnectionString(uri.text())).build();
    }

    /** Throws a {@link StartFailure} unless a primary lets this user read the database. */
    static void check(MongoUri uri) {
        new MongoPreflight(uri).run();
    }

    private void run() {
        MongoClientSettings monitored = MongoClientSettings.builder(settings)
                .applyToServerSettings(server -> server.addServerListener(this))
                .build();
        try (MongoClient client = MongoClients.create(monitored)) {
            try {
                client.getDatabase(uri.database()).listCollectionNames().first();
            } catch (MongoException e) {
                // Closing the client fails its heartbeats, which would replace the findings.
                throw StartFailure.failed(explain(e) + "; check " + uri);
            }
        }
    }

    @Override
    public void serverDescriptionChanged(ServerDescriptionChangedEvent event) {
        ServerDescription server = event.getNewDescription();
        Throwable failure = server.getException();
        if (failure != null) findings.put(server.getAddress().toString(), describeFailure(failure));
        else if (server.isOk()) findings.put(server.getAddress().toString(), describeRole(server));
    }

    private String explain(MongoException failure) {
        var credential = settings.getCredential();
        if (credential != null && failure instanceof MongoSecurityException)
            return "MongoDB rejected the login of user \"%s\" (authSource=%s)"
                    .formatted(credential.getUserName(), credential.getSource());
        if (failure.getCode() == UNAUTHORIZED)
            return credential == null
                    ? "MongoDB requires a user name and password (for \"fileswarm store\", use " + MongoUri.FILE_OPTION
                            + " with the file " + TrackerFile.STORE_URI.relativePath() + " in its folder)"
                    : "MongoDB user \"%s\" needs the readWrite role on database \"%s\""
                            .formatted(credential.getUserName(), uri.database());
        if (!(failure instanceof MongoTimeoutException))
            return "cannot use MongoDB: " + StartFailures.firstLine(failure);
        if (findings.isEmpty()) return "cannot connect to MongoDB: no server responded in time";
        return findings.entrySet().stream()
                .map(finding -> finding.getKey() + " " + finding.getValue())
                .collect(Collectors.joining(", ", "cannot connect to MongoDB: ", ""));
    }

    /** Describes a server that responds, but that the driver may not select. */
    private String describeRole(ServerDescription server) {
        String wanted = settings.getClusterSettings().getRequiredReplicaSetName();
        if (server.getType() == ServerType.REPLICA_SET_GHOST) return "is waiting for its replica set to be initiated";
        String actual = server.getSetName();
        if (actual == null)
            return wanted == null
                    ? "is a standalone server"
                    : "is a standalone server (remove replicaSet=" + wanted + ")";

        if (wanted != null && !wanted.equals(actual))
            return "belongs to replica set \"%s\", not \"%s\"".formatted(actual, wanted);
        return "is a member of replica set \"" + actual + "\" that has no reachable primary";
    }

    private String describeFailure(Throwable failure) {
        if (hasCause(failure, UnknownHostException.class)) return "has an unknown host name";
        String reason = StartFailures.firstLine(NestedExceptionUtils.getMostSpecificCause(failure));
        if (hasCause(failure, CertificateException.class))
            return "has a TLS certificate that Java does not accept (" + reason
                    + "; tlsCAFile=FILE names a private authority)";
        if (failure instanceof MongoSocketOpenException || failure instanceof MongoSocketReadTimeoutException)
            return "is unreachable (" + reason + ")";
        return settings.getSslSettings().isEnabled()
                ? "failed the TLS handshake (remove tls=true if the server does not use TLS,"
                        + " or check tlsCertificateKeyFile if it requires a client certificate)"
                : "closed the connection (add tls=true if the server requires TLS)";
    }

    private static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (type.isInstance(cause)) return true;
        return false;
    }
}
