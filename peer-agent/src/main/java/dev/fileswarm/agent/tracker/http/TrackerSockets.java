package dev.fileswarm.agent.tracker.http;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.net.SocketFactory;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The sockets of a tracker client. When the machine loses an address, its connections stay open but deliver nothing, and a request on one
 * would wait for its whole timeout. They are therefore closed before each call. Thread-safe.
 */
@NullMarked
final class TrackerSockets extends SocketFactory {
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Predicate<InetAddress> isGone;

    TrackerSockets(Predicate<InetAddress> isGone) {
        this.isGone = isGone;
    }

    /** Whether this machine lacks the address. A bind costs far less than listing the interfaces of a host with many containers. */
    static boolean isGone(InetAddress address) {
        if (address.isLoopbackAddress()) return false;
        try (DatagramSocket _ = new DatagramSocket(0, address)) {
            return false;
        } catch (SocketException e) {
            return e instanceof BindException;
        }
    }

    OkHttpClient.Builder configure(OkHttpClient.Builder client) {
        return client.socketFactory(this).addInterceptor(chain -> {
            closeStranded();
            return chain.proceed(chain.request());
        });
    }

    private void closeStranded() throws IOException {
        sockets.removeIf(Socket::isClosed);
        Map<InetAddress, Boolean> checked = new HashMap<>();
        for (Socket socket : sockets) {
            if (socket.isConnected() && checked.computeIfAbsent(socket.getLocalAddress(), isGone::test)) socket.close();
        }
    }

    /** A plain {@code new Socket()} would go through the system's SOCKS proxy. */
    @Override
    public Socket createSocket() {
        Socket socket = new Socket(Proxy.NO_PROXY);
        sockets.add(socket);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket(InetAddress.getByName(host), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return createSocket(host, port, null, 0);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket(InetAddress.getByName(host), port, localHost, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, @Nullable InetAddress localHost, int localPort)
            throws IOException {
        Socket socket = createSocket();
        try {
            socket.bind(new InetSocketAddress(localHost, localPort));
            socket.connect(new InetSocketAddress(host, port));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
