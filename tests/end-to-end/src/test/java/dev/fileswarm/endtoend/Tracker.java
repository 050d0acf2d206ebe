package dev.fileswarm.endtoend;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A tracker on the embedded store, or on the store that the environment names. */
final class Tracker implements AutoCloseable {
    /** All agents of the tests come from one address. */
    private static final String LIMITS =
            "--limits=requests-per-address=100000,sign-ins-per-address=100000,connections-per-address=100000";

    private final Fileswarm host;
    private final String limits;
    private final Optional<GivenStore> store = GivenStore.fresh();
    private final int port = FixedPorts.next();
    private Running running;
    private String url;

    private Tracker(Fileswarm host, String limits) {
        this.limits = limits;
        this.host = host;
    }

    /** Starts a tracker on a free port and waits until it listens. */
    static Tracker start(Fileswarm host, String... moreLimits) {
        Tracker tracker = new Tracker(
                host, Stream.concat(Stream.of(LIMITS), Stream.of(moreLimits)).collect(Collectors.joining(",")));
        try {
            tracker.launch(host);
            return tracker;
        } catch (AssertionError e) {
            tracker.close();
            throw e;
        }
    }

    private void launch(Fileswarm launcher) {
        running = launcher.on(store).start("tracker", "--port=" + port, "--management-port", "0", limits);
        url = running.await("tracker listening on (http\\S+)").group(1);
    }

    String url() {
        return url;
    }

    Running running() {
        return running;
    }

    String operatorToken() {
        return running.operatorToken();
    }

    /** Frees all names. The members' artifacts, holdings and subscriptions go with them. */
    void removeMembers() {
        RestPeer operator = new RestPeer(url, "", operatorToken());
        for (JsonNode member : operator.send("GET", "/peers?limit=1000", null).required("items"))
            operator.send("DELETE", "/peers/" + member.required("name").asString(), null);
    }

    /** Starts the tracker again on the same port and data, after it was stopped or killed. */
    void startAgain() {
        launch(host);
    }

    /** Like {@link #startAgain}, but in this JVM, where the tracker cannot be killed. */
    void startAgainInProcess() {
        launch(host.inProcess());
    }

    @Override
    public void close() {
        running.stop();
        store.ifPresent(GivenStore::close);
    }
}
