package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.ChangeFormat;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;
import okhttp3.HttpUrl;

/** The artifact routes of {@link FakeTracker}. Stores what it is sent without checking signatures. */
public final class FakeArtifacts {
    private final Function<String, FakeTracker.FakePeer> peers;
    private final ToIntBiFunction<List<String>, String> completeCopies;
    private final FakeReaders readers;

    /** By name, then owner. */
    private final Map<String, Artifact> artifacts = new TreeMap<>();

    private final Map<String, Map<String, Object>> writers = new TreeMap<>();

    private static final class Artifact {
        final NavigableMap<Long, Map<String, Object>> versions = new TreeMap<>();

        /** Every move and removal of a tag, oldest first. */
        final List<Move> moves = new ArrayList<>();

        /** The trees of the versions that were removed singly, by number. */
        final NavigableMap<Long, Object> removedTrees = new TreeMap<>();

        final NavigableMap<Long, String> changes = new TreeMap<>();

        long lastNumber;

        /** The version of a tag if it is a change of that tag's own chain. */
        boolean isChained(String tag) {
            Move move = tags().get(tag);
            return move != null
                    && changes.containsKey(move.number())
                    && positionOf(changes.get(move.number())).tag().equals(tag);
        }

        long removedThrough;

        /** The last move of each tag that exists, by name. */
        Map<String, Move> tags() {
            Map<String, Move> tags = new TreeMap<>();
            moves.forEach(move -> tags.put(move.tag(), move));
            tags.values().removeIf(move -> !versions.containsKey(move.number()));
            return tags;
        }

        long lastCounter() {
            return moves.stream()
                    .mapToLong(move -> number(move.fields(), "counter"))
                    .max()
                    .orElse(0);
        }
    }

    /** A removal has the number 0. */
    private record Move(String tag, long number, Map<String, Object> fields) {
        Map<String, Object> signedFields() {
            Map<String, Object> signed = new LinkedHashMap<>(fields);
            signed.remove("name");
            signed.remove("number");
            signed.putIfAbsent("attributes", Map.of());
            return signed;
        }
    }

    FakeArtifacts(
            Function<String, FakeTracker.FakePeer> peers,
            ToIntBiFunction<List<String>, String> completeCopies,
            FakeReaders readers) {
        this.readers = readers;
        this.peers = peers;
        this.completeCopies = completeCopies;
    }

    /** Forgets the versions after {@code number}, as a tracker does when it is restored from a backup. */
    public synchronized void restore(String owner, String name, long number) {
        Artifact artifact = existing(owner, name);
        artifact.versions.tailMap(number, false).clear();
        artifact.changes.tailMap(number, false).clear();
        artifact.moves.removeIf(move -> move.number() > number);
        artifact.lastNumber = number;
    }

    /** Deletes the changes before a number, with their versions. */
    public synchronized void pruneChanges(String owner, String name, long number) {
        Artifact artifact = existing(owner, name);
        artifact.versions.headMap(number, false).clear();
        artifact.changes.headMap(number, false).clear();
    }

    /** Undoes the last move or removal of a tag. */
    public synchronized void undoTagChange(String owner, String name) {
        existing(owner, name).moves.removeLast();
    }

    /** Changes a field of the newest version. */
    public synchronized void tamperWithVersion(String owner, String name, String field, Object value) {
        existing(owner, name).versions.lastEntry().getValue().put(field, value);
    }

    /** Changes a field of the last tag move. */
    public synchronized void tamperWithTag(String owner, String name, String field, Object value) {
        existing(owner, name).moves.getLast().fields().put(field, value);
    }

    public synchronized SignedTag lastMove(String owner, String name, String tag) {
        Artifact artifact = existing(owner, name);
        return Json.read(Json.write(view(artifact, existingTag(artifact, tag))), Json.type(SignedTag.class));
    }

    /** The moves of a tag since it was last removed, newest first, without their outcomes. */
    synchronized List<Map<String, Object>> moves(String owner, String name, String tag) {
        Artifact artifact = existing(owner, name);
        existingTag(artifact, tag);
        return artifact.moves.reversed().stream()
                .filter(move -> move.tag().equals(tag))
                .takeWhile(move -> move.number() > 0)
                .map(move -> {
                    Map<String, Object> view = move.signedFields();
                    view.put(
                            "signer",
                            ((Map<?, ?>) view.get("attributes")).get("writer") instanceof String writer
                                    ? writer
                                    : owner);
                    view.put("version", move.number());
                    view.put("removed", !artifact.versions.containsKey(move.number()));
                    return view;
                })
                .toList();
    }

    /** A copy of the stored list of writers. */
    public synchronized Map<String, Object> writers(String owner, String name) {
        if (peers.apply(owner) == null) throw new FakeTracker.Refusal(404, "unknown-peer");
        if (!hasWriters(owner, name)) throw new FakeTracker.Refusal(404, "writers-not-found");
        return new LinkedHashMap<>(writers.get(key(owner, name)));
    }

    /** Stores a list of writers, whatever its counter. */
    public synchronized Map<String, Object> setWriters(String owner, String name, Map<String, Object> body) {
        Map<String, Object> list = new LinkedHashMap<>(body);
        list.putAll(Map.of("owner", owner, "ownerKey", peers.apply(owner).key, "name", name));
        writers.put(key(owner, name), list);
        return list;
    }

    synchronized boolean isWriter(String owner, String name, String machine) {
        return hasWriters(owner, name)
                && ((List<?>) writers(owner, name).get("writers"))
                        .stream()
                                .anyMatch(entry -> entry instanceof Map<?, ?> writer
                                        && machine.equals(writer.get("name"))
                                        && !Boolean.TRUE.equals(writer.get("removed")));
    }

    synchronized boolean hasWriters(String owner, String name) {
        return writers.containsKey(key(owner, name));
    }

    synchronized Object get(HttpUrl url, List<String> path) {
        if (path.size() == 1) return FakeTracker.page(url, list(url));
        if (path.getLast().equals("sequence") && path.size() == 4)
            return sequence(
                    artifacts.getOrDefault(key(path.get(1), path.get(2)), new Artifact()),
                    url.queryParameter("removedFrom"));
        if (path.get(3).equals("writers")) return writers(path.get(1), path.get(2));
        Artifact artifact = existing(path.get(1), path.get(2));
        if (path.get(3).equals("changes")) {
            return FakeTracker.page(
                    url,
                    artifact
                            .changes
                            .headMap(Long.parseLong(url.queryParameter("through")), true)
                            .descendingMap()
                            .entrySet()
                            .stream()
                            .<Object>map(change -> Map.of("number", change.getKey(), "change", change.getValue()))
                            .toList());
        }
        if (path.get(3).equals("tags")) {
            if (path.size() == 5) return view(artifact, existingTag(artifact, path.get(4)));
            return FakeTracker.page(
                    url,
                    artifact.tags().values().stream()
                            .<Object>map(move -> view(artifact, move))
                            .toList());
        }
        if (path.size() == 4) {
            return FakeTracker.page(
                    url,
                    artifact.versions.descendingMap().values().stream()
                            .<Object>map(this::view)
                            .toList());
        }
        Map<String, Object> version = artifact.versions.get(Long.parseLong(path.get(4)));
        if (version == null) throw new FakeTracker.Refusal(404, "version-not-found");
        return view(version, url.queryParameter("except"));
    }

    @SuppressWarnings("unchecked")
    synchronized Object publish(FakeTracker.FakePeer owner, String name, Map<String, Object> body) {
        Map<String, Object> version = new LinkedHashMap<>(body);
        Map<String, Object> tag = new LinkedHashMap<>((Map<String, Object>) version.remove("tag"));
        String change = (String) version.remove("change");
        version.putAll(Map.of("owner", owner.name, "ownerKey", owner.key, "name", name));
        long number = ((Number) version.get("number")).longValue();
        Artifact artifact = artifacts.computeIfAbsent(key(owner.name, name), key -> new Artifact());
        if (version.equals(artifact.versions.get(number))) return view(version);
        if (number <= artifact.lastNumber || number(tag, "counter") <= artifact.lastCounter()) {
            throw new FakeTracker.Refusal(409, "version-conflict");
        }
        requireFitsChain(artifact, (String) tag.get("name"), change);
        if (change != null
                && version.get("attributes") instanceof Map<?, ?> signed
                && signed.get("writer") instanceof String writer
                && !isWriter(owner.name, name, writer)) throw new FakeTracker.Refusal(403, "not-allowed");
        if (change != null) artifact.changes.put(number, change);
        artifact.versions.put(number, version);
        artifact.lastNumber = number;
        artifact.moves.add(new Move((String) tag.get("name"), number, tag));
        return view(version);
    }

    synchronized Object moveTag(FakeTracker.FakePeer owner, List<String> path, Map<String, Object> body) {
        Artifact artifact = existing(owner.name, path.get(2));
        if (number(body, "counter") <= artifact.lastCounter()) throw new FakeTracker.Refusal(409, "version-conflict");
        requireFitsChain(artifact, path.get(4), null);
        Move move = new Move(path.get(4), number(body, "number"), new LinkedHashMap<>(body));
        artifact.moves.add(move);
        return view(artifact, move);
    }

    synchronized Object remove(FakeTracker.FakePeer owner, List<String> path, HttpUrl url) {
        Artifact artifact = existing(owner.name, path.get(2));
        if (path.size() == 3) {
            artifact.versions.clear();
        } else if (path.get(3).equals("tags")) {
            artifact.moves.add(
                    new Move(path.get(4), 0, existingTag(artifact, path.get(4)).fields()));
        } else {
            long number = Long.parseLong(path.get(4));
            boolean isTagged = artifact.tags().values().stream().anyMatch(move -> move.number() == number);
            if (isTagged && !"true".equals(url.queryParameter("untag")))
                throw new FakeTracker.Refusal(409, "version-tagged");
            Map<String, Object> removed = artifact.versions.remove(number);
            if (removed == null) throw new FakeTracker.Refusal(404, "version-not-found");
            artifact.removedTrees.put(number, removed.get("tree"));
        }
        if (artifact.versions.isEmpty()) {
            artifact.removedThrough = artifact.lastNumber;
            artifact.removedTrees.clear();
        }
        return null;
    }

    private List<Object> list(HttpUrl url) {
        List<Object> found = new ArrayList<>();
        String wantedName = url.queryParameter("name");
        String wantedOwner = url.queryParameter("owner");
        artifacts.forEach((key, artifact) -> {
            String name = key.substring(0, key.indexOf('/'));
            FakeTracker.FakePeer owner = peers.apply(key.substring(name.length() + 1));
            if (owner != null
                    && !artifact.versions.isEmpty()
                    && FakeTracker.matches(name, url.queryParameter("q"))
                    && (wantedName == null || wantedName.equals(name))
                    && (wantedOwner == null || wantedOwner.equalsIgnoreCase(owner.name))) {
                Map<String, Object> entry =
                        new LinkedHashMap<>(Map.of("owner", owner.name, "name", name, "online", owner.online));
                Move latest = artifact.tags().get("latest");
                if (latest == null)
                    entry.put("newest", view(artifact.versions.lastEntry().getValue()));
                else entry.put("latest", view(artifact, latest));
                if (readers.hasList(owner.name, name)) entry.put("private", true);
                found.add(entry);
            }
        });
        return found;
    }

    private static Move existingTag(Artifact artifact, String tag) {
        Move move = artifact.tags().get(tag);
        if (move == null) throw new FakeTracker.Refusal(404, "tag-not-found");
        return move;
    }

    private Map<String, Object> view(Artifact artifact, Move move) {
        Map<String, Object> tag = move.signedFields();
        tag.put("name", move.tag());
        tag.put("version", view(artifact.versions.get(move.number())));
        return tag;
    }

    private Map<String, Object> view(Map<String, Object> version) {
        return view(version, null);
    }

    private Map<String, Object> view(Map<String, Object> version, String except) {
        String index = ((String) version.get("tree")).substring("tree-".length());
        String body = (String) version.get("body");
        Map<String, Object> view = new LinkedHashMap<>(version);
        view.putIfAbsent("attributes", Map.of());
        view.put(
                "completeCopies",
                completeCopies.applyAsInt(
                        index.endsWith("-change")
                                ? List.of(body)
                                : body.endsWith("-0") ? List.of(index) : List.of(index, body),
                        except));
        return view;
    }

    private static Map<String, Object> sequence(Artifact artifact, String removedFrom) {
        Map<String, Object> sequence =
                new LinkedHashMap<>(Map.of("lastNumber", artifact.lastNumber, "lastCounter", artifact.lastCounter()));
        if (removedFrom == null) return sequence;
        List<?> versions = artifact.removedTrees.tailMap(Long.parseLong(removedFrom)).entrySet().stream()
                .map(version -> Map.of("number", version.getKey(), "tree", version.getValue()))
                .toList();
        sequence.put("removed", Map.of("through", artifact.removedThrough, "versions", versions));
        return sequence;
    }

    private static long number(Map<String, Object> fields, String name) {
        return ((Number) fields.get(name)).longValue();
    }

    private Artifact existing(String owner, String name) {
        Artifact artifact = artifacts.get(key(owner, name));
        if (artifact == null || artifact.versions.isEmpty()) throw new FakeTracker.Refusal(404, "artifact-not-found");
        return artifact;
    }

    private static String key(String owner, String name) {
        return name + "/" + owner.toLowerCase(Locale.ROOT);
    }

    private static void requireFitsChain(Artifact artifact, String tag, String change) {
        if (change == null && artifact.isChained(tag)) throw new FakeTracker.Refusal(409, "tag-has-chain");
        Move move = artifact.tags().get(tag);
        if (change != null && (move == null || positionOf(change).parent().number() != move.number()))
            throw new FakeTracker.Refusal(409, "version-conflict");
    }

    private static ChainPosition positionOf(String change) {
        return ChangeFormat.check(Base64.getUrlDecoder().decode(change));
    }
}
