package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.KeptFolders;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What {@code status} and {@code shares} say about watched folders, and about the conflict copies in any working copy. */
@NullMarked
public record WatchReport(List<WatchStatus> watches, List<String> idlePaths, Map<String, List<String>> conflicts) {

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
        for (WatchStatus watch : watches) {
            if (watch.isOvertaken()) watch.warning().ifPresent(output::note);
            else if (watch.problem() == null) output.note(watch.summary());
            else watch.warnings().forEach(output::warn);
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
        if (!watches.isEmpty())
            fields.put("watches", watches.stream().map(WatchReport::fieldsOf).toList());
        if (!conflicts.isEmpty()) fields.put("conflicts", conflicts);
        return fields;
    }
}
