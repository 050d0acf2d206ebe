package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.NamePattern;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.AgentClient;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.LocalPath;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.HasTargetVolume;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.command.Resumable;
import dev.fileswarm.agent.cli.failure.FailuresAmongMany;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.values.PastTime;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.process.LocalZone;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads files and artifacts. */
@NullMarked
@CommandLine.Command(
        name = "get",
        aliases = "pull",
        description = "Download files or artifacts, or restore earlier ones",
        footer = {
            "",
            "Downloads from all machines that have the data and verifies every chunk. If no machine has it, get waits for one. Run the same command again to resume an interrupted download. A folder that holds another version of the artifact is updated in place.",
            "",
            "This machine keeps the files that pushes and updates replace or delete. \"get --history PATH\" brings back what was deleted from a working copy. For an earlier state of a file, find its version with \"fileswarm versions OWNER/NAME/PATH\". In a synced folder, these also use what the other members have kept, and \"get PATH\" fetches a path outside this machine's part to its place.",
            "",
            "With --at, it takes the version of that time, and follows a path back through its moves. A path in a working copy is restored in its place, unless you add -o or --into.",
            "",
            "Examples:",
            "  fileswarm get big.iso",
            "  fileswarm get a.csv b.csv '*.jpg' --into data",
            "  fileswarm get anna/model --into /srv --seed",
            "  fileswarm get anna/model:v3 --include '*.json'",
            "  fileswarm get anna/docs/protocols/blot.md",
            "  fileswarm get anna/paper:v3/draft.md --into paper --force",
            "  fileswarm get lab/raw/scan.tif",
            "  fileswarm get --history paper/figures",
            "  fileswarm get --at tuesday paper/figures --dry-run",
            "  fileswarm get anna/paper --at '2027-01-05 14:30' -o paper-then",
            "  fileswarm get 3f2a91c0 -o ~/Downloads/copy.iso",
            "  fileswarm get film.mkv --chunks 0,2,5-9",
            "  fileswarm get big.iso --from alice",
            "  fileswarm get big.iso --confirm-at 50%%",
            "  fileswarm get big.iso --background",
            "  fileswarm get logs.tar -o - | tar x"
        })
@OptionGroup(
        title = "Choose what to download",
        options = "--include --exclude --released --history --at --chunks --outside-links")
@OptionGroup(
        title = "Control the transfer",
        options = "--from --reuse --give-up-after --confirm-at --transport --limit-up --limit-down")
public final class GetCommand extends Command implements HasTargetVolume, Resumable {
    private static final Pattern LOCAL_PATH = Pattern.compile("(\\.{1,2}|\\.{0,2}/.*|.*/)");

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|ID",
            description =
                    "File name, quoted pattern, content id (8 or more digits), [OWNER/]NAME[:VERSION], or OWNER/NAME[:VERSION]/PATH.")
    List<String> operands = List.of();

    @Option(
            names = "-o",
            paramLabel = "PATH",
            description = "Save to this path; - for standard output (a folder as tar).")
    @Nullable
    String outputPath;

    @Option(names = "--into", paramLabel = "DIR", description = "Save into this folder, creating it if needed.")
    @Nullable
    Path into;

    @Mixin
    GetOptions options = new GetOptions();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Take the state at a time, such as 2027-01-05, 14:30, tuesday or 3h (ago). A day means its end.")
    @Nullable
    String at;

    @Option(
            names = "--confirm-at",
            paramLabel = "PERCENT",
            description = "Pause there, such as at 50%%, and ask whether to continue.")
    @Nullable
    String confirmAt;

    @Option(
            names = {"-b", "--background"},
            description = "Download in the background.")
    boolean background;

    @Option(names = "--dry-run", description = "Show how much would be downloaded, and change nothing.")
    boolean dryRun;

    @Option(names = "--seed", description = "Keep serving the download to other machines afterwards.")
    boolean seed;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also show each machine, the transport, the id and the last byte.")
    boolean verbose;

    @Mixin
    LimitOptions limits = new LimitOptions();

    /** The download that this command began in an agent which has exited. A tag is not resolved again. */
    private @Nullable FetchRequest begun;

    /** The command that takes back a restore to a time. */
    private @Nullable Advice undo;

    /** The name of the awaited download while it is paused. Repeating the command would only wait for it again. */
    private volatile @Nullable String paused;

    /** A checkpoint describes one download to a disk. */
    @Override
    protected boolean needsOwnProcess() {
        return operands.size() > 1
                || NamePattern.parse(operands.getFirst()).isPresent()
                || Destination.meansStdout(outputPath)
                || confirmAt != null
                || background
                || options.reuse.stream().anyMatch(surroundings()::isPerProcess)
                || mayHavePerProcessTarget();
    }

    /** The target is not known yet, but a link is followed only under a name that the user has typed. */
    private boolean mayHavePerProcessTarget() {
        try {
            Path given = Objects.requireNonNullElse(into, Path.of("")).resolve(Objects.toString(outputPath, ""));
            return surroundings().isPerProcess(given)
                    || Stream.of(operands.getFirst().split("/", -1))
                            .flatMap(name -> Stream.of(name, name.split("[:@]", 2)[0]))
                            .map(given::resolve)
                            .anyMatch(surroundings()::isPerProcess);
        } catch (InvalidPathException e) {
            return false; // run() reports it
        }
    }

    @Override
    public Command remainderAfter(String checkpoint) {
        begun = StoredJson.parse(checkpoint, FetchRequest.class);
        return this;
    }

    @Override
    public Optional<Path> targetFolder() {
        Destination destination = Destination.of(surroundings(), into, outputPath);
        if (destination.isStdout()) return Optional.empty();
        Path named = destination.folder().resolve(Objects.requireNonNullElse(destination.name(), ""));
        // -o may name the mount point itself.
        return Optional.of(
                Files.isDirectory(named) && !Files.isWritable(destination.folder()) ? named : destination.folder());
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        options.validate();
        requireCompatibleOptions();
        limits.requireSense();
        if (at != null) goBackTo(at);
        if (restoresDeletedPath()) return ExitStatus.OK;
        aimAtAbsentPath();
        Destination destination = Destination.of(surroundings(), into, outputPath);
        boolean mayAsk = !dryRun && !background;
        GetQueue.Transfer toTarget = new ConflictChoice(
                invocation(),
                new RoomChoice(invocation(), prepared(destination), mayAsk),
                options.keepBoth,
                options.history,
                mayAsk);
        GetQueue.Transfer transfer = into != null || outputPath != null
                ? toTarget
                : new WorkingCopyChoice(
                        invocation(),
                        toTarget,
                        options.history ? "get --history " : "get ",
                        operands.size() == 1 ? operands.getFirst() : null,
                        mayAsk && operands.size() == 1 && !options.history);
        if (operands.size() > 1) requireFitForSeveral(destination);
        limits.requireNoAgent(agent());
        try {
            return Farewell.before(() -> get(destination, transfer));
        } catch (InterruptedException e) {
            String name = paused;
            throw new CommandFailure(
                    ErrorCode.INTERRUPTED,
                    "interrupted",
                    name == null ? Advice.toRepeat("run the same command again to resume") : toResume(name));
        }
    }

    /** Replaces the time by the version that it names, and a path in a working copy by its place. */
    private void goBackTo(String time) throws AgentException, IOException, InterruptedException {
        refuseIf(operands.size() > 1, "--at", "several files");
        refuseIf(options.released, "--at", "--released");
        PastOperand past = PastOperand.resolve(
                invocation(), operands.getFirst(), PastTime.parse("--at", time, Instant.now(), LocalZone::at));
        past.announce(output());
        at = null;
        operands = List.of(past.reference());
        options.history |= past.state().isFromHistory();
        requireCompatibleOptions();
        Path place = into == null && outputPath == null ? past.place() : null;
        if (place == null) return;
        if (options.history && !dryRun && Files.exists(place)) undo = past.undo(place);
        boolean hasOwnName = !past.state().path().isEmpty()
                && place.endsWith(TreePaths.name(past.state().path()));
        // Unlike -o, --into takes any character.
        if (hasOwnName) into = place.getParent();
        else outputPath = place.toString();
    }

    /** An operand that is an absent path of a synced folder is fetched to its place. Without a slash, it is the name of an offer. */
    private void aimAtAbsentPath() throws AgentException, IOException, InterruptedException {
        String operand = operands.getFirst();
        if (options.history || into != null || outputPath != null || !operand.contains("/")) return;
        Optional<LocalPath> local = LocalPath.ofAbsentInSync(invocation(), operand);
        if (local.isEmpty()) return;
        if (operands.size() > 1)
            throw CommandFailure.usage(
                    "get fetches one path of a synced folder at a time",
                    "name a folder that has them all, or run it for each path");
        operands = List.of(
                local.get().inTag().version() + "/" + local.get().inTag().path());
        into = local.get().place().getParent();
    }

    /** Returns false unless the only operand of {@code --history} is a path in a working copy. A content id is none. */
    private boolean restoresDeletedPath() throws AgentException, IOException, InterruptedException {
        String operand = operands.getFirst();
        if (!options.history
                || operands.size() > 1
                || into != null
                || outputPath != null
                || operand.matches("[0-9a-f]{8,}.*")) return false;
        Optional<LocalPath> local = LocalPath.ofOperand(invocation(), operand);
        if (local.isEmpty()) return false;
        refuseIf(dryRun, "--history", "--dry-run for deleted files");
        DeletedPath deleted = new DeletedPath(invocation(), local.get(), operand);
        if (deleted.takeBack()) return true;
        GetResult result = deleted.restore(options.force);
        result.print(output());
        output().result(result.fields());
        return true;
    }

    private void requireCompatibleOptions() {
        boolean isStdout = Destination.meansStdout(outputPath);
        refuseIf(isStdout && options.chunks != null, "-o -", "--chunks");
        refuseIf(isStdout && output().isJson(), "-o -", "--json");
        refuseIf(isStdout && confirmAt != null, "-o -", "--confirm-at");
        refuseIf(isStdout && background, "-o -", "--background");
        refuseIf(isStdout && seed, "-o -", "--seed");
        refuseIf(isStdout && (dryRun || !options.reuse.isEmpty()), "-o -", dryRun ? "--dry-run" : "--reuse");
        refuseIf(dryRun && (background || seed), "--dry-run", seed ? "--seed" : "--background");
        refuseIf(background && confirmAt != null, "--background", "--confirm-at");
        refuseIf(options.keepBoth && (options.force || isStdout), "--keep-both", isStdout ? "-o -" : "--force");
        refuseIf(
                options.delete && ((dryRun && at == null && !options.history) || isStdout),
                "--delete",
                isStdout ? "-o -" : "--dry-run");
        refuseIf(options.delete && background, "--delete", "--background");
        if (!options.history) return;
        refuseIf(background || seed, "--history", seed ? "--seed" : "--background");
        refuseIf(confirmAt != null, "--history", "--confirm-at");
        refuseIf(options.from != null || options.released, "--history", options.released ? "--released" : "--from");
        refuseIf(options.chunks != null, "--history", "--chunks");
    }

    private void requireFitForSeveral(Destination destination) {
        if (LOCAL_PATH.matcher(operands.getLast()).matches()) {
            throw CommandFailure.usage(
                    "unexpected path \"" + operands.getLast() + "\"",
                    "to save there, write --into " + ShellWord.of(operands.getLast()));
        }
        if (destination.name() != null) {
            throw CommandFailure.usage("-o names one file, but several were requested", "use --into DIR");
        }
        refuseIf(options.chunks != null, "--chunks", "several files");
        refuseIf(confirmAt != null, "--confirm-at", "several files");
    }

    private static void refuseIf(boolean conflicts, String one, String other) {
        if (conflicts) throw CommandFailure.usage(one + " cannot be combined with " + other, "leave one of them out");
    }

    private ExitStatus get(Destination destination, GetQueue.Transfer transfer)
            throws IOException, AgentException, InterruptedException {
        FailuresAmongMany failures = new FailuresAmongMany(invocation());
        Operands.Resolved resolved = resolve(destination, failures);
        if (resolved.wanted().size() > 1) requireFitForSeveral(destination);
        if (resolved.wanted().isEmpty()) failures.endIfAny();

        List<GetResult> results = new ArrayList<>();
        Consumer<GetResult> onResult = result -> {
            output().progress("");
            results.add(result);
            if (!resolved.isBatch()) return;
            result.print(output());
            output().event("file", result.fields());
        };
        GetQueue queue = new GetQueue(resolved.wanted(), destination, transfer, onResult, failures, output());
        runThroughAgent(queue);
        if (resolved.isBatch()) queue.noteUnsaved();

        if (!results.isEmpty() && !background && !dryRun && !destination.isStdout() && !options.history)
            output().note(seeding(results));
        failures.endIfAny();
        if (undo != null) output().note(undo);
        if (!resolved.isBatch()) results.getFirst().print(output());
        output().result(
                        resolved.isBatch()
                                ? Map.of("count", results.size())
                                : results.getFirst().fields());
        return ExitStatus.OK;
    }

    private Operands.Resolved resolve(Destination destination, FailuresAmongMany failures)
            throws IOException, AgentException {
        FetchRequest request = begun;
        if (request == null) return Operands.resolve(operands, invocation(), options, destination, failures);
        AgentClient.noteEnded(output());
        return new Operands.Resolved(List.of(_ -> request), /* isBatch= */ false);
    }

    private void runThroughAgent(GetQueue queue) throws IOException, AgentException, InterruptedException {
        AgentClient.Call<Boolean> call = agent -> {
            if (seed) agent.downloads().keepSeeding();
            queue.runAll(agent);
            return true;
        };
        if (background) {
            call.make(agent().start(limits));
            return;
        }
        // Started first, so that the peers which fetch from this one keep their connections when the command exits.
        if (seed) agent().start(limits);
        agent().download(limits, call);
    }

    private Advice seeding(List<GetResult> results) throws IOException {
        long files = 0;
        long unserved = 0;
        for (GetResult result : results) {
            TreeReport tree =
                    result instanceof GetResult.Saved saved ? saved.report().tree() : null;
            files += tree == null ? 1 : tree.files();
            if (tree != null && tree.unservedFiles() != null) unserved += tree.unservedFiles();
        }
        if (unserved > 0 && unserved == files)
            return Advice.of("not seeding: other machines cannot fetch these files from this one alone");
        if (!agent().isRunning()) return Advice.of("not seeding; add --seed to serve it to other machines");
        String share = unserved == 0 ? "" : (files - unserved) + " of " + files + " files ";
        return Advice.of("seeding " + share + "while the agent runs; see \"")
                .command("shares")
                .and("\"");
    }

    private static Advice toResume(String name) {
        return Advice.of("the download of " + name + " is paused; to continue it, run: ")
                .command("resume " + ShellWord.of(name));
    }

    private GetQueue.Transfer prepared(Destination destination) {
        List<String> reuse = options.reusePaths(surroundings());
        if (dryRun && options.history) return (agent, request, listener) -> previewRestore(agent, request, listener);
        if (dryRun) return (agent, request, listener) -> DryRun.of(agent, request.withReuse(reuse), listener);
        GetQueue.Transfer transfer = transfer(destination);
        Program program = surroundings().program();
        Set<Path> started = ConcurrentHashMap.newKeySet();
        return (agent, request, listener) -> {
            if (program.isInAgent()) program.checkpoint(StoredJson.text(request));
            // After an agent's exit, the download that the next call joins is this command's own.
            boolean isResumed = !started.add(request.target()) || begun != null;
            AtomicBoolean wasPaused = new AtomicBoolean();
            AgentEvent joining = AgentEvent.Note.ofJoining(request.fileName());
            return transfer.run(agent, prepare(destination, request.withReuse(reuse)), event -> {
                if (!isResumed || !event.equals(joining)) listener.on(event);
                if (!(event instanceof AgentEvent.Progress progress)) return;
                boolean isPaused = DownloadStatus.PAUSED.equals(progress.waitingFor());
                if (wasPaused.getAndSet(isPaused) == isPaused) return;
                paused = isPaused ? request.fileName() : null;
                if (isPaused) output().warn(toResume(request.fileName()));
            });
        };
    }

    private GetResult previewRestore(AgentService agent, FetchRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (!(request instanceof FetchRequest.Tree version))
            throw CommandFailure.usage("--dry-run applies to a version, and not to a kept file", "leave it out");
        return new RestoreDryRun(
                version.tree().reference(), agent.history().preview(version, listener), options.delete);
    }

    /** A folder that only the agent has is not created here, where it would then be a different one. */
    private FetchRequest prepare(Destination destination, FetchRequest request) throws IOException, AgentException {
        if (destination.isStdout() || Files.isDirectory(destination.folder())) return destination.prepare(request);
        Optional<LocalApiAddress> address = agent().callableAddress();
        if (address.isEmpty() || !new LocalApiClient(address.get()).isAgentsOwn(request.target()))
            return destination.prepare(request);
        output().note("only the agent has "
                + Printable.escaped(destination.folder().toString()) + "; saving there");
        return Umask.ofProcess().map(request::withUmask).orElse(request);
    }

    private GetQueue.Transfer transfer(Destination destination) {
        if (background) return (agent, request, _) -> start(agent, request);
        if (destination.isStdout())
            return new StdoutTransfer(this, verbose || !surroundings().errIsTerminal(), options.history);
        if (options.history)
            return (agent, request, listener) -> saved(request, agent.history().restore(request, listener));
        if (confirmAt == null) return (agent, request, listener) -> saved(request, agent.fetch(request, listener));
        int percent = ConfirmedFetch.percent(confirmAt);
        return (agent, request, listener) ->
                saved(request, new ConfirmedFetch(this, agent, listener).run(request, percent));
    }

    private GetResult saved(FetchRequest request, FetchReport report) {
        if (request.destination().deletesExtras() && report.tree() != null)
            ExtraNotes.requireDeleted(output(), report.tree(), request.target());
        Path here = surroundings().workingFolder();
        Path shown = request.target().startsWith(here) ? here.relativize(request.target()) : request.target();
        return new GetResult.Saved(shown.toString(), report, verbose || confirmAt != null);
    }

    private static GetResult start(AgentService agent, FetchRequest request) throws IOException, AgentException {
        boolean wasRunning = agent.downloads().list().stream()
                .anyMatch(listed -> listed.state().equals(DownloadStatus.RUNNING)
                        && listed.name().equals(request.fileName())
                        && listed.folder().equals(request.folder()));
        return new GetResult.Started(agent.downloads().begin(request), wasRunning);
    }
}
