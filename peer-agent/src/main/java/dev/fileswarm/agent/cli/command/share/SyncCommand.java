package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.app.daemon.KeptFolders;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.access.BackgroundAgent;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.MemberRows;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.command.service.OwnService;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.SyncInvitation;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncMember;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
            "With --include and --exclude, this machine fetches only a part. New patterns replace",
            "the former ones, and --include '*' takes everything again. A file that you put",
            "outside the part is still synced, and \"get\" fetches an absent one. \"status\" says",
            "who has your changes, \"pause\" pauses the sync, and \"get --at\" goes back in time.",
            "",
            "Examples:",
            "  fileswarm sync ~/paper --with ben,carl",
            "  fileswarm sync ~/paper anna/paper",
            "  fileswarm sync ~/paper anna/paper --keep-both",
            "  fileswarm sync ~/lab anna/lab --include papers/2027",
            "  fileswarm sync ~/paper --members"
        })
@OptionGroup(title = "Members", options = "--with --readers --share-history --remove --members")
@OptionGroup(title = "Choose files", options = "--include --exclude --gitignore --no-gitignore")
public final class SyncCommand extends Command {

    @Parameters(index = "0", paramLabel = "FOLDER", description = "The folder. It is created if it is missing.")
    Path path = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "[OWNER/]NAME",
            description = "The artifact (default: the one that FOLDER is synced with, or else its base name).")
    @Nullable
    String name;

    @Option(
            names = "--with",
            paramLabel = "LIST",
            description = "Invite machines that may change the folder, such as ben,carl, or give them that role.")
    List<String> writers = new ArrayList<>();

    @Option(
            names = "--readers",
            paramLabel = "LIST",
            description = "Invite machines and groups that only receive, such as @gpu,dora, or give them that role.")
    List<String> readers = new ArrayList<>();

    @Option(
            names = "--share-history",
            description = "Let the machines of --with also restore files from before they were added.")
    boolean sharesHistory;

    @Option(
            names = "--remove",
            paramLabel = "LIST",
            description = "Take the folder away from members. They keep their files.")
    List<String> removed = new ArrayList<>();

    @Option(names = "--members", description = "List the members with their roles and states, and change nothing.")
    boolean listsMembers;

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(names = "--gitignore", description = "Leave out what .gitignore files list, now and later.")
    boolean usesGitignore;

    @Option(names = "--no-gitignore", description = "Sync those files too.")
    boolean ignoresGitignore;

    @Option(
            names = "--keep-both",
            description =
                    "Merge the files that FOLDER has already with the artifact's. Of two that differ, yours gets another name.")
    boolean keepsBoth;

    @Option(
            names = "--wait",
            description = "Return once the folder is current, and the members that are online have your changes.")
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
        patterns.filter();
        requireCompatibleOptions();
        limits.requireSense();
        limits.requireNoAgent(agent());
        String real = RealPaths.ofNearest(folder).toString();
        if (listsMembers || !removed.isEmpty()) return manageMembers(agent().start(limits), real);
        PushTarget named = name == null && isSynced(real) ? null : PushCommand.target(folder, name);
        List<String> invited = parseWriters();
        AgentService agent = agent().start(limits);
        SyncRequest request = new SyncRequest(
                folder.toString(),
                named == null ? targetOf(agent, real, folder) : named,
                invited,
                ReaderOptions.parse(readers),
                keepsBoth,
                List.of(),
                selection(),
                (usesGitignore || ignoresGitignore) ? Boolean.valueOf(usesGitignore) : null,
                sharesHistory);
        AgentReporter reporter = new AgentReporter(output());
        SyncPreview preview = agent.trees().previewSync(request, reporter);
        output().progress("");
        if (preview.isNew() && name == null) refuseNamesake(preview.tag());
        List<String> allowed = allow.allowed(surroundings(), List.of(folder));
        if (dryRun) {
            output().line("it would " + describe(preview));
            if (preview.gitignored() > 0) output().note(describeGitignored(preview) + "; --gitignore leaves them out");
            agent.trees().reviewSync(request.keepingBoth().allowing(allowed), reporter);
            output().progress("");
            output().result(RecordFields.of(preview));
            return ExitStatus.OK;
        }
        SyncRequest confirmed = preview.isMerge() ? confirmMerge(request, preview) : offerGitignore(request, preview);
        WatchStatus status = new Confirmation(invocation())
                .reviewed("Sync anyway?", allowed, words -> agent.trees().sync(confirmed.allowing(words), reporter));
        output().progress("");
        if (preview.isNew()) PushAdvice.noteOwnerKey(invocation(), status.artifact());
        announce(agent, request, status);
        if (waits) status = new SyncWait(agent, output()).await(status);
        else if (status.hasUnsent() && !preview.isNew())
            output().note("no other member has all of your changes yet; --wait waits for that");
        output().result(WatchReport.fieldsOf(status));
        return ExitStatus.OK;
    }

    private void requireCompatibleOptions() {
        if (usesGitignore && ignoresGitignore)
            throw CommandFailure.usage("--gitignore cannot be combined with --no-gitignore", "leave one of them out");
        if (sharesHistory && writers.isEmpty())
            throw CommandFailure.usage(
                    "--share-history needs --with", "name the machines that may restore earlier files");
        boolean changesSync = !writers.isEmpty() || !readers.isEmpty() || selection() != null || dryRun || waits;
        if (changesSync && (listsMembers || !removed.isEmpty()))
            throw CommandFailure.usage(
                    (listsMembers ? "--members" : "--remove") + " takes no options that start or change the sync",
                    "run two commands");
    }

    private @Nullable PathSelection selection() {
        if (patterns.include().isEmpty() && patterns.exclude().isEmpty()) return null;
        return new PathSelection(patterns.include().contains("*") ? List.of() : patterns.include(), patterns.exclude());
    }

    private boolean isSynced(String real) throws IOException {
        return KeptFolders.storedPaths(home().file(HomeFile.STORE)).contains(real);
    }

    private static PushTarget targetOf(AgentService agent, String real, Path folder)
            throws AgentException, IOException {
        return agent.trees().watches().stream()
                .filter(watch -> watch.sync() != null && watch.path().equals(real))
                .map(watch -> PushTarget.parse(watch.artifact() + ":" + watch.tag()))
                .findFirst()
                .orElseGet(() -> PushCommand.target(folder, null));
    }

    private ExitStatus manageMembers(AgentService agent, String folder) throws AgentException, IOException {
        List<String> names = ReaderOptions.parse(removed);
        if (!names.isEmpty()) agent.syncs().remove(folder, names);
        List<SyncMember> members = agent.syncs().members(folder);
        for (String gone : names) output().note(gone + " gets no further changes, and keeps the files that it has");
        MemberRows.print(output(), members);
        output().result(Map.of("count", members.size()));
        return ExitStatus.OK;
    }

    private static String describeGitignored(SyncPreview preview) {
        return ".gitignore lists " + Count.of(preview.gitignored(), "file") + " of this folder";
    }

    /** The agent refuses a script that has not chosen. */
    private SyncRequest offerGitignore(SyncRequest request, SyncPreview preview) {
        Confirmation confirmation = new Confirmation(invocation());
        if (preview.gitignored() == 0 || request.usesGitignore() != null || !confirmation.isInteractive())
            return request;
        return request.usingGitignore(!confirmation.ask(describeGitignored(preview) + ". Sync them too?"));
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
                + preview.setAside() + " of yours under other names"
                + (preview.deleted() == 0
                        ? ""
                        : ", and delete " + Count.of(preview.deleted(), "file") + " on every machine");
    }

    private SyncRequest confirmMerge(SyncRequest request, SyncPreview preview) {
        String merge = request.path() + " has files already; merging it with " + preview.tag()
                + (preview.isPublic() ? ", which every machine can read," : "") + " would " + describe(preview);
        Confirmation confirmation = new Confirmation(invocation());
        if (keepsBoth) output().note(merge);
        else if (!confirmation.isInteractive() || !confirmation.ask(merge + ". Go on?"))
            throw new CommandFailure(
                    ErrorCode.FILE_EXISTS, merge, "add --keep-both to do that, or choose an empty folder");
        return request.keepingBoth();
    }

    private void announce(AgentService agent, SyncRequest request, WatchStatus status)
            throws AgentException, IOException, InterruptedException {
        Reference tag = status.target();
        SyncInvitation invitation = SyncInvitation.to(status);
        invitation.announce(agent, request).forEach(output()::warn);
        if (BackgroundAgent.service(invocation()).isEmpty() && !OwnService.isInstalled(invocation()))
            output().note(Advice.of("the sync pauses at the next reboot, unless a service runs the agent: ")
                    .command("service install"));
        String what = status.sync() == SyncRole.READER
                ? "receiving " + tag + " in " + status.path() + "; your edits stay on this machine"
                : "syncing " + status.path() + " with " + tag;
        WatchReport.notePart(status, output());
        if (status.state() == WatchStatus.State.PAUSED)
            output().warn(Advice.of("the sync is paused; to go on: ").command("resume " + ShellWord.of(status.path())));
        output().done(Advice.of(what + "; to end that: ").command("withdraw " + ShellWord.of(status.path())));
        if (!request.writers().isEmpty() || !request.readers().isEmpty())
            output().done(Advice.of("on the other machines: ").commandForOthers(invitation.arguments()));
    }
}
