package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/** The routes of {@link FakeTracker} that read and retry rollouts. Each read of a rollout plays the next step of a script. */
public final class ScriptedRollouts {
    private static final List<String> STATES =
            List.of("offline", "waiting", "downloading", "staged", "live", "failed", "unhealthy");
    private static final Pattern HEALTH = Pattern.compile("(?s)(starting|healthy|unhealthy) v(\\d+)(?: (.*))?");

    private final FakeArtifacts artifacts;
    private final Deque<Step> script = new ArrayDeque<>();
    private Step step = Step.of("released");
    private int attempt;
    private boolean recovering;

    /** The state of each tag that the list of rollouts has. */
    private final Map<String, Step> listed = new LinkedHashMap<>();

    /** By the counter of the move. */
    private final Map<Long, String> outcomes = new HashMap<>();

    /**
     * One state of a rollout.
     *
     * @param phase {@code soaking} is the canary phase with 90 s of a running soak left
     * @param subscribers each is {@code NAME STATE [REASON]}. Names that start with "canary" are canaries, and those that start
     *     with "late" were offline at the start. Those that start with "ahead" run v99. The reason {@code copied N} stands for a step.
     *     One such as {@code unhealthy v2 REASON} stands for health.
     */
    public record Step(String phase, List<String> subscribers) {
        /** The tracker answers 503. */
        public static final Step OUTAGE = of("outage");

        public static Step of(String phase, String... subscribers) {
            return new Step(phase, List.of(subscribers));
        }
    }

    ScriptedRollouts(FakeArtifacts artifacts) {
        this.artifacts = artifacts;
    }

    /** Replaces the script. Its last step lasts. */
    public synchronized void play(Step... steps) {
        recovering = false;
        script.clear();
        script.addAll(List.of(steps));
    }

    /** Like {@link #play}, at a tracker that has just been restarted. */
    public synchronized void playAfterRestart(Step... steps) {
        play(steps);
        recovering = true;
    }

    /** Forgets the script, its current step and the outcomes. */
    public synchronized void reset() {
        play();
        step = Step.of("released");
        outcomes.clear();
    }

    public synchronized boolean isPlayed() {
        return script.isEmpty();
    }

    /** Adds a tag, such as {@code anna/model:stable}, to the list of rollouts. */
    public synchronized void list(String tag, Step state) {
        listed.put(tag, state);
    }

    /** Sets the outcome of a move. Otherwise a move is good, unless it has a strategy and the script has not released it. */
    public synchronized void outcome(long counter, String outcome) {
        outcomes.put(counter, outcome);
    }

    synchronized Object get(HttpUrl url, List<String> path) {
        if (path.size() == 1) {
            String prefix = url.queryParameter("owner") + "/" + url.queryParameter("name") + ":";
            return FakeTracker.page(
                    url,
                    listed.keySet().stream()
                            .filter(tag -> tag.startsWith(prefix))
                            .<Object>map(tag -> rollout(List.of(("/" + tag).split("[/:]", 4)), listed.get(tag)))
                            .toList());
        }
        if (path.getLast().equals("moves")) return FakeTracker.page(url, List.copyOf(moves(path)));
        if (path.getLast().equals("subscribers")) return FakeTracker.page(url, List.copyOf(subscribers(step)));
        if (!script.isEmpty()) step = script.removeFirst();
        if (step.equals(Step.OUTAGE)) throw new FakeTracker.Refusal(503, "store-unavailable");
        return rollout(path, step);
    }

    synchronized Object retry(List<String> path) {
        attempt++;
        return rollout(path, step);
    }

    synchronized Object promote(List<String> path) {
        return rollout(path, step);
    }

    private List<Map<String, Object>> moves(List<String> path) {
        SignedTag current = artifacts.lastMove(path.get(1), path.get(2), path.get(3));
        if (Strategy.presentIn(current.attributes())) {
            Step next = script.isEmpty() ? step : script.getFirst();
            outcomes.put(current.counter(), next.phase().equals("released") ? "good" : "unfinished");
        }
        List<Map<String, Object>> moves = artifacts.moves(path.get(1), path.get(2), path.get(3));
        for (Map<String, Object> move : moves) {
            String outcome = outcomes.getOrDefault(((Number) move.get("counter")).longValue(), "good");
            move.putAll(Map.of("outcome", outcome, "phase", outcome.equals("unfinished") ? "staging" : "released"));
            move.putAll(Map.of("subscribers", 0, "live", 0, "failed", 0, "unhealthy", 0));
        }
        return moves;
    }

    private Map<String, Object> rollout(List<String> path, Step step) {
        SignedTag move = artifacts.lastMove(path.get(1), path.get(2), path.get(3));
        List<Map<String, Object>> subscribers = subscribers(step);
        Map<String, Long> counts = new HashMap<>();
        STATES.forEach(state -> counts.put(state, in(subscribers, state).count()));
        long pending = subscribers.stream()
                .filter(row ->
                        row.get("required").equals(true) && !countedAs(row).equals("live"))
                .count();
        boolean isComplete = step.phase().equals("released") && counts.get("live") > 0 && pending == 0;
        Map<String, Object> rollout = new LinkedHashMap<>();
        rollout.putAll(Map.of("owner", path.get(1), "name", path.get(2), "tag", path.get(3)));
        rollout.putAll(
                Map.of("counter", move.counter(), "version", move.version().number(), "attempt", attempt));
        rollout.putAll(Map.of("phase", step.phase(), "subscribers", subscribers.size(), "counts", counts));
        rollout.putAll(Map.of("pending", pending, "lost", 0, "stuck", 0, "switching", 0));
        rollout.putAll(Map.of("size", move.version().size(), "startedAt", FakeTracker.LONG_AGO));
        rollout.put("signer", move.attributes().getOrDefault("writer", path.get(1)));
        for (String flag : List.of("pause", "rollback", "together"))
            rollout.put(flag, move.attributes().containsKey(flag));
        rollout.put("recovering", recovering);
        rollout.put("completeCopies", move.version().completeCopies());
        move.previous().ifPresent(previous -> rollout.put("previous", previous.number()));
        boolean isSoaking = step.phase().equals("soaking");
        rollout.put("soaking", isSoaking);
        rollout.put("soakUnchecked", isSoaking && subscribers.stream().noneMatch(row -> row.containsKey("health")));
        if (isSoaking) rollout.putAll(Map.of("phase", "canary", "soakSeconds", 600, "soakRemainingSeconds", 90));
        boolean hasFailed = counts.get("failed") > 0
                || step.subscribers().stream()
                        .anyMatch(text -> text.contains(
                                "live unhealthy v" + move.version().number()));
        rollout.put("status", hasFailed ? "failed" : isComplete ? "complete" : "running");
        return rollout;
    }

    private static Stream<Map<String, Object>> in(List<Map<String, Object>> subscribers, String state) {
        return subscribers.stream().filter(row -> countedAs(row).equals(state));
    }

    private static Object countedAs(Map<String, Object> row) {
        if (!row.get("state").equals("live") || !(row.get("health") instanceof Map<?, ?> health))
            return row.get("state");
        return Map.of("starting", "staged", "healthy", "live", "unhealthy", "unhealthy")
                .get((String) health.get("status"));
    }

    private static List<Map<String, Object>> subscribers(Step step) {
        return step.subscribers().stream().map(ScriptedRollouts::subscriber).toList();
    }

    private static Map<String, Object> subscriber(String text) {
        String[] words = text.split(" ", 3);
        Map<String, Object> row = new HashMap<>(Map.of("peer", words[0], "state", words[1]));
        row.put("online", !words[1].equals("offline"));
        row.put("required", !words[0].startsWith("late"));
        row.put("switching", false);
        row.put("canary", words[0].startsWith("canary"));
        if (words[1].equals("downloading"))
            row.putAll(Map.of("bytesDone", 60, "bytesTotal", 100, "bytesPerSecond", 112_000_000, "liveVersion", 1));
        if (words[0].startsWith("counted")) row.put("bytesReceived", 2);
        if (words[0].startsWith("partial")) row.put("bytesTotal", 1);
        if (words[0].startsWith("ahead")) row.put("liveVersion", 99);
        Matcher health = HEALTH.matcher(words.length > 2 ? words[2] : "");
        if (health.matches()) {
            long version = Long.parseLong(health.group(2));
            Map<String, Object> fields = new HashMap<>(Map.of("status", health.group(1), "version", version));
            if (health.group(3) != null) fields.put("reason", health.group(3));
            row.putAll(Map.of("health", fields, "liveVersion", version));
        } else if (words.length > 2 && words[2].startsWith("copied ")) {
            long done = Long.parseLong(words[2].substring("copied ".length()));
            row.put("step", Map.of("name", "copying", "bytesDone", done, "bytesTotal", 100, "bytesPerSecond", 2));
        } else if (words.length > 2) row.put("reason", words[2]);
        return row;
    }
}
