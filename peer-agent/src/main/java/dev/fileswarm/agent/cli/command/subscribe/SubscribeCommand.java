package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.command.HasTargetVolume;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.command.WritesFolder;
import dev.fileswarm.agent.cli.command.agent.AgentCommand;
import dev.fileswarm.agent.cli.home.Tilde;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Arguments;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.platform.usage.FolderLock;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.rollout.WaitLimit;
import dev.fileswarm.agent.service.subscription.BucketAccess;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionFields;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.TagPattern;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Starts or changes a subscription. */
@CommandLine.Command(
        name = "subscribe",
        description = "Keep a folder at the version that a tag points to",
        footer = {
            "",
            "DIR/current links to the live version, and is switched by one rename. OWNER/* follows all of an owner's artifacts,"
                    + " each in its own subfolder. Subscribing again changes the options, checks the files, and retries after a failure. The former options stay unless you change them or add --reset.",
            "",
            "OWNER/NAME:vN pins the folder to one version, outside all rollouts, until you subscribe to a tag again."
                    + " A version that the folder keeps needs no tracker.",
            "",
            "The hook, the check and the server run in DIR, and get FILESWARM_ARTIFACT, FILESWARM_TAG, FILESWARM_VERSION, FILESWARM_PREVIOUS_VERSION,"
                    + " FILESWARM_PATH and FILESWARM_VERSION_PATH. If one fails in a switch, the former version is restored. --run implies --foreground, unless the agent already runs.",
            "",
            "Examples:",
            "  fileswarm subscribe anna/model --into /srv/model --wait",
            "  fileswarm subscribe anna/data --into data --include train/",
            "  fileswarm subscribe anna/model --into model --run 'vllm serve current'",
            "  fileswarm subscribe anna/app:stable --into app --on-update ./restart.sh",
            "  fileswarm subscribe anna/model:v7 --into /srv/model --wait",
            "  fileswarm subscribe 'anna/*' --archive --into /srv/archive --keep 20",
            "  fileswarm subscribe 'anna/*' --archive --into s3://models/fileswarm"
        })
@OptionGroup(
        title = "Run, reload and check a server",
        options = "--run --check --startup-check --on-update --no-hook --no-check --ready-port")
@OptionGroup(title = "Time limits of the server", options = "--hook-timeout --check-timeout --drain --stop-timeout")
@OptionGroup(title = "Use the folder in other ways", options = "--attachable --archive")
@OptionGroup(title = "Limit what is stored", options = "--include --exclude --max-size --outside-links --no-hard-links")
@OptionGroup(title = "Run the agent in this process", options = "--foreground --port-range --limit-up --limit-down")
public final class SubscribeCommand extends AgentCommand implements WritesFolder, HasTargetVolume {
    private static final List<String> FOREGROUND_OPTIONS =
            List.of("--ready-port", "--port-range", "--limit-up", "--limit-down");

    @Parameters(
            index = "0",
            paramLabel = "OWNER/NAME[:TAG]",
            description = "The tag to follow, which need not exist yet, or :vN to pin a version.")
    String reference = "";

    @Option(
            names = "--into",
            paramLabel = "DIR",
            required = true,
            converter = PathText.class,
            description = "The folder for \"current\" and the versions. An archive may also be in s3://BUCKET/PREFIX.")
    String into = "";

    @Option(
            names = "--keep",
            paramLabel = "N",
            description =
                    "Keep this many versions, including the current one (default: as many as DIR has kept so far, or 2).")
    int keep = Subscription.DEFAULT_KEEP;

    @Option(
            names = "--archive",
            description =
                    "Store versions for other machines to download, and make none live. An archive follows every tag unless you name one."
                            + " It keeps each tag's version, the versions that a rollback needs, and as many others as --keep says.")
    boolean archive;

    @Option(
            names = "--attachable",
            description = "Let pods and other accounts attach to DIR, to keep a version and run their own hooks.")
    boolean attachable;

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(names = "--max-size", paramLabel = "SIZE", description = "Refuse versions larger than this.")
    @Nullable
    String maxSize;

    @Option(
            names = "--on-update",
            paramLabel = "COMMAND",
            description = "Run this shell command in DIR after each switch.")
    @Nullable
    String onUpdate;

    @Option(names = "--no-hook", description = "Drop the hook that DIR has had so far.")
    boolean noHook;

    @Option(names = "--no-check", description = "Drop the check that DIR has had so far.")
    boolean noCheck;

    @Option(names = "--reset", description = "Drop all options that DIR has had so far, except --keep.")
    boolean resets;

    @Option(
            names = "--hook-timeout",
            paramLabel = "D",
            description = "Fail if the hook or the wait for the check takes longer (default: 5m).")
    @Nullable
    String hookTimeout;

    @Mixin
    ServingOptions serving = new ServingOptions();

    @Option(names = "--outside-links", description = "Allow links that point outside the artifact.")
    boolean outsideLinks;

    @Option(
            names = "--no-hard-links",
            description = "Copy unchanged files into each version, for programs that refuse hard links.")
    boolean noHardLinks;

    @Option(names = "--wait", description = "Return once the version is live, or the last good one during a rollout.")
    boolean waits;

    @Option(
            names = "--timeout",
            paramLabel = "D",
            description = "With --wait, fail after this long (default: 30m without progress).")
    @Nullable
    String timeout;

    @Option(
            names = "--foreground",
            description =
                    "Run the agent in this process, and subscribe until it ends. The port and limit options need this.")
    boolean foreground;

    @Option(
            names = "--ready-port",
            paramLabel = "N",
            description = "Serve /ready, /healthz and /metrics on this port of all addresses.")
    @Nullable
    Integer readyPort;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public boolean runsAgent() {
        return foreground || serving.run != null;
    }

    @Override
    public Optional<Path> targetFolder() {
        requireCompatibleOptions();
        return runsAgent() ? writtenFolder() : Optional.empty();
    }

    @Override
    protected List<Subscription> subscriptions() {
        return List.of(subscription());
    }

    @Override
    protected Optional<InetSocketAddress> metricsAddress() {
        return readyPort == null ? super.metricsAddress() : Optional.of(new InetSocketAddress(readyPort));
    }

    @Override
    public Optional<Path> writtenFolder() {
        return Optional.of(subscription()).filter(one -> one.bucket().isEmpty()).map(Subscription::folderPath);
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Subscription subscription = subscription();
        WaitLimit waitLimit = waitLimit();
        requireCompatibleOptions();
        // A wildcard's check runs in folders that do not exist yet.
        if (subscription.monitorsHealth() && subscription.pattern().name() != null)
            serving.requireRunnable(subscription.folderPath().resolve("current"), surroundings());
        if (runsAgent()) {
            if (subscription.bucket().isEmpty()) SubscribedFolder.prepare(subscription);
            return foreground ? runAgent(member().requireName().value(), null) : runServer(subscription);
        }
        SubscriptionsService subscriptions = agent().start().subscriptions();
        Optional<BucketPath> bucket = subscription.bucket();
        if (bucket.isPresent()) tell(subscriptions.checkBucket(bucket.get()));
        if (!spec.commandLine().getParseResult().hasMatchedOption("--keep")) {
            keep = subscriptions.versionsToKeep(subscription);
            subscription = subscription();
            if (keep != Subscription.DEFAULT_KEEP)
                output().note("still keeping " + Count.of(keep, "version") + "; --keep changes that");
        }
        Subscription former = resets ? null : formerOf(subscription, subscriptions.list());
        if (former != null)
            subscription = withFormerWorkload(withFormerOptions(subscription, former), former.workload());
        Subscription masked = CallerUmask.addTo(subscription, invocation());
        subscriptions.subscribe(masked);
        output().done((archive ? "archiving " : "subscribed to ") + subscription.reference() + " in "
                + subscription.folder());

        if (subscription.pinsVersion())
            output().note("the folder is pinned, and takes no part in rollouts until you subscribe to a tag");
        StatusRows.describePart(subscription).ifPresent(output()::note);
        if (onUpdate != null)
            HookAdvice.of(onUpdate, surroundings().environment()).ifPresent(output()::warn);
        LiveWait wait = new LiveWait(subscriptions, subscription, output());
        List<SubscriptionStatus> statuses = waits ? wait.await(waitLimit.start(System::nanoTime)) : wait.statuses();
        CallerUmask.warning(masked, statuses.getFirst().subscription()).ifPresent(output()::warn);
        if (!waits && statuses.stream().allMatch(status -> status.wantedVersion() == null)) {
            Advice reason = statuses.getFirst().progress().explanation();
            output().note(reason.isEmpty() ? Advice.of("no version is known yet") : reason);
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("reference", subscription.reference());
        fields.put("folder", subscription.folder());
        fields.put("artifacts", statuses.stream().map(StatusRows::fields).toList());
        output().result(fields);
        return ExitStatus.OK;
    }

    private static @Nullable Subscription formerOf(Subscription wanted, List<SubscriptionStatus> present) {
        return present.stream()
                .filter(status -> status.folder().equals(wanted.folder())
                        || status.subscription().folder().equals(wanted.folder()))
                .map(SubscriptionStatus::subscription)
                .filter(subscription -> subscription.workload().server() == null)
                .findFirst()
                .orElse(null);
    }

    /** Keeps the limits of the folder, and what its users rely on. {@code --outside-links} is a permission, and must be given again. */
    private Subscription withFormerOptions(Subscription wanted, Subscription former) {
        Subscription merged = wanted.withDefaultsFrom(former);
        List<String> kept = new ArrayList<>();
        if (merged.attachable() && !attachable) kept.add("--attachable");
        if (merged.storage().maxBytes() != null && maxSize == null) kept.add("--max-size");
        if (merged.storage().noHardLinks() && !noHardLinks) kept.add("--no-hard-links");
        if (!merged.paths().equals(wanted.paths())) kept.add("patterns");
        if (!kept.isEmpty())
            output().note("still using the former " + String.join(", ", kept) + "; --reset drops the former options");
        return merged;
    }

    /** Keeps the folder's hook and check, without which a version would count as live although nothing has loaded it. */
    private Subscription withFormerWorkload(Subscription wanted, WorkloadOptions former) {
        if (!(wanted instanceof Subscription.Live live) || !former.judgesSwitches()) return wanted;
        boolean keepsHook = onUpdate == null && !noHook && former.onUpdate() != null;
        boolean keepsCheck = serving.check == null && !noCheck && former.check() != null;
        if (keepsHook) output().note("still running the former hook; --no-hook drops it");
        if (keepsCheck) output().note("still running the former check; --no-check drops it");
        return live.running(new WorkloadOptions(
                keepsHook ? former.onUpdate() : onUpdate,
                keepsCheck ? former.check() : serving.check(),
                /* server= */ null,
                (hookTimeout == null && (keepsHook || keepsCheck) ? former : live.workload()).timeoutSeconds()));
    }

    /** Runs the server beside the home's agent, or with an agent of its own if there is none. */
    private ExitStatus runServer(Subscription subscription) throws IOException, AgentException, InterruptedException {
        String name = member().requireName().value();
        AttachedServer server =
                new AttachedServer(invocation(), CallerUmask.addTo(subscription, invocation()), readyPort);
        while (true) {
            try (FolderLock lease = server.awaitTurn().orElse(null)) {
                if (lease == null) return runAgent(name, null);
                requireNoStartOptions();
                return server.run(agent().start());
            } catch (AgentException e) {
                // Another agent may have been starting at the same time, as after a boot.
                if (!e.is(ErrorCode.HOME_IN_USE) || !agent().isRunning()) throw e;
            }
        }
    }

    @Override
    protected void started(Agent agent) throws InterruptedException {
        Subscription subscription = subscription();
        agent.subscriptions()
                .statuses()
                .awaitWhyEmpty(subscription)
                .map(Advice.of("waiting for a version of " + subscription.reference() + ": ")::and)
                .ifPresent(output()::note);
    }

    /** Checks a path, but keeps its text, since a {@link Path} would merge the slashes of {@code s3://}. */
    static final class PathText implements CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String text) {
            Arguments.path(text);
            return text;
        }
    }

    private void requireCompatibleOptions() {
        if (noHook && onUpdate != null)
            throw CommandFailure.usage("--no-hook cannot be combined with --on-update", "leave one of them out");
        if (noCheck && serving.check != null)
            throw CommandFailure.usage("--no-check cannot be combined with --check", "leave one of them out");
        if (runsAgent() && waits)
            throw CommandFailure.usage(
                    (foreground ? "--foreground" : "--run") + " cannot be combined with --wait",
                    "probe --ready-port instead");
        if (readyPort != null && (readyPort < 0 || readyPort > 65_535))
            throw CommandFailure.usage(
                    "invalid value " + readyPort + " for --ready-port", "use 1 to 65535, or 0 for any free port");
        for (String option : FOREGROUND_OPTIONS) {
            if (!runsAgent() && spec.commandLine().getParseResult().hasMatchedOption(option))
                throw CommandFailure.usage(option + " needs --foreground", "add that, or leave it out");
        }
    }

    private void tell(BucketAccess access) {
        output().note("the bucket is " + access.description());
        if (access.writeProblem() != null)
            output().warn("this archive can only serve what the bucket has: " + access.writeProblem());
        else if (access.deleteProblem() != null)
            output().warn("this archive cannot remove old versions: " + access.deleteProblem());
    }

    private Subscription subscription() {
        Duration hookLimit =
                hookTimeout == null ? Subscription.DEFAULT_HOOK_TIMEOUT : Times.parse("--hook-timeout", hookTimeout);
        Long maxBytes = maxSize == null ? null : Sizes.parse(maxSize, "--max-size");
        String folder = BucketPath.isMeant(into)
                ? into
                : surroundings()
                        .resolve(Tilde.expand(Path.of(into), surroundings()))
                        .toString();
        try {
            return new SubscriptionFields(
                            reference,
                            folder,
                            keep,
                            maxBytes,
                            onUpdate,
                            hookLimit.toSeconds(),
                            outsideLinks,
                            archive,
                            attachable,
                            serving.check(),
                            serving.server(readyPort != null, output().isJson()),
                            noHardLinks,
                            patterns.include(),
                            patterns.exclude(),
                            /* umask= */ null)
                    .parse();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    String.valueOf(e.getMessage()), Advice.of("for example: ").command(example()));
        }
    }

    private String example() {
        if (!BucketPath.isMeant(into))
            return archive
                    ? "subscribe anna/model --archive --into /srv/archive"
                    : "subscribe anna/model:stable --into /srv/model";
        try {
            TagPattern.parse(reference);
            return "subscribe " + ShellWord.of(reference) + " --archive --into "
                    + ShellWord.of(BucketPath.parse(into).toString());
        } catch (IllegalArgumentException e) {
            // An invalid address may contain a credential, so it is not repeated.
            return "subscribe anna/model --archive --into s3://BUCKET/PREFIX";
        }
    }

    private WaitLimit waitLimit() {
        if (timeout == null) return WaitLimit.DEFAULT;
        if (!waits)
            throw CommandFailure.usage("--timeout needs --wait", "add --wait, or use --hook-timeout to limit the hook");
        return WaitLimit.total(Times.parse("--timeout", timeout));
    }
}
