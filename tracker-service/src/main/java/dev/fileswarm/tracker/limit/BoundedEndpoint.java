package dev.fileswarm.tracker.limit;

import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hangs up on whoever has as many connections as one caller may have, or does not come to the end of a request's head. */
final class BoundedEndpoint extends NioEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(BoundedEndpoint.class);
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<SocketChannel, String> callers = new ConcurrentHashMap<>();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private final UnfinishedHeads heads = new UnfinishedHeads();
    private Function<InetAddress, String> callerAt = address -> null;
    private long most;

    /** Of the thread that accepts connections, as all that adds to the counts. */
    private long toldNanos = System.nanoTime() - QUIET_NANOS;

    void bound(Duration headTime, long connectionsOfEach, Function<InetAddress, String> callerAt) {
        heads.bound(headTime);
        this.most = connectionsOfEach;
        this.callerAt = callerAt;
    }

    @Override
    protected boolean setSocketOptions(SocketChannel socket) {
        if (enter(socket)) return super.setSocketOptions(socket);
        destroySocket(socket);
        return false;
    }

    private boolean enter(SocketChannel socket) {
        String caller = callerAt.apply(socket.socket().getInetAddress());
        if (caller == null) return true;
        if (counts.getOrDefault(caller, 0) >= most) {
            tell(socket);
            return false;
        }
        counts.merge(caller, 1, Integer::sum);
        callers.put(socket, caller);
        return true;
    }

    private void tell(SocketChannel socket) {
        if (System.nanoTime() - toldNanos < QUIET_NANOS) return;
        toldNanos = System.nanoTime();
        LOG.warn(
                "Refusing connections from {}, which already has {} (connections-per-address)",
                socket.socket().getInetAddress().getHostAddress(),
                most);
    }

    private void leave(SocketChannel socket) {
        String caller = callers.remove(socket);
        if (caller != null) counts.computeIfPresent(caller, (key, open) -> open == 1 ? null : open - 1);
    }

    /** What never became a connection. */
    @Override
    protected void destroySocket(SocketChannel socket) {
        leave(socket);
        super.destroySocket(socket);
    }

    /** Something has come, which is not always the handler's to see: it may be a part of a TLS handshake. */
    @Override
    public boolean processSocket(SocketWrapperBase<NioChannel> connection, SocketEvent event, boolean dispatch) {
        if (!connection.getSocket().isHandshakeComplete()) heads.begin(connection);
        return super.processSocket(connection, heads.isTooOld(connection) ? SocketEvent.ERROR : event, dispatch);
    }

    @Override
    public void setHandler(Handler<NioChannel> handler) {
        super.setHandler(new Watched(handler));
    }

    private final class Watched implements Handler<NioChannel> {
        private final Handler<NioChannel> handler;

        Watched(Handler<NioChannel> handler) {
            this.handler = handler;
        }

        @Override
        public SocketState process(SocketWrapperBase<NioChannel> connection, SocketEvent event) {
            Turn turn = new Turn(connection, heads, getConnectionTimeout());
            SocketState state = ScopedValue.where(Turn.CURRENT, turn).call(() -> handler.process(connection, event));
            if (event == SocketEvent.OPEN_READ && state != SocketState.CLOSED && !turn.hadRequest())
                heads.wait(connection);
            return state;
        }

        @Override
        public void release(SocketWrapperBase<NioChannel> connection) {
            heads.end(connection);
            leave(connection.getSocket().getIOChannel());
            handler.release(connection);
        }

        @Override
        public Object getGlobal() {
            return handler.getGlobal();
        }

        @Override
        public void pause() {
            handler.pause();
        }

        @Override
        public void recycle() {
            handler.recycle();
        }
    }
}
