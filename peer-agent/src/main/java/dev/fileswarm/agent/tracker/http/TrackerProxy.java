package dev.fileswarm.agent.tracker.http;

import dev.fileswarm.agent.base.tls.Authorities;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.Map;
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

    private final Map<String, String> environment;

    private TrackerProxy(@Nullable Proxy proxy) {
        this(proxy, Map.of());
    }

    private TrackerProxy(@Nullable Proxy proxy, Map<String, String> environment) {
        this.proxy = proxy;
        this.environment = environment;
    }

    /** The same route, which also trusts the authorities that these variables name. */
    public TrackerProxy trusting(Map<String, String> variables) {
        return new TrackerProxy(proxy, variables);
    }

    public boolean isDirect() {
        return Proxy.NO_PROXY.equals(proxy);
    }

    Authorities authorities() {
        return Authorities.of(environment);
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
        return new TrackerSockets(TrackerSockets::isGone).configure(client.proxy(proxy));
    }
}
