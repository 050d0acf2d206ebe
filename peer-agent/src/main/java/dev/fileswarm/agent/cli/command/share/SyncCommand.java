package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.access.BackgroundAgent;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.command.service.OwnService;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.SyncInvitation;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts to keep a folder the same on several machines. */
@NullMarked
@CommandLine.Command(
        name = "sync",
        description = "Keep a folder the same on several machines",
        footer = {
            "",
            "The agent pushes your changes and fetches those of the others, until you withdraw",
            "the folder. If two machines change a file at once, both sides are kept. History",
            "has the files that a change replaces or deletes: \"get --history PATH\" brings",
            "deleted ones back for everyone. A new folder is private.",
            "",
            "Examples:",
            "  fileswarm sync ~/paper --with ben,carl",
            "  fileswarm sync ~/paper anna/paper",
            "  fileswarm sync ~/paper anna/paper --keep-both"
        })
public final class SyncCommand extends Command {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    @Parameters(index = "0", paramLabel = "FOLDER", description = "The folder. It is created if it is missing.")
    Path path = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "[OWNER/]NAME",
            description = "The artifact (default: the base name of FOLDER).")
    @Nullable
    String name;

    @Option(
            names = "--with",
            paramLabel = "LIST",
            description = "Invite machines that may change the folder, such as ben,carl.")
    List<String> writers = new ArrayList<>();

    @Option(
            names = "--readers",
            paramLabel = "LIST",
            description = "Invite machines and groups that only receive, such as @gpu,dora.")
    List<String> readers = new ArrayList<>();

    @Option(
            names = "--keep-both",
            description =
                    "Merge the files that FOLDER has already with the artifact's. Of two that differ, yours gets another name.")
    boolean keepsBoth;

    @Option(names = "--wait", description = "Return once the folder is current.")
    boolean waits;

    @Option(
            names = "--dry-run",
            description = "Count what would be fetched, published and set aside, and change nothing.")
    boolean dryRun;

    @Mixin
    AllowOption allow = new AllowOption();

    @Mixin
    LimitOptions limits = new LimitOptions();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Path folder = surroundings().resolveForAgent(path).normalize();
        SyncRequest request = new SyncRequest(
                folder.toString(),
                PushCommand.target(folder, name),
                parseWriters(),
                ReaderOptions.parse(readers),
                keepsBoth);
        limits.requireSense();
        limits.requireNoAgent(agent());
        AgentService agent = agent().start(limits);
        AgentReporter reporter = new AgentReporter(output());
        SyncPreview preview = agent.trees().previewSync(request, reporter);
        output().progress("");
        if (preview.isNew() && name == null) refuseNamesake(preview.tag());
        List<String> allowed = allow.allowed(surroundings(), List.of(folder));
        if (dryRun) {
            output().line("it would " + describe(preview));
            agent.trees().reviewSync(keepingBoth(request).allowing(allowed), reporter);
            output().progress("");
            output().result(RecordFields.of(preview));
            return ExitStatus.OK;
        }
        SyncRequest confirmed = preview.isMerge() ? confirmMerge(request, preview) : request;
        WatchStatus status = new Confirmation(invocation())
                .reviewed("Sync anyway?", allowed, words -> agent.trees().sync(confirmed.allowing(words), reporter));
        output().progress("");
        announce(agent, request, status);
        if (waits) status = awaitCurrent(agent, status);
        output().result(WatchReport.fieldsOf(status));
        return ExitStatus.OK;
    }

    /** Without the owner in the name, an invited user would create a second artifact instead of joining the first. */
    private void refuseNamesake(Reference own) throws IOException {
        List<ArtifactId> others = member().lookups().run(lookups -> lookups.namesakes(own.name()));
        if (others.isEmpty() || !writers.isEmpty() || !readers.isEmpty()) return;
        String start = "sync " + ShellWord.of(path) + " ";
        throw CommandFailure.usage(
                others.getFirst() + " has that name too",
                Advice.of("to join it: ")
                        .command(start + ShellWord.of(others.getFirst()))
                        .and("; to start a folder of your own: ")
                        .command(start + ShellWord.of(own)));
    }

    private List<String> parseWriters() {
        List<String> names = ReaderOptions.parse(writers);
        for (String writer : names) {
            if (writer.startsWith("@"))
                throw CommandFailure.usage(
                        "the group " + writer + " cannot be a writer",
                        "name its machines, or let it only receive with --readers");
        }
        return names;
    }

    private static String describe(SyncPreview preview) {
        return "fetch " + Count.of(preview.fetched(), "file") + ", publish " + preview.published() + ", and keep "
                + preview.setAside() + " of yours under other names";
    }

    private SyncRequest confirmMerge(SyncRequest request, SyncPreview preview) {
        String merge = request.path() + " has files already; merging it with " + preview.tag()
                + (preview.isPublic() ? ", which every machine can read," : "") + " would " + describe(preview);
        Confirmation confirmation = new Confirmation(invocation());
        if (keepsBoth) output().note(merge);
        else if (!confirmation.isInteractive() || !confirmation.ask(merge + ". Go on?"))
            throw new CommandFailure(
                    ErrorCode.FILE_EXISTS, merge, "add --keep-both to do that, or choose an empty folder");
        return keepingBoth(request);
    }

    private static SyncRequest keepingBoth(SyncRequest request) {
        return new SyncRequest(
                request.path(), request.target(), request.writers(), request.readers(), /* keepsBoth= */ true);
    }

    private void announce(AgentService agent, SyncRequest request, WatchStatus status)
            throws AgentException, IOException, InterruptedException {
        Reference tag = status.artifact().at(new Reference.Tag(status.tag()));
        SyncInvitation invitation = SyncInvitation.to(status);
        invitation.announce(agent, request).forEach(output()::warn);
        if (BackgroundAgent.service(invocation()).isEmpty() && !OwnService.isInstalled(invocation()))
            output().note(Advice.of("the sync pauses at the next reboot, unless a service runs the agent: ")
                    .command("service install"));
        String what = status.sync() == SyncRole.READER
                ? "receiving " + tag + " in " + status.path() + "; your edits stay on this machine"
                : "syncing " + status.path() + " with " + tag;
        output().done(Advice.of(what + "; to end that: ").command("withdraw " + ShellWord.of(status.path())));
        if (!request.writers().isEmpty() || !request.readers().isEmpty())
            output().done(Advice.of("on the other machines: ").commandForOthers(invitation.arguments()));
    }

    private WatchStatus awaitCurrent(AgentService agent, WatchStatus started)
            throws AgentException, IOException, InterruptedException {
        for (WatchStatus status = started; ; ) {
            if (status.state() == WatchStatus.State.CURRENT) return status;
            if (status.state() == WatchStatus.State.HELD)
                throw new CommandFailure(
                        ErrorCode.NOT_CURRENT,
                        status.subject() + " needs you: " + status.problem(),
                        new Advice(Advice.Kind.GENERAL, status.advice(), status.commands()));
            output().progress(Objects.requireNonNullElse(status.problem(), status.summary()));
            Thread.sleep(POLL_INTERVAL);
            status = agent.trees().watches().stream()
                    .filter(watch -> watch.path().equals(started.path()))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure(
                            ErrorCode.NOT_CURRENT,
                            started.subject() + " has been withdrawn",
                            Advice.toRepeat("repeat the command to start it again")));
        }
    }
}
