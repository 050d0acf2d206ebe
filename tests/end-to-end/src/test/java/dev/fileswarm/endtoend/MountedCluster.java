package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A tracker with the secrets that Helm generates, mounted as the kubelet mounts them. */
final class MountedCluster implements AutoCloseable {
    /** Every secret starts with this. */
    static final String SECRET = "mountedSecret";

    private final Path folder;
    private final Path secrets;
    private final List<Running> started = new CopyOnWriteArrayList<>();
    private final int port = FixedPorts.next();
    private final Fileswarm trackerHome;
    private Running tracker;

    /** Runs the tracker in this JVM. */
    MountedCluster(Path folder) throws Exception {
        this(folder, Fileswarm::inProcess);
    }

    private MountedCluster(Path folder, UnaryOperator<Fileswarm> trackerMode) throws Exception {
        this.folder = folder;
        this.trackerHome = trackerMode.apply(home("tracker"));
        this.secrets = Files.createDirectory(folder.resolve("secrets"));
        generateSecrets();
        startTracker();
    }

    /** For tests that kill the tracker or read its log. */
    static MountedCluster withTrackerProcess(Path folder) throws Exception {
        return new MountedCluster(folder, Fileswarm::asProcess);
    }

    /** Replaces all but the secret of a machine's key. */
    void generateSecrets() throws Exception {
        shell(secrets, """
                rm -rf ..data && mkdir ..data && cd ..data
                openssl genrsa -traditional -out tls.key 2048
                openssl req -x509 -key tls.key -subj /CN=tracker -out tls.crt
                for name in token nodes lasting; do printf %s "$SECRET$(openssl rand -hex 12)" >$name; done
                printf %s "$SECRET$SECRET" >key
                chmod 440 * && cd .. && ln -sf ..data/* .
                """.replace("$SECRET", SECRET));
    }

    void startTracker() {
        tracker = trackerHome.start(
                "tracker",
                "--port=" + port,
                "--management-port=0",
                "--trusted-proxies=192.0.2.1", // closes a tracker on loopback
                "--certificate=" + file("tls.crt"),
                "--private-key=" + file("tls.key"),
                "--operator-token-file=" + file("token"),
                "--invitation-file=" + file("nodes") + ",ephemeral=300,group=nodes",
                "--invitation-file=" + file("lasting"));
        tracker.await("listening on https://\\S+:" + port);
    }

    Running tracker() {
        return tracker;
    }

    Fileswarm home(String name) {
        return Fileswarm.inProcess(folder.resolve(name)).onStart(started::add);
    }

    /** A home with the environment of a pod. */
    Fileswarm pod(String name) {
        return home(name)
                .with("FILESWARM_JOIN_LINK", "https://127.0.0.1:" + port)
                .with("FILESWARM_JOIN_CERTIFICATE_FILE", file("tls.crt"))
                .with("FILESWARM_JOIN_SECRET_FILE", file("nodes"))
                .with("FILESWARM_NODE_NAME", name + ".eu-west-1.compute.internal");
    }

    /** Invites anna as an operator in the tracker's pod does, and starts her agent. */
    Fileswarm publisher() {
        String link = home("tracker")
                .run("admin", "invite", "--address", "localhost:" + port)
                .expect(0)
                .out();
        assertThat(link).startsWith("https://localhost:");
        Fileswarm anna = home("anna");
        anna.run("join", link.strip(), "--name", "anna").expect(0);
        anna.start("peer").await("is online");
        return anna;
    }

    /** Writes the publisher's folder, whose file {@code weights} has this text. */
    String model(String text) throws IOException {
        Path model = Files.createDirectories(folder.resolve("model"));
        Files.writeString(model.resolve("weights"), text);
        return model.toString();
    }

    String file(String name) {
        return secrets.resolve(name).toString();
    }

    /** The output of all long-running commands. Only that of a process includes its log messages. */
    String logs() {
        return started.stream().map(Running::output).collect(Collectors.joining("\n"));
    }

    static void shell(Path directory, String script) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
    }

    static int probe(String port, String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @Override
    public void close() {
        started.reversed().forEach(Running::close);
    }
}
