package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.endtoend.ServingMachine.Supervisor;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

/** A tracker, a publisher, and three machines that serve the publisher's model. */
final class ServingFleet implements AutoCloseable {
    static final int SIZE = 3;

    private final ModelServer server;
    private final Path models;
    private final Duration timeout;
    private final Network network;
    private final Fileswarm publisher;
    private final List<ServingMachine> machines = new ArrayList<>();
    private int newestVersion;

    ServingFleet(Path folder, ModelServer server) {
        this.server = server;
        models = server.models();
        timeout = Fileswarm.TIMEOUT.plus(server.startTimeout.multipliedBy(SIZE));
        network = Network.start(folder);
        publisher = network.home("anna").within(timeout.toSeconds());
    }

    void start(Supervisor supervisor) throws IOException {
        server.agentIn(publisher).start("peer", "anna").await("on TCP port ");
        for (int i = 1; i <= SIZE; i++) machines.add(new ServingMachine(network, "node" + i, server, supervisor));
        for (ServingMachine machine : machines) await().until(machine::hasStarted);
    }

    List<ServingMachine> machines() {
        return machines;
    }

    ServingMachine canary() {
        List<String> names = subscribers().stream()
                .filter(line -> line.required("canary").asBoolean())
                .map(line -> line.required("peer").asString())
                .toList();
        return machines.stream()
                .filter(machine -> names.contains(machine.name()))
                .findFirst()
                .orElseThrow();
    }

    Nginx startNginx() throws IOException {
        return Nginx.start(
                network.folder("nginx"),
                machines.stream().map(ServingMachine::port).toList());
    }

    /** Starts to push one of the {@link ModelServer#models} as a new version, with {@code --wait}. */
    Running push(String model, String... options) throws IOException {
        newestVersion++;
        Path source = network.folder("checkpoint-" + newestVersion);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(models.resolve(model))) {
            for (Path file : files) Files.copy(file, source.resolve(file.getFileName()));
        }
        Files.writeString(source.resolve("epoch"), String.valueOf(newestVersion));
        List<String> arguments = new ArrayList<>(List.of("push", source.toString(), "model", "--wait"));
        arguments.addAll(List.of(options));
        return publisher.start(arguments.toArray(String[]::new));
    }

    void awaitExit(Running push, int status) {
        assertThat(push.endsWithin(timeout.toMillis()))
                .as("the push has ended:%n%s", push.output())
                .isTrue();
        assertThat(push.awaitExit())
                .as("the status of the push:%n%s", push.output())
                .isEqualTo(status);
    }

    int newestVersion() {
        return newestVersion;
    }

    /** Runs a command of the publisher that must succeed, and returns its output. */
    String run(String command) {
        return publisher.run(command.split(" ")).expect(0).out();
    }

    JsonNode rollout() {
        return JsonLines.result(run("rollout status model --json")).required("rollout");
    }

    List<JsonNode> subscribers() {
        return JsonLines.of(run("rollout status model --json")).stream()
                .filter(line -> line.required("type").asString().equals("subscriber"))
                .toList();
    }

    ConditionFactory await() {
        return Awaitility.await().atMost(timeout).pollInterval(Duration.ofMillis(500));
    }

    String describe() throws IOException {
        StringBuilder text =
                new StringBuilder(publisher.run("rollout", "status", "model").out());
        for (ServingMachine machine : machines)
            text.append("\n--- %s\n%s".formatted(machine.name(), machine.logTail()));
        return text.toString();
    }

    @Override
    public void close() {
        try {
            network.close();
        } finally {
            machines.forEach(machine -> machine.servers().forEach(ProcessHandle::destroyForcibly));
        }
    }
}
