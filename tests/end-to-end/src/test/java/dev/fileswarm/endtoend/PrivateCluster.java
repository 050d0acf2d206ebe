package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** A tracker with an owner named anna, and the steps that the tests of private artifacts share. */
final class PrivateCluster implements AutoCloseable {
    static final JsonMapper JSON = new JsonMapper();

    final Network network;
    final Fileswarm anna;
    final RestPeer operator;

    private final Path folder;
    private final Map<String, Running> agents = new HashMap<>();

    PrivateCluster(Path folder) {
        this.folder = folder;
        network = Network.start(folder);
        operator =
                new RestPeer(network.trackerUrl(), "operator", network.tracker().operatorToken());
        anna = start("anna");
    }

    /** Starts an agent with a gateway, which does not need the tracker if the machine has run before. */
    Fileswarm start(String name, String... gatewayOptions) {
        Fileswarm home = network.home(name);
        if (!agents.containsKey(name)) home.run("register", name).expect(0);
        Running agent = home.start(Stream.concat(Stream.of("gateway", "--port", "0"), Stream.of(gatewayOptions))
                .toArray(String[]::new));
        agents.put(name, agent);
        agent.await(network.tracker().isAlive() ? "is online at " : "the gateway is at ");
        return home;
    }

    void stop(String name) {
        agents.get(name).stop();
    }

    RestPeer rest(String name) {
        return new RestPeer(
                network.trackerUrl(),
                name,
                JSON.readTree(folder.resolve(name).resolve("session.json"))
                        .path("token")
                        .asString());
    }

    HttpResponse<String> gateway(String name, String path) {
        return RestPeer.fetch(HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                + agents.get(name).await("the gateway is at .*:(\\d+)/").group(1) + path)));
    }

    /** Text of several chunks that differs for each seed. */
    static String text(String seed) {
        byte[] bytes = new byte[300_000];
        new Random(seed.hashCode()).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Writes a folder with the file {@code weights}. */
    String source(String name, String seed) throws IOException {
        Path source = network.folder("sources/" + name);
        Files.writeString(source.resolve("weights"), text(seed));
        return source.toString();
    }

    /** Subscribes, and returns the path that {@code weights} will have. */
    Path subscribe(String machine, String reference) throws IOException {
        Path into = network.folder("srv").resolve(machine + "-" + reference.replaceAll("\\W", "-"));
        network.home(machine)
                .run("subscribe", reference, "--into", into.toString())
                .expect(0);
        return into.resolve("current/weights");
    }

    /** Downloads into a new folder, with little patience unless the download is expected to succeed. */
    Fileswarm.Result get(String machine, boolean isPatient, String... arguments) throws IOException {
        String into = Files.createTempDirectory(folder, "get").toString();
        return network.home(machine)
                .run(Stream.concat(
                                Stream.of("get", "--into", into, "--give-up-after", isPatient ? "100" : "1"),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }

    static void awaitText(Path file, String seed) {
        await().atMost(Fileswarm.TIMEOUT)
                .until(() -> Files.exists(file) && Files.readString(file).equals(text(seed)));
    }

    void awaitRevocation(String machine) {
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(network.home(machine)
                                .run("subscriptions", "--json")
                                .out())
                        .contains("no longer a reader"));
    }

    @Override
    public void close() {
        network.close();
    }
}
