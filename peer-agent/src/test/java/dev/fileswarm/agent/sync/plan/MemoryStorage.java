package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.Storage;
import dev.fileswarm.agent.sync.table.TableState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Stands for a table's file. It can lose what is not committed, and be copied. */
final class MemoryStorage implements Storage {
    private NavigableMap<String, PathRow> rows = new TreeMap<>(TreePaths::compare);
    private NavigableSet<String> keys = new TreeSet<>(TreePaths::compare);
    private TableState state = TableState.NEW;
    private final Deque<Runnable> undoing = new ArrayDeque<>();

    /** How many rows and keys were looked up. */
    long reads;

    void crash() {
        while (!undoing.isEmpty()) undoing.pop().run();
    }

    /** Call this after {@link #crash}. */
    MemoryStorage copy() {
        MemoryStorage copy = new MemoryStorage();
        copy.rows = new TreeMap<>(rows);
        copy.keys = new TreeSet<>(keys);
        copy.state = state;
        return copy;
    }

    int size() {
        return rows.size() + keys.size();
    }

    @Override
    public PathRow find(String path) {
        reads++;
        return rows.get(path);
    }

    @Override
    public PathRow ceilingRow(String path) {
        reads++;
        Map.Entry<String, PathRow> entry = rows.ceilingEntry(path);
        return entry == null ? null : entry.getValue();
    }

    @Override
    public void put(PathRow row) {
        remember(row.path(), rows.put(row.path(), row));
    }

    @Override
    public void remove(String path) {
        remember(path, rows.remove(path));
    }

    private void remember(String path, PathRow former) {
        undoing.push(() -> rows.compute(path, (_, _) -> former));
    }

    @Override
    public String ceilingKey(String key) {
        reads++;
        return keys.ceiling(key);
    }

    @Override
    public long countKeys(String from, String to) {
        return keys.subSet(from, to).size();
    }

    @Override
    public void addKey(String key) {
        if (keys.add(key)) undoing.push(() -> keys.remove(key));
    }

    @Override
    public void removeKey(String key) {
        if (keys.remove(key)) undoing.push(() -> keys.add(key));
    }

    @Override
    public TableState state() {
        return state;
    }

    @Override
    public void commit(TableState next, boolean isDurable) {
        state = next;
        undoing.clear();
    }
}
