package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.command.Resumable;
import dev.fileswarm.agent.cli.command.rollout.Goal;
import dev.fileswarm.agent.cli.command.rollout.RemainingWait;
import dev.fileswarm.agent.cli.command.rollout.RolloutId;
import dev.fileswarm.agent.cli.command.rollout.RolloutOptions;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Publishes a folder or a file as the next version of an artifact. */
@NullMarked
@CommandLine.Command(
        name = "push",
        description = "Publish a folder or a file as a new version of an artifact",
        footer = {
            "",
            "Keeps paths, dotfiles, empty folders, executable bits and links. Skips .git,",
            ".hg, .svn and the patterns in .fileswarmignore. If the folder is unchanged,",
            "only the tag moves. Without readers, every machine can read the artifact.",
            "A folder keeps its --exclude patterns until --allow PATTERN drops one.",
            "",
            "With --wait, the status is 0 once the version is live on at least one subscriber",
            "and on all that were online at the start. A failure or the timeout is status 1.",
            "",
            "With FILESWARM_WRITER_KEY and FILESWARM_JOIN_LINK set, it runs as a CI job: it",
            "waits for at least one other copy, and leaves no agent or registration behind.",
            "",
            "Examples:",
            "  fileswarm push ./checkpoint model -m 'epoch 12'",
            "  fileswarm push docs --watch",
            "  fileswarm push ./checkpoint model:beta",
            "  fileswarm push ./checkpoint model --snapshot --keep 3",
            "  fileswarm push ./checkpoint model --canary 1 --wait",
            "  fileswarm push ./checkpoint model --canary 1 --soak 10m --wait --rollback-on-failure",
            "  fileswarm push ./checkpoint model --readers @gpu,ben",
            "  fileswarm push dist anna/site --wait-copies 2",
            "  fileswarm push - db.sql --keep 7 < dump.sql",
            "  fileswarm push build --exclude '*.o' --dry-run",
            "  fileswarm push ~/.cache/huggingface/hub/models--gpt2/snapshots/607a30d gpt2 --follow-links"
        })
@OptionGroup(title = "Release in stages", options = RolloutOptions.STAGES)
@OptionGroup(title = "Wait for the result", options = RolloutOptions.WAITING)
@OptionGroup(
        title = "Choose and check the files",
        options =
                "--exclude --gitignore --no-gitignore --follow-links --outside-links --allow --strict --if-current --allow-empty --rehash")
@OptionGroup(title = "Save bandwidth", options = "--reuse --limit-up --limit-down")
public final class PushCommand extends Command implements Resumable {
    @Parameters(index = "0", paramLabel = "PATH", description = "A folder, a file, or - for standard input.")
    Path path = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "[OWNER/]NAME[:TAG]",
            description = "The artifact (default: the base name of PATH) and the tag to move (default: latest).")
    @Nullable
    String name;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "Describe this version.")
    String message = "";

    @Mixin
    ScanFlags scan = new ScanFlags();

    @Option(names = "--gitignore", description = "Leave out what .gitignore files list, now and later.")
    boolean usesGitignore;

    @Option(names = "--no-gitignore", description = "Push those files too.")
    boolean ignoresGitignore;

    @Option(names = "--outside-links", description = "Keep links that leave the folder; receivers must allow them too.")
    boolean outsideLinks;

    @Option(
            names = "--snapshot",
            description =
                    "Serve a reflink or copy, so that editing PATH does not affect this version, and the next can be sent as a patch.")
    boolean snapshot;

    @Option(
            names = "--reuse",
            paramLabel = "PATH",
            description =
                    "Send this version as a patch against the tag's current version, whose files are in PATH. Use it where no snapshot is kept, as in CI.")
    @Nullable
    Path reuse;

    @Option(names = "--dry-run", description = "List what would be pushed, and publish nothing.")
    boolean dryRun;

    @Option(names = "--rehash", description = "Read every file, also those that look unchanged since the last push.")
    boolean rehash;

    @Option(names = "--allow-empty", description = "Push even if PATH has no data and the tag's version has some.")
    boolean allowEmpty;

    @Option(names = "--strict", description = "Push nothing if the review objects. This is the default.")
    boolean strict;

    @Mixin
    AllowOption allow = new AllowOption();

    @Option(
            names = "--if-current",
            description =
                    "Push nothing if the tag's version has changes that PATH lacks, even if PATH is no working copy.")
    boolean ifCurrent;

    @Mixin
    WatchOption watch = new WatchOption();

    @Mixin
    KeepOption keep = new KeepOption();

    @Mixin
    ReaderOptions readers = new ReaderOptions();

    @Mixin
    RolloutOptions rolloutOptions = new RolloutOptions();

    @Mixin
    LimitOptions limits = new LimitOptions();

    @CommandLine.Spec
    CommandSpec spec = CommandSpec.create();

    /** The agent cannot read this command's standard input, or its other open files. */
    @Override
    protected boolean needsOwnProcess() {
        return path.equals(PushSource.STANDARD_INPUT)
                || surroundings().isPerProcess(path)
                || (reuse != null && surroundings().isPerProcess(reuse));
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (scan.followLinks && outsideLinks) {
            throw CommandFailure.usage("--follow-links and --outside-links cannot be combined", "use only one of them");
        }
        if (usesGitignore && ignoresGitignore)
            throw CommandFailure.usage("--gitignore cannot be combined with --no-gitignore", "leave one of them out");
        PushSource input = PushSource.of(
                invocation(),
                path,
                name == null ? null : target(path, name),
                spec.commandLine().getParseResult());
        Path source = input.path();
        SymbolicLinkPolicy links =
                scan.links(outsideLinks ? SymbolicLinkPolicy.KEEP_OUTSIDE : SymbolicLinkPolicy.INSIDE_ONLY);
        List<String> exclude = scan.excludeIn(source, this);
        FolderScans.options(exclude, links); // fails for a malformed pattern
        boolean setsReaders = !readers.readers().isEmpty();
        keep.check(dryRun, output());
        Strategy strategy = rolloutOptions.strategy();
        String reused = reusedPath();
        Goal goal = invocation().isJob() ? rolloutOptions.goalOfJob() : rolloutOptions.goal();
        watch.check(invocation());
        RecipientQuestion operands =
                new RecipientQuestion(invocation(), allow.allowed(surroundings(), List.of(source)));
        operands.checkSpelling(source, exclude);
        if (name != null && followsExclude(name)) operands.afterExclude(source, name, dryRun, limits);
        if (!dryRun) {
            limits.requireSense();
            limits.requireNoAgent(agent());
            if (name == null && !setsReaders)
                name = PushQuestion.proposeName(invocation(), source, limits).orElse(null);
        }
        List<String> allowed = allow.allowed(surroundings(), List.of(source));
        PushTarget target = target(source, name).withStrategy(strategy);
        if (!input.isPiped())
            exclude = new RememberedPatterns(invocation()).addTo(exclude, source, target, allow.words());
        PushRequest request = PushRequest.of(source, target)
                .message(message)
                .options(new PushOptions(exclude, links, snapshot || input.isPiped()))
                .flag(Flag.MOVE, input.isPiped())
                .flag(Flag.GITIGNORE, usesGitignore)
                .flag(Flag.NO_GITIGNORE, ignoresGitignore)
                .flag(Flag.REHASH, rehash)
                .flag(Flag.ALLOW_EMPTY, allowEmpty || allow.words().contains(Finding.Kind.EMPTY.word()))
                .allowed(allowed)
                .flag(Flag.IF_CURRENT, ifCurrent)
                .flag(Flag.ATTENDED, new Confirmation(invocation()).isInteractive())
                .flag(Flag.DEFAULT_NAME, name == null)
                .reuse(reused)
                .readers(readers.readers())
                .watchKeep(watch.keeping(keep.keep))
                .build();
        if (dryRun) return input.use(request, () -> new PushDryRun(invocation(), request).run(name));
        Optional<ReaderList> formerReaders = setsReaders
                ? agent().start(limits).readers().checkReplace(request.target().artifact(), readers.readers())
                : Optional.empty();
        if (!setsReaders && name != null) operands.beforePush(path, name, request, limits);
        input.checkTarget(request, limits);
        long startNanos = System.nanoTime();
        PushReport report = input.use(request, () -> pushMakingRoom(request));
        if (setsReaders)
            ReaderOptions.reportAfterPush(
                    agent().start(limits), report.version(), formerReaders, output(), output().isJson());
        if (report.created()
                && report.version().number() == 1
                && request.target().owner() == null) {
            new ArtifactLookup(invocation()).noteNamesakes(report.version());
        }
        if (report.created() && report.version().number() == 1)
            PushAdvice.noteOwnerKey(invocation(), report.version().artifact());
        PushLines.printResult(invocation(), request, report, Duration.ofNanos(System.nanoTime() - startNanos));
        // Subscribers need no get. A pipe always gets the command, which a script may pass on.
        if (!output().isForPerson()
                || (!goal.live()
                        && !watch.isSet
                        && PushAdvice.HOW_TO_GET.claim(
                                invocation(), report.version().artifact())))
            PushLines.printGetHint(output(), request, report);
        Map<String, Object> fields = PushLines.fields(request, report);
        fields.putAll(watch.announce(output(), request, report));
        fields.putAll(keep.prune(invocation(), report.version().artifact().latest()));
        RolloutId rollout = RolloutId.of(report.version(), request.target().tag(), report.counter());
        if (!request.target().strategy().equals(Strategy.NONE)) {
            if (!report.moved())
                output().note(rollout.reference() + " is already v" + rollout.version()
                        + "; no new rollout was started");
            if (!goal.waits()) output().note(Advice.of("follow the rollout: ").and(rollout.watchCommand()));
        }
        if (report.moved()) goal = goal.ofPushAt(startNanos);
        RemainingWait.announce(invocation(), rollout, goal, fields);
        fields.putAll(rolloutOptions.await(invocation(), rollout, goal, !report.moved()));
        output().result(fields);
        return ExitStatus.OK;
    }

    private boolean followsExclude(String word) {
        List<String> words = spec.commandLine().getParseResult().originalArgs();
        return scan.exclude.stream()
                .anyMatch(pattern -> Collections.indexOfSubList(words, List.of("--exclude", pattern, word)) >= 0);
    }

    @Override
    protected Optional<Effect> effect() {
        return dryRun ? Optional.empty() : Optional.of(Effect.safeToRepeat("the tag has moved"));
    }

    @Override
    public Command remainderAfter(String checkpoint) {
        return new RemainingWait(checkpoint);
    }

    private PushReport pushMakingRoom(PushRequest request) throws IOException, AgentException, InterruptedException {
        try {
            return push(this, request, limits);
        } catch (AgentException e) {
            Reference artifact = request.target().artifact();
            if (!e.code().equals(ProblemCode.TOO_MANY) || !keep.makeRoom(invocation(), artifact)) throw e;
            return push(this, request, limits);
        }
    }

    /** Pushes through an agent that keeps running, and prints its notes. */
    static PushReport push(Command command, PushRequest request, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        Output output = command.output();
        AgentReporter reporter = new AgentReporter(output);
        AtomicReference<AgentEvent.@Nullable Note> recommendation = new AtomicReference<>();
        PushReport report = PushQuestion.push(
                command.invocation(), command.agent().start(limits).trees(), request, event -> {
                    if (event instanceof AgentEvent.Note note && note.recommendsSnapshot() && !output.isJson())
                        recommendation.set(note);
                    else reporter.on(event);
                });
        output.progress("");
        AgentEvent.Note note = recommendation.get();
        if (note != null
                && PushAdvice.USE_SNAPSHOT.claim(
                        command.invocation(), report.version().artifact())) reporter.on(note);
        PushLines.printNotes(command.invocation(), request, report);
        return report;
    }

    private @Nullable String reusedPath() {
        if (reuse == null) return null;
        Path base = surroundings().resolveForAgent(reuse);
        if (!Files.exists(base))
            throw new CommandFailure(
                    ErrorCode.FILE_NOT_FOUND,
                    "no such file or folder: " + base,
                    "check the path of --reuse, or leave it out");
        return base.toString();
    }

    /** The given name, or else the base name of the source. */
    static PushTarget target(Path source, @Nullable String given) {
        try {
            return PushTarget.parse(
                    given != null ? given : new ArtifactName(Objects.toString(source.getFileName(), "")).value());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    ErrorCode.BAD_REFERENCE,
                    e.getMessage(),
                    Advice.of("give a name without a version number: ").command("push PATH [OWNER/]NAME[:TAG]"));
        }
    }
}
