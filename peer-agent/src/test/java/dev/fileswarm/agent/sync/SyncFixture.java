package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.watch.WatchFixture;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Anna shares {@code docs} with Ben and Carl, who run real agents. */
abstract class SyncFixture extends WatchFixture {
    /** One more than a sync deletes without a confirmation. */
    static final int MANY = 501;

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
        SyncRequest request = new SyncRequest(docs.toString(), PushTarget.parse("docs"), writers, readers, false);
        boolean followsPublicWatch = anna().watches().stream().anyMatch(watch -> watch.sync() == null);
        anna().sync(followsPublicWatch ? request.allowing(List.of("public")) : request, NOBODY);
        await().until(() -> anna().resolve(Reference.parse(DOCS)).version().completeCopies() > 0
                || statusOf("anna").version() == 1);
    }

    void rollBack(String machine) throws Exception {
        trees(machine).rollBack(new RolloutRequest(Reference.parse(DOCS), Reference.Tag.LATEST, Strategy.NONE), false);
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

    /** Leaves out the hidden folders in which files come and go. */
    Map<String, String> filesOf(String machine) throws IOException {
        Map<String, String> files = new TreeMap<>();
        Path root = folderOf(machine);
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
                return OwnFiles.isOne(inner) || LeftFile.isUnfinished(inner)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile() && !file.endsWith("ballast"))
                    files.put(root.relativize(file).toString(), Files.readString(file));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path gone, IOException cause) throws IOException {
                if (cause instanceof NoSuchFileException) return FileVisitResult.CONTINUE;
                throw cause;
            }
        });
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
            }
            Map<String, String> files = filesOf(machines.getFirst());
            for (String machine : machines.subList(1, machines.size()))
                assertThat(filesOf(machine)).isEqualTo(files);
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
