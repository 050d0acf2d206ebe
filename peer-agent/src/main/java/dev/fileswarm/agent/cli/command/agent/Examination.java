package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.AgentSettings;
import dev.fileswarm.agent.app.daemon.StartCheck;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.bucket.archive.Buckets;
import dev.fileswarm.agent.cli.access.FirstSteps;
import dev.fileswarm.agent.cli.access.GatewayOptions;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.MetricsAddress;
import dev.fileswarm.agent.cli.access.MountRows;
import dev.fileswarm.agent.cli.access.OwnAgent;
import dev.fileswarm.agent.cli.access.SharedHome;
import dev.fileswarm.agent.cli.failure.Failures;
import dev.fileswarm.agent.cli.home.ConfiguredSubscriptions;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.fleet.subscription.SubscriptionList;
import dev.fileswarm.agent.peer.transport.FileModes;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.QuotaAdvice;
import dev.fileswarm.agent.service.mount.MountStatus;
import dev.fileswarm.agent.service.subscription.BucketAccess;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerInfo;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.machine.Quota;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks at what this home needs, one thing after the other; none of it is changed. */
final class Examination {
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(30);
    private static final long LITTLE_ROOM_BYTES = 1L << 30;

    /** Stands in for the name while the other settings of a home without one are checked. */
    private static final PeerName NO_NAME = new PeerName("unnamed");

    private final Invocation invocation;
    private final Home home;
    private final List<Finding> findings = new ArrayList<>();

    Examination(Invocation invocation) {
        this.invocation = invocation;
        this.home = invocation.home();
    }

    private void checkMounts() {
        try {
            List<MountStatus> stored = new MountRows(invocation).withoutAgent();
            Optional<LocalApiAddress> address =
                    stored.isEmpty() ? Optional.empty() : invocation.agent().address();
            for (MountStatus mount : address.isPresent()
                    ? new LocalApiClient(address.get()).agent().mounts().list()
                    : stored) {
                if (mount.problem() != null)
                    findings.add(Finding.wrong(
                            "mount",
                            MountRows.describe(mount),
                            mount.problem(),
                            Advice.of("if you no longer need it: ").command("withdraw " + ShellWord.of(mount.path()))));
            }
        } catch (AgentException | IOException e) {
            // The checks of the home and the ports report that.
        }
    }

    private interface Look {
        Finding look() throws IOException, AgentException, InterruptedException;
    }

    List<Finding> findings() throws InterruptedException {
        look("home", this::home);
        TrackerInfo[] tracker = new TrackerInfo[1];
        look("tracker", () -> tracker(tracker));
        look("clock", () -> clock(tracker[0]));
        look("credential", () -> credential(tracker[0]));
        boolean isSignedIn = findings.getLast().isFine();
        look("ports", () -> ports(isSignedIn ? tracker[0] : null));
        look("disk", this::disk);
        findings.addAll(PlatformCheck.current().findings());
        PlatformCheck.current().ofFuse().ifPresent(findings::add);
        checkMounts();
        if (isSignedIn && tracker[0] != null && findings.getFirst().isFine()) {
            checkKeys(tracker[0]);
            checkQuotas();
            checkTags();
        }
        SubscriptionHealth subscriptions = SubscriptionHealth.of(invocation.agent());
        List<Finding> unserved = new ArrayList<>();
        Optional<SubscriptionList> stored = storedSubscriptions();
        for (BucketPath prefix : stored.map(SubscriptionList::buckets).orElse(Set.of()))
            look("bucket", () -> bucket(prefix, unserved));
        if (isSignedIn && tracker[0] != null) findings.addAll(unserved); // otherwise the tracker is the cause
        findings.addAll(subscriptions.obstacles());
        findings.addAll(subscriptions.leftovers());
        if (stored.isPresent() && findings.getFirst().isFine())
            findings.addAll(
                    SubscriptionHealth.ofFolders(settings(), stored.get().all()));
        return findings;
    }

    private void look(String about, Look look) throws InterruptedException {
        try {
            findings.add(look.look());
        } catch (IOException | AgentException | RuntimeException e) {
            findings.add(Finding.of(about, Failures.of(e, invocation.surroundings(), invocation.options())));
        }
    }

    /** An agent of another release is a problem to report, and is not restarted. */
    private Finding ports(TrackerInfo tracker) throws IOException, AgentException, InterruptedException {
        Optional<LocalApiAddress> address = invocation.agent().address();
        if (address.isPresent()) address.get().requireThisRelease();
        return new Reachability(invocation, settings(), tracker).check();
    }

    private Optional<SubscriptionList> storedSubscriptions() {
        try {
            return Optional.of(SubscriptionList.load(
                    home.folder(),
                    ConfiguredSubscriptions.read(
                            invocation.config(), invocation.surroundings().userHome())));
        } catch (AgentException | IOException | CommandFailure e) {
            return Optional.empty(); // the agent reports these files when it starts
        }
    }

    /** A running agent makes the check, because its credentials may differ from this command's. */
    private Finding bucket(BucketPath prefix, List<Finding> unserved)
            throws AgentException, IOException, InterruptedException {
        Optional<AgentService> agent = invocation.agent().ofThisRelease();
        BucketAccess access = agent.isPresent()
                ? agent.get().subscriptions().checkBucket(prefix)
                : Buckets.check(invocation.surroundings().environment(), prefix);
        if (!access.unserved().isEmpty()) unserved.add(SubscriptionHealth.unserved(prefix, access.unserved()));
        String found = prefix + " " + access.description();
        if (access.writeProblem() != null)
            return Finding.caution(
                    "bucket", found, access.writeProblem(), "ignore this if the archive should only serve");
        if (access.deleteProblem() != null)
            return Finding.caution(
                    "bucket", found, access.deleteProblem(), "ignore this if the archive should keep every version");
        return Finding.fine("bucket", found);
    }

    private void checkKeys(TrackerInfo tracker) {
        try {
            findings.addAll(new KeyChanges(invocation).findings(tracker.trackerId()));
        } catch (IOException | CommandFailure e) {
            findings.add(Finding.of(KeyChanges.ABOUT, Failures.of(e, invocation.surroundings(), invocation.options())));
        }
    }

    private void checkTags() {
        try {
            findings.addAll(UnservedTags.findings(invocation));
        } catch (IOException | CommandFailure e) {
            // The tracker has its own check.
        }
    }

    private void checkQuotas() {
        try {
            invocation.member().write(TrackerClient::quotas).stream()
                    .filter(Quota::isNear)
                    .map(Examination::quota)
                    .forEach(findings::add);
        } catch (IOException | CommandFailure e) {
            findings.add(Finding.of("quota", Failures.of(e, invocation.surroundings(), invocation.options())));
        }
    }

    private static Finding quota(Quota quota) {
        String why = "the tracker lists nothing new beyond that limit";
        Advice advice = QuotaAdvice.of(quota, "NAME");
        return quota.used() < quota.limit()
                ? Finding.caution("quota", quota.describe(), why, advice)
                : Finding.wrong("quota", quota.describe(), why, advice);
    }

    private AgentSettings settings() {
        return OwnAgent.settings(invocation, invocation.member().name().orElse(NO_NAME));
    }

    private Finding home() throws IOException, AgentException {
        AgentSettings settings = settings();
        GatewayOptions.configured(invocation);
        MetricsAddress.configured(invocation.config());
        invocation.config().sharedFolder(); // no agent needs it, but offer does
        if (!Files.exists(home.folder())) {
            return Finding.fine("home", home.folder() + " does not exist yet");
        }
        FileModes.requireSupported(home.folder());
        for (Path secret : home.secretFiles()) {
            if (!Files.isRegularFile(secret) || !FileModes.isOpenToOthers(secret)) continue;
            if (secret.equals(home.file(HomeFile.CONFIG)) && invocation.config().mayBePublic()) continue;
            return Finding.wrong(
                    "home",
                    secret + " can be read by others",
                    "it may hold a secret",
                    FileAccess.current().commandToMakePrivate(secret));
        }
        for (Path folder : List.of(home.folder(), home.file(HomeFile.LOGS), home.file(HomeFile.STORE))) {
            if (!Files.exists(folder) || (Files.isDirectory(folder) && Files.isWritable(folder))) continue;
            return Finding.wrong(
                    "home",
                    "cannot write to " + folder,
                    "it is not a folder that this user may write to",
                    "ls -ld " + folder);
        }
        SharedHome.refuse(home);
        StartCheck.checkFiles(settings, invocation.agent().isRunning());
        return Finding.fine("home", home.folder().toString());
    }

    private Finding tracker(TrackerInfo[] answer) throws IOException, AgentException {
        answer[0] = invocation.tracker().info();
        String url = invocation.tracker().url();
        Optional<String> joined = home.trackerId();
        if (joined.isPresent() && !joined.get().equals(answer[0].trackerId())) {
            return Finding.wrong(
                    "tracker",
                    url + " is not the tracker that this home joined",
                    "its id is " + answer[0].trackerId() + ", but this home joined " + joined.get(),
                    "check the address, or use a separate --home DIR for this tracker");
        }
        return Finding.fine(
                "tracker", url + " (version " + answer[0].version() + (answer[0].open() ? ", open)" : ", closed)"));
    }

    private Finding clock(TrackerInfo tracker) {
        if (tracker == null || tracker.serverTime() == null) {
            return Finding.fine("clock", "not checked: that needs a working tracker");
        }
        Duration off = Duration.between(tracker.serverTime(), Instant.now());
        if (off.abs().compareTo(CLOCK_TOLERANCE) <= 0) {
            return Finding.fine("clock", "within " + Math.max(1, off.abs().toSeconds()) + " s of the tracker's");
        }
        return Finding.wrong(
                "clock",
                "this machine's clock is " + invocation.tracker().clock().describeSkew(),
                "an agent with a wrong clock can reject valid credentials as expired",
                "set the clock of whichever machine is wrong: timedatectl set-ntp true");
    }

    private Finding credential(TrackerInfo tracker) throws IOException {
        Optional<PeerName> name = invocation.member().name();
        if (name.isEmpty()) {
            return Finding.wrong(
                    "credential",
                    "not registered",
                    "a name is needed to share and download",
                    FirstSteps.howToGetName(invocation));
        }
        if (tracker == null) return Finding.fine("credential", "not checked: that needs a working tracker");
        PeerInfo self;
        try {
            self = invocation.member().write(asked -> asked.peer(name.get()));
        } catch (TrackerProblemException e) {
            if (!e.is(ProblemCode.UNKNOWN_PEER)) throw e;
            return Finding.wrong(
                    "credential",
                    name.get() + " is no longer registered",
                    "the name was deregistered or removed by the operator, or the tracker's data was reset",
                    Advice.ofCommand("register " + name.get())
                            .and("; if that is refused, ask the operator for a join link"));
        }

        return Finding.fine("credential", "signed in as " + self.name());
    }

    private Finding disk() throws IOException {
        Path folder = home.folder();
        while (!Files.exists(folder)) folder = folder.getParent();
        Path here = invocation.surroundings().workingFolder();
        long freeAtHomeBytes = DiskRoom.freeBytes(folder);
        long freeHereBytes = DiskRoom.freeBytes(here);
        String room = Sizes.of(freeHereBytes) + " free here";
        if (Files.getFileStore(here).isReadOnly()) {
            return Finding.wrong(
                    "disk",
                    "cannot write to the current folder",
                    "the file system is read-only",
                    Advice.of("download elsewhere: ").command("get FILE --into DIR"));
        }
        if (Math.min(freeAtHomeBytes, freeHereBytes) < LITTLE_ROOM_BYTES) {
            return Finding.wrong(
                    "disk",
                    room + ", " + Sizes.of(freeAtHomeBytes) + " at " + folder,
                    "less than 1 GiB is free",
                    Advice.of("free some space, or download elsewhere: ").command("get FILE --into DIR"));
        }
        return Finding.fine("disk", Sizes.of(freeHereBytes) + " free in the current folder");
    }
}
