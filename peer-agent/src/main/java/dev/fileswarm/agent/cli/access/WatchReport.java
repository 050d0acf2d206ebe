package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.KeptFolders;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncMember;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.PathSelection;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What {@code status} and {@code shares} say about watched folders, and about the conflict copies in any working copy. */
@NullMarked
public record WatchReport(List<WatchStatus> watches, List<String> idlePaths, Map<String, List<String>> conflicts) {

    public static final WatchReport NONE = new WatchReport(List.of(), List.of(), Map.of());

    private static final int MAX_CHANGES = 3;

    /** Asks the running agent. Without one, the stored watches are idle. */
    public static WatchReport of(Invocation invocation) throws IOException {
        List<String> stored = KeptFolders.storedPaths(invocation.home().file(HomeFile.STORE));
        Optional<AgentService> agent = invocation.agent().running();
        List<WatchStatus> running = List.of();
        try {
            if (!stored.isEmpty() && agent.isPresent())
                running = agent.get().trees().watches();
        } catch (ConnectException | AgentException ended) {
            // Its watches are idle.
        }
        return new WatchReport(running, running.isEmpty() ? stored : List.of(), conflictsOf(invocation, running));
    }

    private static Map<String, List<String>> conflictsOf(Invocation invocation, List<WatchStatus> watches)
            throws IOException {
        Map<String, List<String>> byFolder =
                WorkingCopies.read(invocation.home().file(HomeFile.STORE)).conflicts();
        for (WatchStatus watch : watches) {
            if (!watch.conflicts().isEmpty()) byFolder.put(watch.path(), watch.conflicts());
        }
        return byFolder;
    }

    /** The fields of a watch in a JSON result. */
    public static Map<String, Object> fieldsOf(WatchStatus watch) {
        Map<String, Object> fields = RecordFields.of(watch);
        fields.put("activity", watch.activity());
        return fields;
    }

    /** Warns that moving a tag to this version holds the tag's watch. */
    public void warnOfMove(ArtifactVersion version, String tag, Output output) {
        for (WatchStatus watch : watches) {
            if (watch.sync() == null
                    && watch.artifact().equals(version.artifact())
                    && watch.tag().equals(tag)
                    && watch.version() != version.number())
                output.warn("this holds the watch of " + watch.path() + " until you push that folder by hand");
        }
    }

    /** Prints notes and warnings, and returns the fields for the JSON result. */
    public Map<String, Object> print(Output output) {
        return print(output, Map.of());
    }

    /** The members of the syncs by folder, as far as the tracker tells them. */
    public Map<String, List<SyncMember>> members(AgentService agent) throws IOException {
        Map<String, List<SyncMember>> members = new HashMap<>();
        for (WatchStatus watch : watches) {
            try {
                if (watch.sync() != null)
                    members.put(watch.path(), agent.syncs().members(watch.path()));
            } catch (AgentException e) {
                // The sync has the same problem, and names it.
            }
        }
        return members;
    }

    /** Warns of the changes that the other members may not get once this machine's agent has stopped. */
    public void warnOfUnsent(Output output) {
        for (WatchStatus watch : watches) {
            boolean isChecking = watch.sync() == SyncRole.WRITER
                    && watch.state() == WatchStatus.State.PENDING
                    && watch.behind() == null;
            if (watch.hasUnsent() || isChecking)
                output.warn(Advice.of((watch.hasUnsent()
                                        ? "no other member has all of your changes in "
                                        : "the agent was still checking for changes in ")
                                + watch.path() + "; to pass them on: ")
                        .command("sync " + ShellWord.of(watch.path()) + " --wait"));
        }
    }

    /** Says which part of its folder a sync takes, unless that is all of it. */
    public static void notePart(WatchStatus watch, Output output) {
        PathSelection part = watch.unshared().selection();
        if (!part.hasPatterns()) return;
        String options = Stream.concat(
                        part.include().stream().map(pattern -> "--include " + ShellWord.printable(pattern)),
                        part.exclude().stream().map(pattern -> "--exclude " + ShellWord.printable(pattern)))
                .collect(Collectors.joining(" "));
        output.note("this machine takes a part: " + options);
        if (watch.unshared().isNarrowing())
            output.note(
                    "some files outside that part stay here until a member that takes the whole folder is online, and has them");
    }

    /** The same with the members of the syncs. */
    public Map<String, Object> print(Output output, Map<String, List<SyncMember>> members) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (WatchStatus watch : watches) {
            if (watch.isOvertaken()) watch.warning().ifPresent(output::note);
            else if (watch.problem() == null) output.note(watch.summary());
            else watch.warnings().forEach(output::warn);
            if (watch.state() == WatchStatus.State.PAUSED)
                output.note(Advice.of("to go on: ").command("resume " + ShellWord.of(watch.path())));
            notePart(watch, output);
            List<SyncMember> team = members.getOrDefault(watch.path(), List.of());
            team.forEach(member ->
                    output.note("  " + member.name() + " (" + member.role() + "): " + MemberRows.stateOf(member)));
            rows.add(fieldsOf(watch));
            if (!team.isEmpty())
                rows.getLast()
                        .put("members", team.stream().map(MemberRows::fieldsOf).toList());
            watch.recent().stream()
                    .limit(MAX_CHANGES)
                    .forEach(change -> output.note(change.summary() + ", at "
                            + Times.local(change.time().toString())));
            if (watch.polling() != null)
                output.note(
                        watch.path() + " is scanned at intervals, which is slower (" + watch.polling()
                                + "); on Linux, raise fs.inotify.max_user_watches and max_user_instances, and restart the agent");
        }
        conflicts.forEach((path, copies) -> output.note(path + " has conflict copies: "
                + new PathList(copies.size(), copies).names(PathList.MAX_NOTED)
                + "; merge each into the file beside it, and then delete it"));
        for (String path : idlePaths)
            output.warn(Advice.of("changes in " + path + " are pushed only while an agent runs; to keep one running: ")
                    .command("service install"));
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!watches.isEmpty()) fields.put("watches", rows);
        if (!conflicts.isEmpty()) fields.put("conflicts", conflicts);
        return fields;
    }
}
