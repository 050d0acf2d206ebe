package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.chain.TreeState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A tag and its chain, with the rules of docs/internals/change-format.md. */
final class SimulatedTracker {
    record Stored(Tag.Version version, NavigableMap<String, PathEntry> entries) implements TreeState {
        @Override
        public PathEntry find(String path) {
            return entries.get(path);
        }

        @Override
        public Stream<String> pathsBelow(String folder) {
            return entries.subMap(folder + "/", folder + "\0").keySet().stream();
        }
    }

    record Backup(List<Stored> chain, int checkpoint) {}

    List<Stored> chain = new ArrayList<>();

    /** The changes up to this position are pruned. */
    private int checkpoint;

    private int made;

    SimulatedTracker() {
        chain.add(new Stored(
                new Tag.Version(nextId(1), "", SyncMark.AUTOMATIC, false, List.of()),
                new TreeMap<>(TreePaths::compare)));
    }

    Stored head() {
        return chain.getLast();
    }

    ChainPosition.Parent nextId(long number) {
        return new ChainPosition.Parent(
                number, ChangeFormat.idOf(Integer.toString(++made).getBytes(StandardCharsets.UTF_8)));
    }

    ChainPosition.Parent nextId() {
        return nextId(head().version.id().number() + 1);
    }

    /** Fails for a change that the format or the other members would refuse. */
    void append(Tag.Version version) {
        ChainPosition anywhere = ChainPosition.first("latest", new ChainPosition.Parent(1, TestIds.tree("first")));
        ChangeFormat.check(ChangeFormat.encode(new Change(anywhere, 0, version.edits())));
        assertThat(head().accepts(version.edits())).as("%s applies", version).isTrue();
        NavigableMap<String, PathEntry> entries = new TreeMap<>(head().entries);
        version.edits().forEach(edit -> entries.compute(edit.path(), (_, _) -> edit.next()));
        chain.add(new Stored(version, entries));
    }

    /** Publishes entries as a push by hand or a rollback does. */
    void push(String author, Map<String, PathEntry> entries, boolean isRollback) {
        Set<String> paths = new TreeSet<>(TreePaths::compare);
        paths.addAll(entries.keySet());
        paths.addAll(head().entries.keySet());
        List<Edit> edits = paths.stream()
                .map(path -> new Edit(path, head().find(path), entries.get(path)))
                .filter(edit -> !PathEntry.areEqual(edit.former(), edit.next()))
                .toList();
        append(new Tag.Version(nextId(), author, SyncMark.NONE, isRollback, edits));
    }

    void prune(int kept) {
        checkpoint = Math.max(checkpoint, chain.size() - 1 - kept);
    }

    Backup backUp() {
        return new Backup(List.copyOf(chain), checkpoint);
    }

    void restore(Backup backup) {
        chain = new ArrayList<>(backup.chain);
        checkpoint = backup.checkpoint;
    }

    /** @param onSkipped hears of the versions that a snapshot stands for */
    void read(PathTable table, Tag.Reader reader, Consumer<Tag.Version> onSkipped)
            throws IOException, InterruptedException {
        int common = chain.size() - 1;
        while (common >= 0
                && !table.knows(Annex.Mark.of(chain.get(common).version.id()))) common--;
        Stored start = chain.get(Math.max(common, checkpoint));
        TableState.Head known = table.state().head();
        if (known == null || !known.id().equals(start.version.id())) {
            for (int at = common + 1; at <= checkpoint; at++) onSkipped.accept(chain.get(at).version);
            long commonNumber = common < 0 ? 0 : chain.get(common).version.id().number();
            reader.snapshot(new Tag.Snapshot(
                    start.version.id(), commonNumber, start.entries.entrySet().iterator()));
        }
        for (int at = Math.max(common, checkpoint) + 1; at < chain.size(); at++) reader.version(chain.get(at).version);
    }
}
