package dev.fileswarm.agent.cli.demo;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Shares a file and syncs a folder on this machine, and then shows three rollouts: a folder, a small change, and a bad version that is rolled back. */
@NullMarked
public final class Demo implements AutoCloseable {
    private static final String PUBLISHER = "anna";
    private static final List<String> SUBSCRIBERS = List.of("ben", "carla", "dora");
    private static final String ARTIFACT = "model";
    private static final String REFERENCE = PUBLISHER + "/" + ARTIFACT;

    private static final Pattern TRACKER_READY = Pattern.compile("tracker listening on (http\\S+)");
    private static final Pattern PEER_READY = Pattern.compile("is online at ");
    private static final Duration ROLLOUT_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final String launcher;
    private final Path folder;
    private final BiConsumer<String, Advice> lines;
    private final List<DemoProcess> processes = new CopyOnWriteArrayList<>();
    private final Map<String, AgentService> agents = new HashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Creates the demo's temporary folder.
     *
     * @param launcher path of the {@code fileswarm} launcher
     * @param lines takes the padded label and the text of each line
     */
    public Demo(String launcher, BiConsumer<String, Advice> lines) throws IOException {
        this.launcher = launcher;
        this.lines = lines;
        this.folder = Files.createTempDirectory("fileswarm-demo-");
    }

    /** Runs the demo, and returns whether every copy was identical to its source after each step. */
    public boolean run(boolean showsPages) throws IOException, InterruptedException, AgentException, DemoFailure {
        say("", "Anna offers a file. Three machines download it, from her and from each other.");
        DemoProcess trackerProcess = start("tracker", "tracker", "--port", "0", "--management-port", "0");
        DemoModel model = DemoModel.create(folder.resolve(ARTIFACT));
        String tracker = trackerProcess.await(TRACKER_READY).group(1);
        say("tracker", tracker);
        startPeers(tracker);

        boolean isIdentical = shareFile();
        syncFolder();

        boolean showsRollouts = Ability.SUBSCRIPTIONS.isAvailable();
        if (showsRollouts) {
            isIdentical &= showRollouts(model);
        } else {
            publisher().push(model.path(), Strategy.NONE); // for the guest page
            say("", "The rest of the demo shows rollouts, which need Linux or macOS.");
        }
        say(
                "verified",
                isIdentical
                        ? "every copy is byte-identical to Anna's " + (showsRollouts ? "folder" : "file")
                        : "a copy DIFFERS from Anna's folder or file");
        if (showsPages) {
            say("web page", tracker);
            say("Swagger UI", tracker + "/swagger-ui.html");
        }
        return isIdentical;
    }

    private boolean showRollouts(DemoModel model)
            throws IOException, InterruptedException, AgentException, DemoFailure {
        say("", "Anna pushes a folder to three machines, then a small change, and then a bad version.");
        for (String name : SUBSCRIBERS) subscribe(name);
        say("", "each adds a hook: --on-update '" + DemoModel.HOOK + "'");

        boolean isIdentical = rollOut(model);
        say(PUBLISHER, model.change());
        isIdentical &= rollOut(model);
        isIdentical &= rollOutBadVersion(model);
        return isIdentical;
    }

    /** After {@link #run}, gives a link with which a browser searches and downloads Anna's folder. */
    public void showGuestPage() throws IOException, InterruptedException, AgentException {
        say("guest page", publisher().linkForGuests());
    }

    private DemoProcess start(String name, String... arguments) throws IOException {
        DemoProcess process = DemoProcess.start(name, launcher, home(name), arguments);
        processes.add(process);
        return process;
    }

    private void startPeers(String tracker) throws IOException, InterruptedException, DemoFailure {
        Map<String, DemoProcess> peers = new LinkedHashMap<>();
        for (String name :
                Stream.concat(Stream.of(PUBLISHER), SUBSCRIBERS.stream()).toList()) {
            peers.put(name, start(name, "peer", name, "--tracker", tracker));
        }
        for (Map.Entry<String, DemoProcess> peer : peers.entrySet()) {
            peer.getValue().await(PEER_READY);
            LocalApiAddress address = LocalApiAddress.read(HomeFile.AGENT_ADDRESS.in(home(peer.getKey())))
                    .orElseThrow(() -> new DemoFailure("an agent is online but has no local API"));
            agents.put(peer.getKey(), new LocalApiClient(address).agent());
        }
    }

    /** Returns whether all copies are identical. Machines download in turn, so each has one more source than the last. */
    private boolean shareFile() throws IOException, InterruptedException, AgentException, DemoFailure {
        DemoFile file = DemoFile.createIn(folder);
        say(PUBLISHER, Advice.of("$ ").command("offer " + DemoFile.NAME));
        file.offer(agent(PUBLISHER));

        String searcher = SUBSCRIBERS.getFirst();
        say(searcher, Advice.of("$ ").command("search " + DemoFile.SEARCH_WORD));
        FileRow found = DemoFile.search(agent(searcher));
        say("", "finds " + found.name() + " (" + PlainFiles.size(found.size()) + "), offered by " + found.owner());

        boolean isIdentical = true;
        for (String name : SUBSCRIBERS) {
            Path downloads = Files.createDirectory(home(name).resolve("downloads"));
            say(name, Advice.of("$ ").command("get " + found.name()));
            say("", DemoFile.download(agent(name), found, downloads));
            isIdentical &= file.isIdenticalTo(downloads.resolve(found.name()));
        }
        return isIdentical;
    }

    /** Fails unless each save arrives intact. */
    private void syncFolder() throws IOException, InterruptedException, AgentException, DemoFailure {
        String colleague = SUBSCRIBERS.getFirst();
        String reference = PUBLISHER + "/" + DemoPaper.NAME;
        DemoPaper own = new DemoPaper(agent(PUBLISHER), folder.resolve(DemoPaper.NAME));
        DemoPaper copy = new DemoPaper(agent(colleague), folder.resolve(colleague + "s-" + DemoPaper.NAME));
        say("", "Anna and Ben work in one folder. What either of them saves reaches the other.");
        own.append("A first line");
        say(PUBLISHER, Advice.of("$ ").command("sync " + DemoPaper.NAME + " --with " + colleague));
        own.sync(PushTarget.parse(reference), List.of(colleague));
        say(colleague, Advice.of("$ ").command("sync " + DemoPaper.NAME + " " + reference));
        copy.sync(PushTarget.parse(reference), List.of());

        saySaved(colleague, PUBLISHER, copy.saveFor(own, "A line by Ben"));
        saySaved(PUBLISHER, colleague, own.saveFor(copy, "An answer by Anna"));
    }

    private void saySaved(String author, String receiver, double seconds) {
        say(
                author,
                String.format(Locale.ROOT, "saves %s, and %s has it after %.1f s", DemoPaper.FILE, receiver, seconds));
    }

    private void subscribe(String name) throws IOException, InterruptedException, AgentException {
        Subscription subscription = Subscription.of(
                REFERENCE, into(name).toString(), StorageOptions.DEFAULT, WorkloadOptions.ofHook(DemoModel.HOOK));
        agent(name).subscriptions().subscribe(subscription);
        say(name, Advice.of("$ ").command("subscribe " + REFERENCE + " --into srv"));
    }

    /** Pushes the folder, waits for all subscribers, and returns whether their copies are identical to it. */
    private boolean rollOut(DemoModel model) throws IOException, InterruptedException, AgentException, DemoFailure {
        say(PUBLISHER, Advice.of("$ ").command("push " + ARTIFACT + " --wait"));
        long uploadedBefore = agent(PUBLISHER).status().uploadedBytes();
        long startNanos = System.nanoTime();
        PushReport push = publisher().push(model.path(), Strategy.NONE);
        ArtifactVersion version = push.version();
        for (String name : SUBSCRIBERS) awaitLive(name, version, startNanos);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        publisher().awaitSuccess(version.number(), push.counter());

        long sent = agent(PUBLISHER).status().uploadedBytes() - uploadedBefore;
        long copies = version.size() * SUBSCRIBERS.size();
        say(
                "v" + version.number(),
                String.format(
                        Locale.ROOT,
                        "is live on %d machines after %.1f s (%s, %s)",
                        SUBSCRIBERS.size(),
                        seconds,
                        Count.of(version.files(), "file"),
                        PlainFiles.size(version.size())));
        say(
                "",
                String.format(
                        Locale.ROOT,
                        "%s sent %s instead of %s, which saves %.1f %%",
                        PUBLISHER,
                        PlainFiles.size(sent),
                        PlainFiles.size(copies),
                        Math.floor(1000.0 * (copies - sent) / copies) / 10));
        return areCopiesIdentical(model);
    }

    /** Pushes a version that the hook rejects, and returns whether the copies are intact after the rollback. */
    private boolean rollOutBadVersion(DemoModel model)
            throws IOException, InterruptedException, AgentException, DemoFailure {
        say(PUBLISHER, model.damage());
        say(PUBLISHER, Advice.of("$ ").command("push " + ARTIFACT + " --canary 1 --wait --rollback-on-failure"));
        PushReport push = publisher().push(model.path(), new Strategy("1", /* together= */ false));
        RolloutSnapshot halted = publisher().awaitFailure(push);
        List<String> spared = new ArrayList<>(SUBSCRIBERS);
        halted.failures().forEach(failed -> spared.remove(failed.peer().value()));
        say("v" + push.version().number(), "fails the hook on the canary, " + RolloutSnapshot.names(halted.failures()));
        say("", "the rollout halts before " + String.join(" and ", spared) + " switch");

        long restored = publisher().rollBack(push);
        say("rollback", "all " + SUBSCRIBERS.size() + " machines are live on v" + restored);
        say(PUBLISHER, model.repair());
        return areCopiesIdentical(model);
    }

    private boolean areCopiesIdentical(DemoModel model) throws IOException {
        boolean isIdentical = true;
        for (String name : SUBSCRIBERS)
            isIdentical &= model.isIdenticalTo(into(name).resolve("current"));
        return isIdentical;
    }

    private void awaitLive(String name, ArtifactVersion version, long startNanos)
            throws IOException, InterruptedException, AgentException, DemoFailure {
        while (true) {
            SubscriptionStatus status = agent(name).subscriptions().list().getFirst();
            SubscriberProgress progress = status.progress();
            if (progress.state() == State.LIVE && Objects.equals(status.liveVersion(), version.number())) return;
            if (progress.state() == State.FAILED || System.nanoTime() - startNanos > ROLLOUT_TIMEOUT.toNanos()) {
                throw new DemoFailure(
                        name + " is " + progress.state() + (progress.reason() == null ? "" : ": " + progress.reason()));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private DemoPublisher publisher() {
        return new DemoPublisher(agent(PUBLISHER), Reference.parse(REFERENCE), ROLLOUT_TIMEOUT);
    }

    private AgentService agent(String name) {
        return Objects.requireNonNull(agents.get(name));
    }

    private Path home(String name) {
        return folder.resolve(name);
    }

    private Path into(String name) {
        return home(name).resolve("srv");
    }

    private void say(String what, String text) {
        say(what, Advice.of(text));
    }

    private void say(String what, Advice text) {
        lines.accept(String.format("  %-11s ", what), text);
    }

    /** Ends every process and removes every file of the demo. */
    @Override
    public void close() throws IOException {
        if (!closed.compareAndSet(false, true)) return;
        processes.reversed().forEach(DemoProcess::end);
        processes.reversed().forEach(DemoProcess::close);
        Folders.deleteRecursively(folder);
    }
}
