package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.service.RolloutSnapshot;
import dev.fileswarm.agent.service.RolloutSnapshot.State;
import dev.fileswarm.agent.tracker.Rollout;
import dev.fileswarm.agent.tracker.Subscriber;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The fields of the JSON lines about a rollout. */
final class RolloutJson {
    private RolloutJson() {}

    static Map<String, @Nullable Object> of(RolloutSnapshot snapshot) {
        Rollout rollout = snapshot.rollout();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("reference", rollout.owner() + "/" + rollout.name() + ":v" + rollout.version());
        fields.put("tag", rollout.tag());
        fields.put("version", rollout.version());
        fields.put("previous", rollout.previous());
        fields.put("canary", rollout.canary());
        fields.put("together", rollout.together());
        fields.put("phase", rollout.phase());
        fields.put("attempt", rollout.attempt());
        fields.put("status", rollout.status());
        fields.put("subscribers", snapshot.subscribers().size());
        for (State state : State.values())
            fields.put(state.toString(), snapshot.in(state).size());
        return fields;
    }

    static Map<String, @Nullable Object> of(Subscriber subscriber) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("peer", subscriber.peer());
        fields.put("state", subscriber.state());
        fields.put("online", subscriber.online());
        fields.put("required", subscriber.required());
        fields.put("canary", subscriber.canary());
        fields.put("liveVersion", subscriber.liveVersion());
        fields.put("bytesDone", subscriber.bytesDone());
        fields.put("bytesTotal", subscriber.bytesTotal());
        fields.put("bytesPerSecond", subscriber.bytesPerSecond());
        fields.put("bytesReceived", subscriber.bytesReceived());
        fields.put("reason", subscriber.reason());
        return fields;
    }
}
