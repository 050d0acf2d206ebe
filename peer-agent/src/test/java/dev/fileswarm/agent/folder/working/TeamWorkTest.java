package dev.fileswarm.agent.folder.working;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.displaced.Displacement;
import dev.fileswarm.agent.content.tree.displaced.Expectation;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.displaced.Journals;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Two writers and a reader work in a private artifact at random, with real agents. The {@link TeamModel} judges every result. */
@Timeout(300)
@Tag("slow")
@Tag("watches")
class TeamWorkTest {
    private static final String ARTIFACT = "anna/docs";
    private static final int STEPS = 200;

    /** Each has a file that is never edited, so that only a partial download lacks a folder. */
    private static final List<String> FOLDERS = List.of("train", "train/deep", "test");

    @TempDir
    Path root;

    private final TeamModel model = new TeamModel();
    private final List<String> history = new ArrayList<>();
    private TreeAgents agents;
    private Random random;
    private ArtifactVersion latest;
    private Colleague publisher;
    private List<Colleague> team;

    @BeforeEach
    void start() throws IOException {
        agents = new TreeAgents(root);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @ParameterizedTest
    @Seeds(25)
    void no_edit_is_lost_no_success_is_false_and_nothing_leaks(long seed) throws Exception {
        random = new Random(seed);
        team = List.of(new Colleague("anna"), new Colleague("ben"), new Colleague("cleo"));
        try {
            team.getFirst().createArtifact();
            team.get(1).get("", false);
            team.get(2).get("train/", false);
            for (int step = 0; step < STEPS; step++) pick(team).act();
            for (Colleague writer : team.subList(0, 2)) writer.assertHistoryIsComplete();
        } catch (AssertionError | Exception e) {
            throw new AssertionError("seed " + seed + ", after " + String.join("; ", history), e);
        }

        FetchRequest stranger = TreeAgents.request(latest, root.resolve("stolen"));
        failureOf(() -> agents.agent("eve")
                .fetch(stranger.with(stranger.destination(), FetchOptions.givingUpAfter(1)), NOBODY));
        assertThat(root.toFile().list()).noneMatch(name -> name.contains("stolen"));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private final class Colleague {
        private final String name;
        private final TeamModel.Folder expected = model.addFolder();
        private final List<String> said = new CopyOnWriteArrayList<>();
        private Path folder;

        /** The files of the versions that this folder has had whole, and the texts that updates have overwritten. */
        private final Map<ArtifactVersion, Map<String, String>> held = new HashMap<>();

        private final Set<String> discarded = new HashSet<>();

        Colleague(String name) throws Exception {
            this.name = name;
            this.folder = root.resolve(name + "-folder");
            agents.agent(name);
        }

        void createArtifact() throws Exception {
            for (String path : TeamModel.PATHS) write(path, "first " + path);
            for (String path : FOLDERS) write(path + "/keep", path);
            agents.agent(name).readers().replace(Reference.parse(ARTIFACT), List.of("ben", "cleo"));
            push(false);
            trees().addWriter(Reference.parse(ARTIFACT), new PeerName("ben"));
        }

        void act() throws Exception {
            boolean isWriter = !name.equals("cleo");
            int choice = random.nextInt(100);
            if (choice < 34) edit();
            else if (choice < 54 && isWriter) push(random.nextBoolean());
            else if (choice < 57 && isWriter) restoreBackup();
            else if (choice < 86) get(pick(List.of("", "", "train/", "test/", "train/deep/")), random.nextInt(5) == 0);
            else if (choice < 90) move();
            else if (choice < 94) pushWithoutName();
            else if (choice < 97 && isWriter) crashInPush();
            else crashInUpdate();
        }

        private void edit() throws IOException {
            Map<String, String> before = disk();
            String path = pick(TeamModel.PATHS);
            String other = pick(TeamModel.PATHS);
            String action = pick(List.of("writes", "writes", "deletes", "renames"));
            log(action + " " + path + (action.equals("renames") ? " to " + other : ""));
            if (action.equals("writes")) write(path, "text %04d".formatted(history.size()));
            else if (action.equals("deletes")) write(path, null);
            else if (before.containsKey(path))
                Files.move(folder.resolve(path), place(other), StandardCopyOption.REPLACE_EXISTING);
            model.edited(before, disk());
        }

        /** Replaces the folder by a copy from before an update. A conditional push must then not undo that update. */
        private void restoreBackup() throws Exception {
            Colleague other = team.get(1 - team.indexOf(this));
            get("", true);
            other.get("", true);
            Map<String, String> before = other.disk();
            other.write(pick(TeamModel.PATHS), "text %04d".formatted(history.size()));
            model.edited(before, other.disk());
            other.push(false);
            Path backup = root.resolve("backup-" + history.size());
            assertThat(new ProcessBuilder("cp", pick(List.of("-a", "-r")), folder.toString(), backup.toString())
                            .start()
                            .waitFor())
                    .isZero();
            get("", true);
            log("restores a backup");
            Path updated = Files.move(folder, root.resolve("updated-" + history.size()));
            Files.move(backup, folder);
            Folders.deleteRecursively(updated);
            PushRequest request =
                    request(ARTIFACT).toBuilder().flag(Flag.IF_CURRENT).build();
            assertThat(failureOf(() -> trees().push(request, NOBODY)).code()).isEqualTo("not-current");
            for (String path : TeamModel.PATHS) write(path, model.latest().get(path));
            get("", true);
        }

        /** Others can download from a moved folder once its owner has used it. */
        private void move() throws Exception {
            log("moves the folder");
            folder = Files.move(folder, root.resolve(name + "-" + history.size()));
            if (publisher == this) get("", false);
        }

        void get(String part, boolean force) throws Exception {
            log("gets " + part + (force ? " by force" : ""));
            List<String> asked = TeamModel.PATHS.stream()
                    .filter(path -> path.startsWith(part))
                    .toList();
            Map<String, String> before = disk();
            try {
                agents.agent(name).fetch(download(part, force), this::hear);
            } catch (AgentException e) {
                if (force || !e.is(ErrorCode.FILE_EXISTS)) throw e;
                history.add("refused");
                assertThat(disk()).isEqualTo(before);
                model.refusedUpdate(expected, asked, before, e.getMessage());
                return;
            }
            if (part.isEmpty()) held.put(latest, model.latest());
            for (String path : before.keySet()) {
                if (TeamModel.differ(before, disk(), path)) discarded.add(before.get(path));
            }
            if (force) model.overwritten(expected, asked, before, disk());
            else model.updated(expected, asked, before, disk(), said.toString());
            assertEditsAreCounted();
        }

        void assertHistoryIsComplete() throws Exception {
            HistoryService kept = agents.agent(name).history();
            for (Map.Entry<ArtifactVersion, Map<String, String>> version : held.entrySet()) {
                log("restores v" + version.getKey().number());
                folder = root.resolve("restored-" + history.size());
                kept.restore(TreeAgents.request(version.getKey(), folder), NOBODY);
                assertThat(disk()).isEqualTo(version.getValue());
            }
            for (String text : discarded) {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                kept.stream(
                        FetchRequest.whole(
                                new StreamHasher().hash(Files.writeString(root.resolve("sample"), text)),
                                root,
                                "unsaved"),
                        out);
                assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(text);
            }
        }

        private void assertEditsAreCounted() throws Exception {
            Map<String, String> disk = disk();
            TreeChanges edits =
                    trees().edits(trees().foldersAt(folder.toString()).getFirst());
            assertThat(edits.count())
                    .as("%s", edits)
                    .isEqualTo(TeamModel.PATHS.stream()
                            .filter(path -> TeamModel.differ(disk, expected.base, path))
                            .count());
        }

        private FetchRequest.Tree download(String part, boolean force) throws Exception {
            agents.awaitHolder(publisher.name, latest);
            return TreeAgents.request(
                    trees().resolve(Reference.parse(ARTIFACT)).version(),
                    folder,
                    force,
                    part.isEmpty() ? List.of() : List.of(part));
        }

        private void push(boolean ifCurrent) throws Exception {
            log("pushes" + (ifCurrent ? " if current" : ""));
            if (publisher != null) download("", false);
            PushRequest request = request(ARTIFACT).toBuilder()
                    .flag(Flag.IF_CURRENT, ifCurrent)
                    .build();
            List<String> dropped = model.droppedBy(expected, disk());
            if (ifCurrent && !dropped.isEmpty()) {
                assertThat(TeamModel.namedIn(
                                failureOf(() -> trees().push(request, NOBODY)).getMessage()))
                        .isEqualTo(dropped);
                assertThat(trees().resolve(Reference.parse(ARTIFACT)).version().number())
                        .isEqualTo(latest.number());
            } else {
                trees().push(overriding(request), this::hear);
                pushed();
            }
        }

        /** A push that drops changes is refused until it allows that. */
        private PushRequest overriding(PushRequest request) throws Exception {
            if (model.droppedBy(expected, disk()).isEmpty()) return request;
            Refusal refusal = (Refusal) failureOf(() -> trees().push(request, NOBODY));
            refusal.texts().forEach(text -> hear(new AgentEvent.Warning(text)));
            return request.toBuilder().allowed(List.of("deletion", "stale")).build();
        }

        private void pushed() throws Exception {
            model.pushed(expected, disk(), said.toString());
            latest = trees().resolve(Reference.parse(ARTIFACT)).version();
            held.put(latest, model.latest());
            publisher = this;
            history.add("v" + latest.number());
            assertThat(latest.scope().isPrivate()).isTrue();
        }

        private void pushWithoutName() {
            log("pushes without a name");
            PushRequest request = request(folder.getFileName().toString()).toBuilder()
                    .flag(Flag.DEFAULT_NAME)
                    .build();
            assertThat(failureOf(() -> trees().push(request, NOBODY)).code()).isEqualTo("private-files");
        }

        /** The tracker stores the version, and the agent ends without its answer. */
        private void crashInPush() throws Exception {
            if (disk().equals(model.latest())) return;
            log("crashes in a push");
            download("", false);
            PushRequest push = overriding(request(ARTIFACT));
            agents.tracker.intercept(request -> {
                if (request.getMethod().equals("POST") && request.getTarget().endsWith("/versions"))
                    agents.tracker.respond(request);
                else if (!request.getTarget().endsWith("/versions/" + (latest.number() + 1))) return null;
                return FakeTracker.problem(503, "store-unavailable", "Not now.");
            });
            failureOf(() -> trees().push(push, this::hear));
            agents.stop(name);
            agents.tracker.away(false);
            AgentInternals.of(agents.agent(name)).recoverPushes(Instant.now());
            pushed();
        }

        /** Leaves what an agent does that is killed while it places files: the record of the update, its journal, and some of its changes. */
        private void crashInUpdate() throws Exception {
            TreeChanges changes;
            try {
                changes = trees().previewUpdate(download("", false), NOBODY).changes();
            } catch (AgentException e) {
                if (e.is(ErrorCode.FILE_EXISTS)) return;
                throw e;
            }
            List<String> placed = Stream.of(changes.added(), changes.changed(), changes.removed())
                    .flatMap(list -> list.paths().stream())
                    .filter(path -> TeamModel.PATHS.contains(path) && random.nextBoolean())
                    .toList();
            log("crashes after updating " + placed);
            Path index = Path.of(trees().index(latest, FetchOptions.DEFAULT, NOBODY));
            agents.stop(name);
            try (Checkout checkout = WorkingCopies.read(agents.home(name).resolve("store"))
                    .open(folder, ArtifactId.parse(ARTIFACT))
                    .orElseThrow()) {
                checkout.beginUpdate(Part.whole(KnownVersion.of(latest)), index);
                displace(placed, checkout, index);
            }
            Map<String, String> disk = disk();
            model.received(
                    expected,
                    TeamModel.PATHS.stream()
                            .filter(path -> !TeamModel.differ(disk, model.latest(), path))
                            .toList());
            assertEditsAreCounted();
        }

        private void displace(List<String> paths, Checkout checkout, Path index) throws Exception {
            long base = checkout.version().map(KnownVersion::number).orElse(0L);
            Journal.Terms terms = new Journal.Terms(ArtifactId.parse(ARTIFACT), base, true, false, name, false);
            try (TreeIndex next = TreeIndex.open(index);
                    Journal journal =
                            new Journals(agents.home(name).resolve("store")).begin(folder.toRealPath(), false, terms)) {
                Displacement displacement = new Displacement(journal);
                for (String path : paths) {
                    if (Files.exists(folder.resolve(path)))
                        displacement.remove(
                                0,
                                new Expectation(
                                        path,
                                        path,
                                        EntryText.of(checkout.base()
                                                .index()
                                                .find(path)
                                                .orElse(null)),
                                        EntryText.of(next.find(path).orElse(null)),
                                        Expectation.stampOf(FileIdentity.of(folder.resolve(path))),
                                        false,
                                        false));
                    write(path, model.latest().get(path));
                }
            }
        }

        private PushRequest request(String artifact) {
            return PushRequest.of(folder, PushTarget.parse(artifact))
                    .allowed(List.of("deletion"))
                    .build();
        }

        private TreesService trees() throws Exception {
            return agents.agent(name).trees();
        }

        private void log(String action) {
            history.add(name + " " + action);
            said.clear();
        }

        private void hear(AgentEvent event) {
            if (event instanceof AgentEvent.Note || event instanceof AgentEvent.Warning) said.add(event.toString());
        }

        private Map<String, String> disk() throws IOException {
            Map<String, String> files = new HashMap<>();
            for (String path : TeamModel.PATHS) {
                if (Files.exists(folder.resolve(path))) files.put(path, Files.readString(folder.resolve(path)));
            }
            return files;
        }

        /** Deletes the file if there is no text. */
        private void write(String path, String text) throws IOException {
            if (text == null) Files.deleteIfExists(folder.resolve(path));
            else Files.writeString(place(path), text);
        }

        private Path place(String path) throws IOException {
            Files.createDirectories(folder.resolve(path).getParent());
            return folder.resolve(path);
        }
    }
}
