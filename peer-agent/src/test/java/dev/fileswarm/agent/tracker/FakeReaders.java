package dev.fileswarm.agent.tracker;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The lists of readers and the grants of {@link FakeTracker}. Only the owner, the writers and the listed machines get a grant. Hides no artifact. */
final class FakeReaders {
    private final FakeTracker tracker;
    private final Map<List<String>, List<?>> lists = new ConcurrentHashMap<>();

    /** The group of a machine, with its {@code @}. It grants nothing here. */
    final Map<String, String> groups = new ConcurrentHashMap<>();

    FakeReaders(FakeTracker tracker) {
        this.tracker = tracker;
    }

    Object set(String owner, String name, Map<String, Object> body) {
        for (Object reader : (List<?>) body.get("readers")) entryOf((String) reader);
        lists.put(List.of(owner, name), (List<?>) body.get("readers"));
        return get(owner, name);
    }

    Object get(String owner, String name) {
        List<?> readers = namesOf(owner, name).stream()
                .map(reader -> entryOf((String) reader))
                .toList();
        List<?> names = namesOf(owner, name);
        Map<String, List<String>> alsoThrough = new HashMap<>();
        groups.forEach((machine, group) -> {
            boolean isListed = names.contains(machine) || tracker.artifacts.isWriter(owner, name, machine);
            if (isListed && names.contains(group)) alsoThrough.put(machine, List.of(group));
        });
        return Map.of(
                "alsoThrough",
                alsoThrough,
                "owner",
                owner,
                "name",
                name,
                "readers",
                readers,
                "salt",
                saltOf(name),
                "epoch",
                1,
                "earlierEpochs",
                List.of());
    }

    Object grant(String owner, String name, FakeTracker.FakePeer caller) {
        if (!namesOf(owner, name).contains(caller.name)
                && !caller.name.equals(owner)
                && !tracker.artifacts.isWriter(owner, name, caller.name))
            throw new FakeTracker.Refusal(404, "readers-not-found");
        Scope scope = Scope.ofVersion(owner, name, Map.of(Scope.ATTRIBUTE, saltOf(name)));
        Instant expiry = Instant.now().plus(Duration.ofDays(1));
        return Map.of("grant", Grant.issue(scope, PeerKey.parse(caller.key), 1, expiry, tracker.cluster::sign));
    }

    private Map<String, Object> entryOf(String reader) {
        if (reader.startsWith("@")) return Map.of("name", reader, "stale", false);
        FakeTracker.FakePeer peer = tracker.peer(reader);
        if (peer == null) throw new FakeTracker.Refusal(404, "unknown-peer");
        return Map.of("name", reader, "key", peer.key, "stale", false);
    }

    boolean hasList(String owner, String name) {
        return lists.containsKey(List.of(owner, name));
    }

    private List<?> namesOf(String owner, String name) {
        List<?> names = lists.get(List.of(owner, name));
        if (names == null) throw new FakeTracker.Refusal(404, "readers-not-found");
        return names;
    }

    private static String saltOf(String name) {
        return Digest.sha256(name).toString().substring(0, 32);
    }

    Object add(String owner, String name, String reader) {
        List<?> listed = lists.getOrDefault(List.of(owner, name), List.of());
        return set(
                owner,
                name,
                Map.of(
                        "readers",
                        Stream.concat(listed.stream(), Stream.of(reader))
                                .distinct()
                                .toList()));
    }

    Object remove(String owner, String name, String reader) {
        return set(
                owner,
                name,
                Map.of(
                        "readers",
                        namesOf(owner, name).stream()
                                .filter(listed -> !listed.equals(reader))
                                .toList()));
    }
}
