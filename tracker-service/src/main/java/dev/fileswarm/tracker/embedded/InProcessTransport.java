package dev.fileswarm.tracker.embedded;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoDriverInformation;
import com.mongodb.client.MongoClient;
import com.mongodb.client.internal.Clusters;
import com.mongodb.client.internal.MongoClientImpl;
import com.mongodb.connection.SocketSettings;
import com.mongodb.connection.SslSettings;
import com.mongodb.internal.connection.Cluster;
import com.mongodb.internal.connection.StreamFactory;
import com.mongodb.internal.connection.StreamFactoryFactory;
import com.mongodb.internal.thread.AsyncClientExecutor;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.SocketAddress;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/**
 * Connects MongoDB's driver to a store in the same process, over Netty's local channels.
 *
 * <p>The driver has no public API for a transport, so this class and {@link InProcessStream} use its internal one. Its Unix sockets
 * would need a native library that blocks the carriers of virtual threads.
 */
@NullMarked
final class InProcessTransport implements StreamFactoryFactory {
    /**
     * Separate from the store's event loops, where a long scan would hold up other connections' answers. It outlives every client,
     * because the store's end of a closed connection still calls back into it.
     */
    private static final EventLoopGroup LOOP = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("store-client", true), LocalIoHandler.newFactory());

    private final Bootstrap bootstrap;

    private InProcessTransport(SocketAddress store) {
        bootstrap = new Bootstrap().group(LOOP).channel(LocalChannel.class).remoteAddress(store);
    }

    static MongoClient newClient(SocketAddress store, MongoClientSettings settings, MongoDriverInformation driver) {
        InProcessTransport transport = new InProcessTransport(store);
        Cluster cluster = Clusters.createCluster(settings, driver, transport, AsyncClientExecutor.NO_OP);
        return new MongoClientImpl(cluster, driver, settings, transport, AsyncClientExecutor.NO_OP);
    }

    @Override
    public StreamFactory create(SocketSettings socket, SslSettings tls) {
        return label -> new InProcessStream(bootstrap.clone(), label);
    }

    @Override
    public Executor getExecutor() {
        return LOOP;
    }

    @Override
    public void close() {
        // The client closes its own streams.
    }
}
