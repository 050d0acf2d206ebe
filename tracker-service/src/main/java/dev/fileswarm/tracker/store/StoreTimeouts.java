package dev.fileswarm.tracker.store;

import com.mongodb.MongoClientSettings;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The tracker's default timeouts for the store. */
@NullMarked
public final class StoreTimeouts {
    private static final int SELECTION_SECONDS = 4;
    private static final int CONNECT_SECONDS = 4;
    private static final int READ_SECONDS = 15;

    private StoreTimeouts() {}

    /** Sets the defaults. Apply the connection string afterwards, so that its options override them. */
    public static void applyTo(MongoClientSettings.Builder settings) {
        settings.applyToClusterSettings(cluster -> cluster.serverSelectionTimeout(SELECTION_SECONDS, TimeUnit.SECONDS))
                .applyToSocketSettings(socket -> socket.connectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                        .readTimeout(READ_SECONDS, TimeUnit.SECONDS));
    }
}
