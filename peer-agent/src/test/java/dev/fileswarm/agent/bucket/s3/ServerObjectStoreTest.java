package dev.fileswarm.agent.bucket.s3;

import dev.fileswarm.agent.service.error.AgentException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The contract on the server of {@code .ci/s3}, through the SDK. */
@Tag("slow")
@Tag("buckets")
class ServerObjectStoreTest extends ObjectStoreContract {
    private static ServerBucket bucket;
    private static ObjectStore client;

    ServerObjectStoreTest() {
        super(client, bucket.name());
    }

    @BeforeAll
    static void connect() throws AgentException {
        bucket = ServerBucket.create();
        client = ObjectStore.open(bucket.environment());
    }

    @AfterAll
    static void disconnect() {
        if (client != null) client.close();
    }
}
