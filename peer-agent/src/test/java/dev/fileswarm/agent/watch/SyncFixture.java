package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Anna shares {@code docs} with Ben and Carl, who run real agents. */
abstract class SyncFixture extends WatchFixture {
    static final List<String> TEAM = List.of("anna", "ben", "carl");

    TreesService trees(String machine) throws Exception {
        AgentInternals.of(agents.agent(machine)).watches().start(FAST);
        return agents.agent(machine).trees();
    }

    Path folderOf(String machine) {
        return machine.equals("anna") ? docs : folder.resolve(machine + "-docs");
    }

    SyncRequest joining(String machine, boolean keepsBoth) {
        return new SyncRequest(folderOf(machine).toString(), PushTarget.parse(DOCS), List.of(), List.of(), keepsBoth);
    }

    void share(List<String> writers, List<String> readers) throws Exception {
        for (String machine : TEAM) trees(machine);
        anna().sync(new SyncRequest(docs.toString(), PushTarget.parse("docs"), writers, readers, false), NOBODY);
        agents.awaitHolder("anna", anna().resolve(Reference.parse(DOCS)).version());
    }

    void shareWithAll() throws Exception {
        share(List.of("ben", "carl"), List.of());
        for (String machine : List.of("ben", "carl")) trees(machine).sync(joining(machine, false), NOBODY);
        awaitEqual(TEAM);
    }

    void save(String machine, String path, String text) throws IOException {
        Path file = folderOf(machine).resolve(path);
        Files.createDirectories(file.getParent());
        Files.move(Files.writeString(folder.resolve("draft"), text), file, StandardCopyOption.ATOMIC_MOVE);
    }

    Map<String, String> filesOf(String machine) throws IOException {
        Map<String, String> files = new TreeMap<>();
        Path root = folderOf(machine);
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path file : paths.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith("ballast"))
                    .toList()) files.put(root.relativize(file).toString(), Files.readString(file));
        }
        return files;
    }

    WatchStatus statusOf(String machine) throws Exception {
        return trees(machine).watches().getFirst();
    }

    Map<String, String> awaitEqual(List<String> machines) throws IOException {
        await().ignoreExceptions().untilAsserted(() -> {
            long version = statusOf(machines.getFirst()).version();
            for (String machine : machines) {
                assertThat(statusOf(machine))
                        .extracting(WatchStatus::state, WatchStatus::version)
                        .as("%s", statusOf(machine))
                        .containsExactly(State.CURRENT, version);
                assertThat(filesOf(machine)).isEqualTo(filesOf(machines.getFirst()));
            }
        });
        return filesOf(machines.getFirst());
    }

    void awaitFile(String machine, String path, String text) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(folderOf(machine).resolve(path)).hasContent(text));
    }

    WatchStatus awaitState(String machine, State state, String problem) {
        return await().until(
                        () -> statusOf(machine),
                        status -> status.state() == state
                                && String.valueOf(status.problem()).contains(problem));
    }

    /** Makes another process hold a file open for writing, as an office program does, without changing it. */
    Process open(String machine, String path) throws IOException {
        writers.add(new ProcessBuilder("cat")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folderOf(machine).resolve(path).toFile()))
                .start());
        return writers.getLast();
    }
}
