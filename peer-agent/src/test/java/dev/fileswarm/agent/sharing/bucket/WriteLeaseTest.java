package dev.fileswarm.agent.sharing.bucket;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.peer.transfer.Await;
import dev.fileswarm.agent.sharing.s3.ObjectStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WriteLeaseTest {
    private final AtomicInteger writes = new AtomicInteger();

    @Test
    void renewalsContinueAfterAnUnexpectedError() throws Exception {
        try (WriteLease lease = WriteLease.start(
                storeThatFailsOnce(),
                BucketPath.parse("s3://bucket/models"),
                new WriteLease.Holder("anna", "key"),
                new HandSetClock(),
                Duration.ofMillis(10))) {
            WriteLease.Term term = lease.acquire();

            Await.until(() -> writes.get() > 3);

            term.require();
        }
    }

    private ObjectStore storeThatFailsOnce() {
        return (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (_, method, arguments) -> {
                    if (!method.getName().equals("replace")
                            || !arguments[0].toString().endsWith("_lease.json")) return Optional.empty();
                    if (writes.incrementAndGet() == 3) throw new IllegalStateException("unexpected");
                    return Optional.of("etag");
                });
    }
}
