package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The records that a member of a sync has lent from its history. Each version leads back to the one before, so only the last needs an index.
 * Nothing signs them, but each file is verified against the id that they name.
 *
 * @param index that of the last version; null if the borrower's own history {@linkplain Timeline#reaches reaches} that version
 */
@NullMarked
public record Loan(HistoryLog records, @Nullable Path index) {
    /** A first sync publishes its files in several versions, of which all but the last have more paths than this. */
    private static final int MIN_BULK_PATHS = 500;

    /** Reads the records that another machine has sent. Empty unless they are well-formed, and have a version of this artifact. */
    public static Optional<HistoryLog> read(Path file, ArtifactId artifact) throws IOException {
        try {
            HistoryLog log = HistoryLog.read(file);
            for (int position = 0; position < log.steps().size(); position++) {
                VersionStep step = log.steps().get(position);
                boolean leadsBack = position == 0
                        ? step.previous() == null
                        : step.leadsTo(log.steps().get(position - 1));
                if (!leadsBack || !step.version().artifact().equals(artifact)) return Optional.empty();
                step.undo().forEach(EntryText::parse);
            }
            log.files().forEach(KeptFile::file);
            return Optional.of(log).filter(_ -> !log.steps().isEmpty());
        } catch (RuntimeException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Writes the records of a sync's versions from a number on, and returns the kept files that those have lost. Discarded edits are
     * in no version. The oldest versions are left out if the records would exceed a size.
     */
    public static List<KeptFile> write(Timeline timeline, long firstNumber, long maxBytes, Path target)
            throws IOException {
        HistoryLog all = timeline.records();
        Deque<VersionStep> steps = new ArrayDeque<>();
        long leftBytes = maxBytes / 4; // the kept files take up to twice as much, and their JSON more than these texts
        int oldest = endOfFirstSync(all.steps());
        for (int position = all.steps().size() - 1; position >= oldest; position--) {
            VersionStep step = all.steps().get(position);
            if (!step.version().tree().isChange() || step.version().number() < firstNumber) break;
            Optional<VersionStep> linked = position == oldest ? Optional.empty() : timeline.linked(position);
            leftBytes -= linked.map(one -> (long) StoredJson.text(one).length()).orElse(0L);
            steps.addFirst(linked.orElse(step));
            if (linked.isEmpty() || leftBytes < 0) break;
        }
        if (!steps.isEmpty()) steps.addFirst(steps.removeFirst().first());

        Set<Long> numbers = steps.stream().map(step -> step.version().number()).collect(Collectors.toSet());
        Set<String> contents = steps.stream()
                .flatMap(step -> step.undo().values().stream())
                .flatMap(text -> EntryText.parse("", text) instanceof TreeEntry.File file
                        ? Stream.of(file.content().toString())
                        : Stream.empty())
                .collect(Collectors.toSet());
        List<KeptFile> files = all.files().stream()
                .filter(file -> file.reason() != KeptFile.Reason.DISCARDED
                        && file.version() >= firstNumber
                        && contents.contains(file.content()))
                .toList();
        Map<Long, Modes> modes = new HashMap<>(all.modes());
        modes.keySet().retainAll(numbers);
        HistoryLog lent = new HistoryLog(all.artifact(), List.copyOf(steps), files, modes);
        try (Writer out = Files.newBufferedWriter(target)) {
            for (Iterator<String> lines = lent.linesAfter(HistoryLog.EMPTY).iterator(); lines.hasNext(); )
                out.write(lines.next());
        }
        return files;
    }

    /**
     * The position of the last large step of a first sync, which only adds paths, and ends within the hour that thinning merges. It is 0 if there is none.
     * Those steps have lost no file, and would make each loan as large as the folder.
     */
    private static int endOfFirstSync(List<VersionStep> steps) {
        int end = 0;
        for (int position = 1; position < steps.size(); position++) {
            VersionStep step = steps.get(position);
            if (!step.leadsTo(steps.get(position - 1))
                    || step.clockMillis() - steps.get(1).clockMillis() > Retention.HOUR_MILLIS
                    || !step.undo().values().stream().allMatch(String::isEmpty)) break;
            if (step.undo().size() > MIN_BULK_PATHS) end = position;
        }
        return end;
    }
}
