package dev.fileswarm.agent.tracker.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import javax.net.SocketFactory;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The route of requests to the tracker. The tracker lists a peer at the address that its requests come from, so the system's
 * proxy settings apply only on request.
 */
@NullMarked
public final class TrackerProxy {
    public static final TrackerProxy DIRECT = new TrackerProxy(Proxy.NO_PROXY);

    /** Null to let the JVM's proxy selector decide. */
    private final @Nullable Proxy proxy;

    private TrackerProxy(@Nullable Proxy proxy) {
        this.proxy = proxy;
    }

    /**
     * Parses {@code http://HOST:PORT}, {@code system} or {@code none}.
     *
     * @throws IllegalArgumentException if the text is none of these
     */
    public static TrackerProxy parse(String text) {
        if (text.equals("none")) return DIRECT;
        if (text.equals("system")) return new TrackerProxy(null);
        HttpUrl url = HttpUrl.parse(text);
        if (url == null || url.isHttps())
            throw new IllegalArgumentException("expected http://HOST:PORT, system or none");
        if (!url.username().isEmpty()) throw new IllegalArgumentException("proxy authentication is not supported");
        return new TrackerProxy(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.host(), url.port())));
    }

    OkHttpClient.Builder configure(OkHttpClient.Builder client) {
        return client.proxy(proxy).socketFactory(new DirectSockets());
    }

    /** A plain {@code new Socket()} would still go through the system's SOCKS proxy. */
    private static final class DirectSockets extends SocketFactory {
        @Override
        public Socket createSocket() {
            return new Socket(Proxy.NO_PROXY);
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
}
