package dev.fileswarm.tracker;

import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.gateway.Gateway;
import dev.fileswarm.tracker.limit.BoundedHttp;
import dev.fileswarm.tracker.peer.member.Operators;
import dev.fileswarm.tracker.store.ChangeCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.springframework.aot.AotDetector;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.util.FileSystemUtils;

/**
 * A tracker that answers on a free port, for tests over the wire. A start costs about a second of processor time, so a test
 * takes the first of these that fits: {@link #shared} (under names of its own), {@link #borrow}, {@link #start}.
 */
public final class TestTracker implements AutoCloseable {
    /** The gateway that {@link #sharedSibling} names. */
    public static final String GATEWAY_URL = "https://files.example/team";

    /** The newest first, so that a tracker ends before the one that owns its store. */
    private static final Deque<TestTracker> CLOSED_AT_EXIT = new ConcurrentLinkedDeque<>();

    private static final TrackerPool POOL = new TrackerPool(() -> closedAtExit(start(Map.of())));

    private static TestTracker shared;
    private static TestTracker sharedSibling;
    private static TestTracker sharedClosed;
    private static TestTracker sharedOnGivenStore;

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> CLOSED_AT_EXIT.forEach(TestTracker::close), "close shared trackers"));
    }

    private final ConfigurableApplicationContext context;
    private final List<AutoCloseable> toClose;
    private final Api api;

    private TestTracker(ConfigurableApplicationContext context, List<AutoCloseable> toClose) {
        this.context = context;
        this.toClose = toClose;
        this.api = new Api(url());
    }

    @Configuration(proxyBeanMethods = false)
    static class MovableTime {
        @Bean
        @Primary
        TestClock testClock() {
            return new TestClock();
        }
    }

    /** One open tracker with an embedded store for the whole test run. */
    public static synchronized TestTracker shared() {
        if (shared == null) shared = closedAtExit(start(Map.of()));
        return shared;
    }

    /** A second tracker on the store of {@link #shared}. It trusts 127.0.0.1 as a proxy, and names a gateway. */
    public static synchronized TestTracker sharedSibling() {
        if (sharedSibling == null)
            sharedSibling = closedAtExit(shared().another(Map.of(
                    "fileswarm.access.trusted-proxies", "127.0.0.1", Gateway.URL_PROPERTY, GATEWAY_URL)));
        return sharedSibling;
    }

    /** One closed tracker for the whole test run. It answers to any host name. */
    public static synchronized TestTracker sharedClosed() {
        if (sharedClosed == null)
            sharedClosed =
                    closedAtExit(start(Map.of("fileswarm.access.open", false, "fileswarm.access.allowed-hosts", "")));
        return sharedClosed;
    }

    /**
     * An open tracker without peers, for one test alone until it is closed. The test may advance the clock. Closing removes
     * the peers and what belongs to them; a test that leaves anything else behind, such as a ban, uses {@link #start}.
     */
    public static TestTracker borrow() {
        TestTracker tracker = POOL.acquire();
        return new TestTracker(tracker.context, List.of(() -> POOL.release(tracker)));
    }

    /** One open tracker on the given store for the whole test run. */
    public static synchronized TestTracker sharedOnGivenStore() {
        if (sharedOnGivenStore == null) sharedOnGivenStore = closedAtExit(startOnGivenStore(Map.of()));
        return sharedOnGivenStore;
    }

    /** A tracker with a database of its own on the given store. */
    public static TestTracker startOnGivenStore(Map<String, Object> properties, Class<?>... configurations) {
        return startOn(given(), properties, configurations);
    }

    /** A tracker with a store of its own; properties and configurations come on top. */
    public static TestTracker start(Map<String, Object> properties, Class<?>... configurations) {
        return startOn(embedded(), properties, configurations);
    }

    /** A tracker on a store that the caller owns. */
    public static TestTracker startOn(String uri, Map<String, Object> properties, Class<?>... configurations) {
        return startOn(new Store(uri, List.of()), properties, configurations);
    }

    /** Another tracker on the same store. */
    public TestTracker another(Map<String, Object> properties) {
        return startOn(property("spring.mongodb.uri"), properties);
    }

    public URI url() {
        String scheme = Boolean.parseBoolean(property("server.ssl.enabled")) ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + port("server"));
    }

    public URI managementUrl() {
        return URI.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.management.port"));
    }

    public Api api() {
        return api;
    }

    /** A token that this tracker takes for an operator's. */
    public String operatorToken() {
        String token = "operator-" + UUID.randomUUID();
        bean(Operators.class).admit(token);
        return token;
    }

    public TestClock clock() {
        return bean(TestClock.class);
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    /** Changes {@code fileswarm.limits.head-time}, also for open connections, and lifts the limit of connections. */
    public void limitHeadTime(Duration time) {
        http().bound(time, Long.MAX_VALUE, _ -> null);
    }

    /** The server's protocol, whose time-outs a test may change while it runs. */
    BoundedHttp http() {
        TomcatWebServer server = (TomcatWebServer) ((WebServerApplicationContext) context).getWebServer();
        return (BoundedHttp) server.getTomcat().getConnector().getProtocolHandler();
    }

    public String property(String name) {
        return context.getEnvironment().getProperty(name);
    }

    /** Ends the tracker and leaves its store as it is. */
    public void stop() {
        context.close();
    }

    @Override
    public void close() {
        for (AutoCloseable next : toClose) {
            try {
                next.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private record Store(String uri, List<AutoCloseable> alsoToClose) {
        /** As in production, only the tracker that owns an embedded store has its counter. */
        void registerCounter(ConfigurableApplicationContext context) {
            for (AutoCloseable owned : alsoToClose) {
                if (owned instanceof EmbeddedStore store)
                    context.getBeanFactory().registerSingleton("changeCounter", (ChangeCounter) store::changesOf);
            }
        }
    }

    private int port(String server) {
        return ((WebServerApplicationContext) context).getWebServer().getPort();
    }

    private static TestTracker startOn(Store store, Map<String, Object> properties, Class<?>... configurations) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("server.port", 0);
        all.put("management.server.port", 0);
        all.put("spring.mongodb.uri", store.uri());
        all.put("fileswarm.access.open", true);
        // Tests move the tracker's clock, and the store's stays where it is.
        all.put("fileswarm.store.max-clock-skew", "36500d");
        // All tests together come from one address, and register more names than a class of people does.
        all.put("fileswarm.limits.sign-ins-per-address", 100_000);
        all.put("fileswarm.limits.connections-per-address", 100_000);
        all.put("fileswarm.limits.messages-per-sender", 100_000);
        all.put("fileswarm.limits.broadcasts-per-sender", 100_000);
        all.putAll(properties);
        String[] arguments = all.entrySet().stream()
                .map(property -> "--" + property.getKey() + "=" + property.getValue())
                .toArray(String[]::new);
        ConfigurableApplicationContext context =
                application(configurations).initializers(store::registerCounter).run(arguments);
        List<AutoCloseable> toClose = new ArrayList<>(store.alsoToClose());
        toClose.addFirst(context);
        return new TestTracker(context, toClose);
    }

    /** Maven runs the tests on the bean definitions that the build generated, as the launcher does; an IDE does not. */
    private static SpringApplicationBuilder application(Class<?>... configurations) {
        SpringApplicationBuilder application = new SpringApplicationBuilder(TrackerApplication.class)
                .main(TrackerApplication.class)
                .web(WebApplicationType.SERVLET)
                .logStartupInfo(false)
                .registerShutdownHook(false);
        return AotDetector.useGeneratedArtifacts()
                ? application.initializers(new TestBeans(MovableTime.class), new TestBeans(configurations))
                : application.sources(MovableTime.class).sources(configurations);
    }

    private static Store embedded() {
        try {
            Path folder = Files.createTempDirectory("fileswarm-tracker-test");
            EmbeddedStore store = EmbeddedStore.open(folder, 0);
            // With the default of 4 s, a stall of the machine during the first connection would fail the start.
            return new Store(
                    store.connectionString() + "/fileswarm?serverSelectionTimeoutMS=30000",
                    List.of(store, () -> FileSystemUtils.deleteRecursively(folder)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Store given() {
        GivenStore store = GivenStore.fresh();
        return new Store(store.uri(), List.of(store));
    }

    private static TestTracker closedAtExit(TestTracker tracker) {
        CLOSED_AT_EXIT.addFirst(tracker);
        return tracker;
    }
}
