package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.protocol.name.Reference;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Anna rearranges a public folder at random. The model knows the bytes that a push has left out, or that are private. A push is refused, and a
 * watch holds, exactly if it would publish some of those.
 */
@Timeout(120)
@Tag("slow")
@Tag("watches")
class WithheldBytesTest extends WatchFixture {
    private static final int STEPS = 25;

    private final List<String> log = new ArrayList<>();
    private final List<String> parents = new ArrayList<>(List.of("hr", "lab"));

    /** Each file has a name of its own, which stands for its bytes. */
    private final Set<String> withheld = new HashSet<>();

    private Random random;

    /** The parent that the next step renames; negative for none. */
    private int dueParent;

    @ParameterizedTest
    @Seeds(4)
    void a_push_names_them(long seed) throws Exception {
        run(seed, false);
    }

    @ParameterizedTest
    @Seeds(2)
    void a_watch_holds_for_them(long seed) throws Exception {
        run(seed, true);
    }

    private void run(long seed, boolean isWatched) throws Exception {
        random = new Random(seed);
        for (String parent : parents) write(parent + "/pay/" + parent + ".txt", parent);
        write(".fileswarmignore", "/hr/pay");
        if (isWatched) watch(5);
        else anna().push(request(), NOBODY);
        for (int step = 0; step < STEPS; step++) {
            noteLeftOutFiles();
            act("file" + step);
            boolean isHeld = isWatched && holdsBefore("marker" + step);
            assertThat(leaks()).as("%s", log).isEmpty();
            if (isWatched && !isHeld) continue;
            List<String> warnings = List.of();
            try {
                anna().push(request(), NOBODY);
            } catch (Refusal refusal) {
                assertThat(leaks()).as("%s", log).isEmpty();
                warnings = refusal.texts();
                anna().push(request().toBuilder().allowed(warnings).build(), NOBODY);
            }
            List<String> leaks = leaks();
            assertThat(!warnings.isEmpty() || isHeld)
                    .as("%s for %s after %s", warnings, leaks, log)
                    .isEqualTo(!leaks.isEmpty());
            for (String name : leaks.stream().limit(PathList.MAX_NOTED).toList())
                assertThat(warnings.toString()).as("%s", log).contains(name);
            if (isHeld) await().until(() -> status().state() == State.CURRENT);
        }
    }

    private void act(String name) throws Exception {
        int parent = dueParent < 0 ? random.nextInt(parents.size()) : dueParent;
        String path = parents.get(parent) + pick("/", "/pay/") + name + pick(".txt", ".log");
        String action = dueParent >= 0
                ? "rename"
                : pick("write", "write", "ignore", "stash", "rename", "hide and rename", "download", "stream");
        dueParent = -1;
        log.add(action + " " + path);
        switch (action) {
            case "write" -> write(path, name);
            case "ignore" ->
                write(
                        ".fileswarmignore",
                        pick("/" + parents.get(parent) + "/pay", "/" + path.replace(name, "*"), "*.log"));
            case "stash" -> Files.deleteIfExists(docs.resolve(".fileswarmignore"));
            case "hide and rename" -> {
                write(".fileswarmignore", "/" + parents.get(parent) + "/pay");
                dueParent = parent;
            }
            case "rename" -> Files.move(docs.resolve(parents.set(parent, name + "s")), docs.resolve(name + "s"));
            default -> {
                write(name, fetchPrivately(name, action.equals("stream")));
                withheld.add(name);
            }
        }
    }

    private String fetchPrivately(String name, boolean isStreamed) throws Exception {
        Path file = Files.writeString(folder.resolve(name), "private " + name);
        ArtifactVersion version = agents.agent("ben")
                .trees()
                .push(
                        PushRequest.of(file, PushTarget.parse(name))
                                .readers(List.of("anna"))
                                .build(),
                        NOBODY)
                .version();
        agents.awaitHolder("ben", version);
        FetchRequest request =
                TreeAgents.request(anna().resolve(version.reference()).version(), folder.resolve("got-" + name));
        if (isStreamed) agents.agent("anna").stream(request, OutputStream.nullOutputStream(), NOBODY);
        else agents.agent("anna").fetch(request, NOBODY);
        return Files.readString(file);
    }

    /** Waits until the watch has published a new file, or holds. */
    private boolean holdsBefore(String marker) throws Exception {
        long former = status().version();
        write(marker, marker);
        await().until(() -> status().state() == State.HELD
                || (status().state() == State.CURRENT
                        && status().version() > former
                        && published().contains(marker)));
        return status().state() == State.HELD;
    }

    private void noteLeftOutFiles() throws Exception {
        withheld.clear();
        try (Stream<Path> paths = Files.walk(docs)) {
            paths.filter(Files::isRegularFile)
                    .forEach(path -> withheld.add(path.getFileName().toString()));
        }
        published().forEach(withheld::remove);
    }

    private List<String> leaks() throws Exception {
        return published().stream().filter(withheld::contains).toList();
    }

    private List<String> published() throws Exception {
        try (TreeIndex index = TreeIndex.open(
                Path.of(anna().index(anna().resolve(Reference.parse(DOCS)).version(), FetchOptions.DEFAULT, NOBODY)))) {
            return PathFilter.ALL
                    .filesOf(index)
                    .map(file -> TreePaths.name(file.path()))
                    .toList();
        }
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
