package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.BootId;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.DataType;
import org.h2.mvstore.type.StringDataType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Restores the peers' recorded files as if the release had written them in another folder. It works on the raw bytes, so that nothing
 * passes through today's codecs before the agent reads it.
 *
 * <p>Links expire, history is thinned out, and an unfinished upload lasts for a day and one boot. Their clocks are therefore set as if the
 * recording had just ended on this machine.
 */
final class ReleasedFiles {
    /** An entry of a tree's table of file identities: size, mtime, ctime and inode. */
    private static final int IDENTITY_BYTES = 32;

    private static final int CTIME_OFFSET = 16;
    private static final int INODE_OFFSET = 24;

    private final Release release;
    private final Path folder;
    private final JsonNode recording;
    private final Duration age;

    /** By recorded inode. */
    private final Map<Long, Restored> restored = new HashMap<>();

    private record Restored(Path file, long recordedCtimeNanos) {}

    private ReleasedFiles(Release release, Path folder) {
        this.release = release;
        this.folder = folder;
        this.recording = release.read("recording.json");
        this.age =
                Duration.between(Instant.parse(recording.required("recordedAt").asString()), Instant.now());
    }

    static void restore(Release release, Path folder, Set<String> peers) throws IOException {
        new ReleasedFiles(release, folder).restore(name -> peers.contains(name.split("/", 2)[0]));
    }

    private void restore(Predicate<String> isWanted) throws IOException {
        JsonNode attributes = recording.path("attributes"); // the first release's recording has only files and mtimes
        for (Map.Entry<String, JsonNode> entry : attributes.properties()) {
            if (!isWanted.test(entry.getKey())) continue;
            Path path = folder.resolve(entry.getKey());
            JsonNode recorded = entry.getValue();
            if (recorded.has("target"))
                Files.createSymbolicLink(
                        path, Path.of(relocate(recorded.get("target").asString())));
            else if (recorded.required("mode").asString().startsWith("p")) createPipe(path);
            else if (!recorded.has("inode")) setMode(Files.createDirectory(path), recorded);
        }
        JsonNode files = recording.required("modifiedNanos");
        List<String> names = files.propertyNames().stream().filter(isWanted).toList();
        for (String name : names)
            restoreFile(name, attributes.path(name), files.get(name).asLong());
        Set<Object> translated = new HashSet<>();
        for (String name : names) {
            // A table can have several links, and a second translation could take a new inode for a recorded one.
            if (name.endsWith("identities") && translated.add(Files.getAttribute(folder.resolve(name), "unix:ino")))
                translateIdentities(folder.resolve(name));
            if (name.endsWith("/table.mv")) translateMarker(name);
            if (name.endsWith("/store/history/shelves.json")) translateOwners(folder.resolve(name));
            undoAging(name);
        }
    }

    private static void createPipe(Path path) throws IOException {
        Process mkfifo = new ProcessBuilder("mkfifo", path.toString()).start();
        assertThat(mkfifo.onExit().join().exitValue()).as("mkfifo %s", path).isZero();
    }

    /** A shelf counts as absent unless it has the recorded owner. */
    private static void translateOwners(Path shelves) throws IOException {
        String owner = Files.getOwner(shelves).getName();
        edit(
                shelves,
                list -> list.required("shelves")
                        .forEach(shelf -> shelf.asObject().put("owner", owner)));
    }

    private void restoreFile(String name, JsonNode attributes, long mtimeNanos) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        if (attributes.has("inode")) {
            Restored first = restored.putIfAbsent(
                    attributes.get("inode").asLong(),
                    new Restored(file, attributes.required("changedNanos").asLong()));
            if (first != null) {
                Files.createLink(file, first.file());
                return;
            }
        }
        Files.write(file, release.peerFile(name));
        if (name.endsWith(".toml") || name.endsWith(".json") || name.contains("/store/displaced/"))
            Files.writeString(file, relocate(Files.readString(file)));
        if (name.endsWith("catalogue.mv")) relocateCatalogue(file);
        setMode(file, attributes);
        Files.setLastModifiedTime(file, FileTime.from(mtimeNanos, TimeUnit.NANOSECONDS));
    }

    private static void setMode(Path path, JsonNode attributes) throws IOException {
        String mode = attributes.path("mode").asString("-rw-------");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode.substring(1)));
    }

    /** Inodes and ctimes cannot be set, so the table gets the new ones wherever it had the recorded ones. */
    private void translateIdentities(Path table) throws IOException {
        ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(table));
        for (int at = 0; at < entries.capacity(); at += IDENTITY_BYTES) {
            Restored now = restored.get(entries.getLong(at + INODE_OFFSET));
            if (now == null) continue;
            entries.putLong(at + INODE_OFFSET, (long) Files.getAttribute(now.file(), "unix:ino"));
            if (entries.getLong(at + CTIME_OFFSET) == now.recordedCtimeNanos()) {
                FileTime ctime = (FileTime) Files.getAttribute(now.file(), "unix:ctime");
                entries.putLong(at + CTIME_OFFSET, ctime.to(TimeUnit.NANOSECONDS));
            }
        }
        Files.write(table, entries.array());
    }

    /**
     * A sync's table has a value that is made of the times of the folder's marker, and a ctime cannot be set. The table therefore gets the
     * new marker's value. Otherwise the agent would take every folder for one that is restored from a backup.
     */
    private void translateMarker(String table) throws IOException {
        JsonNode sync = JsonMapper.shared().readTree(folder.resolve(table.replace("/table.mv", ".json")));
        Path marker = Path.of(sync.required("path").asString(), ".fileswarm-sync");
        JsonNode recorded = recording
                .required("attributes")
                .required(folder.relativize(marker).toString());
        long former = markerValue(
                recorded.required("modifiedNanos").asLong(),
                recorded.required("changedNanos").asLong());
        long now = markerValue(nanos(marker, "unix:lastModifiedTime"), nanos(marker, "unix:ctime"));
        try (MVStore store =
                new MVStore.Builder().fileName(folder.resolve(table).toString()).open()) {
            MVMap<String, byte[]> values = store.openMap(
                    "values",
                    new MVMap.Builder<String, byte[]>()
                            .keyType(StringDataType.INSTANCE)
                            .valueType(ByteArrayDataType.INSTANCE));
            String state = new String(values.get("state"), StandardCharsets.UTF_8);
            assertThat(state).as(table).contains(Long.toString(former));
            values.put(
                    "state",
                    state.replace(Long.toString(former), Long.toString(now)).getBytes(StandardCharsets.UTF_8));
            translateRows(store);
        }
    }

    /** A folder whose files are all new to the disk is a restored one too. A settled row begins with 0, and ends with a ctime and an inode. */
    private void translateRows(MVStore store) throws IOException {
        StringDataType inIndexOrder = new StringDataType() {
            @Override
            public int binarySearch(String key, Object storage, int size, int guess) {
                return Arrays.binarySearch((String[]) storage, 0, size, key, TreePaths::compare);
            }
        };
        MVMap<String, byte[]> rows = store.openMap(
                "rows",
                new MVMap.Builder<String, byte[]>().keyType(inIndexOrder).valueType(ByteArrayDataType.INSTANCE));
        for (Map.Entry<String, byte[]> entry : List.copyOf(rows.entrySet())) {
            ByteBuffer row = ByteBuffer.wrap(entry.getValue().clone());
            int inodeAt = row.capacity() - Long.BYTES;
            int ctimeAt = inodeAt - Long.BYTES;
            Restored now = row.get(0) == 0 ? restored.get(row.getLong(inodeAt)) : null;
            if (now == null || row.getLong(ctimeAt) != now.recordedCtimeNanos()) continue;
            row.putLong(ctimeAt, nanos(now.file(), "unix:ctime"))
                    .putLong(inodeAt, (long) Files.getAttribute(now.file(), "unix:ino"));
            rows.put(entry.getKey(), row.array());
        }
    }

    private static long markerValue(long mtimeNanos, long ctimeNanos) {
        return (31 * mtimeNanos + ctimeNanos) | 1;
    }

    private static long nanos(Path path, String attribute) throws IOException {
        return ((FileTime) Files.getAttribute(path, attribute)).to(TimeUnit.NANOSECONDS);
    }

    private void undoAging(String name) throws IOException {
        Path file = folder.resolve(name);
        if (name.matches(".*/store/links/[^/]+\\.json")) {
            edit(file, link -> {
                Instant expiry = Instant.parse(link.required("expires").asString());
                link.put("expires", expiry.plusSeconds(age.toSeconds()).toString());
            });
        } else if (name.endsWith("/store/history/clock.json")) {
            edit(
                    file,
                    clock -> clock.put(
                            "systemMillis", clock.required("systemMillis").asLong() + age.toMillis()));
        } else if (name.matches(".*/\\.uploads\\.\\w+\\.part/\\w+\\.json")) {
            edit(file, upload -> upload.put("boot", BootId.current()));
        } else if (name.matches(".*/\\.uploads\\.\\w+\\.part/\\w+")) {
            Files.setLastModifiedTime(
                    file,
                    FileTime.from(Files.getLastModifiedTime(file).toInstant().plus(age)));
        }
    }

    private static void edit(Path file, Consumer<ObjectNode> change) throws IOException {
        ObjectNode json = (ObjectNode) JsonMapper.shared().readTree(file);
        change.accept(json);
        Files.writeString(file, json.toString());
    }

    private String relocate(String text) {
        return text.replace(recording.required("peersFolder").asString(), folder.toString());
    }

    private void relocateCatalogue(Path file) {
        try (MVStore store = new MVStore.Builder().fileName(file.toString()).open()) {
            for (String name : List.of("shared", "downloads")) {
                relocateMap(store, name, ByteArrayDataType.INSTANCE, UnaryOperator.identity());
            }
            relocateMap(store, "values", StringDataType.INSTANCE, this::relocate);
        }
    }

    private <V> void relocateMap(MVStore store, String name, DataType<V> type, UnaryOperator<V> values) {
        MVMap<String, V> map = store.openMap(
                name,
                new MVMap.Builder<String, V>().keyType(StringDataType.INSTANCE).valueType(type));
        Map<String, V> entries = new HashMap<>(map);
        map.clear();
        entries.forEach((key, value) -> map.put(relocate(key), values.apply(value)));
    }
}
