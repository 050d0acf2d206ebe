package dev.fileswarm.agent.tracker;

import dev.fileswarm.protocol.name.Reference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import okhttp3.HttpUrl;

/** The subscriber's routes of {@link FakeTracker}. A test decides what is assigned, also what an honest tracker would not send. */
public final class FakeAssignments {
    private final FakeArtifacts artifacts;
    private final FakePeople people;
    private final Map<String, Object> subscriptions = new HashMap<>();
    private final Map<String, Map<String, Object>> assignments = new TreeMap<>();
    private final List<Map<String, Object>> reports = new ArrayList<>();

    FakeAssignments(FakeArtifacts artifacts, FakePeople people) {
        this.artifacts = artifacts;
        this.people = people;
    }

    /** Assigns the tag's last move to every peer, as a released rollout. */
    public void release(String tag) {
        assign(tag, "released", 0, true);
    }

    /** Assigns the tag's last move to every peer, and returns its counter. */
    public long assign(String tag, String phase, int attempt, boolean maySwitch) {
        Reference reference = Reference.parse(tag);
        List<String> path = List.of(
                "artifacts",
                String.valueOf(reference.owner()),
                reference.name().value(),
                "tags",
                reference.selector().toString());
        Map<?, ?> move = (Map<?, ?>) artifacts.get(HttpUrl.get("http://tracker/"), path);
        Map<String, Object> assignment =
                Map.of("move", move, "phase", phase, "attempt", attempt, "maySwitch", maySwitch);
        synchronized (this) {
            assignments.put(tag, assignment);
        }
        people.emit("assignment", assignment);
        return ((Number) move.get("counter")).longValue();
    }

    /** Assigns the tag to nobody, as after its artifact has become private for other machines. */
    public synchronized void hide(String tag) {
        assignments.remove(tag);
    }

    /** The entries that the peer has registered last; null if it never has. */
    public synchronized Object subscriptionsOf(String peer) {
        return subscriptions.get(peer);
    }

    /** Empty before the first report. */
    public synchronized Map<String, Object> lastReport() {
        return reports.isEmpty() ? Map.of() : reports.getLast();
    }

    /** Forgets what peers have sent, as a tracker does that is restored from a backup. */
    public synchronized void forgetPeers() {
        subscriptions.clear();
        reports.clear();
    }

    synchronized Object subscribe(String peer, Map<String, Object> body) {
        subscriptions.put(peer, body.get("items"));
        return null;
    }

    public synchronized List<Object> list() {
        return List.copyOf(assignments.values());
    }

    @SuppressWarnings("unchecked")
    synchronized Object report(Map<String, Object> body) {
        List<Map<String, Object>> items = (List<Map<String, Object>>) body.get("items");
        reports.addAll(items);
        return null;
    }
}
