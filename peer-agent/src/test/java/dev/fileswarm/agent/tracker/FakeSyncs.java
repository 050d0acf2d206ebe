package dev.fileswarm.agent.tracker;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The routes of {@link FakeTracker} for the reports of a sync's members. */
final class FakeSyncs {
    private final Map<List<String>, Map<FakeTracker.FakePeer, Map<String, Object>>> reports = new HashMap<>();

    synchronized Object put(List<String> tag, FakeTracker.FakePeer member, Map<String, Object> report) {
        reports.computeIfAbsent(tag, _ -> new LinkedHashMap<>()).compute(member, (_, _) -> report);
        return null;
    }

    synchronized List<Object> list(List<String> tag) {
        String now = Instant.now().toString();
        return reports.getOrDefault(tag, Map.of()).entrySet().stream()
                .<Object>map(entry -> Map.of(
                        "peer",
                        entry.getKey().name,
                        "online",
                        entry.getKey().online,
                        "lastSeenAt",
                        now,
                        "silent",
                        false,
                        "since",
                        now,
                        "report",
                        entry.getValue()))
                .toList();
    }
}
