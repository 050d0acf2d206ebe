package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot.Standing;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.protocol.rollout.Attachments;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields of the JSON lines about a rollout. */
final class RolloutJson {
    private RolloutJson() {}

    static Map<String, @Nullable Object> of(RolloutSnapshot snapshot) {
        Map<String, @Nullable Object> fields = of(snapshot.rollout());
        fields.put("subscribers", snapshot.subscribers().size());
        for (Standing state : Standing.values())
            fields.put(state.toString(), snapshot.in(state).size());
        return fields;
    }

    static Map<String, @Nullable Object> of(Rollout rollout) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("reference", rollout.owner() + "/" + rollout.name() + ":v" + rollout.version());
        fields.put("tag", rollout.tag());
        fields.put("version", rollout.version());
        fields.put("previous", rollout.previous());
        fields.put("canary", rollout.canaries());
        fields.put("together", rollout.together());
        fields.put("phase", rollout.phase());
        fields.put("attempt", rollout.attempt());
        fields.put("status", rollout.status());
        fields.put("subscribers", rollout.subscribers());
        fields.put("failed", rollout.counts().failed());
        fields.put("downloading", rollout.counts().downloading());
        fields.put("waiting", rollout.counts().waiting());
        fields.put("offline", rollout.counts().offline());
        fields.put("staged", rollout.counts().staged());
        fields.put("live", rollout.counts().live());
        fields.put("unhealthy", rollout.counts().unhealthy());
        fields.put("batch", rollout.batch());
        fields.put("pause", rollout.pause());
        fields.put("movedBy", rollout.signer());
        fields.put("startedAt", Objects.toString(rollout.startedAt(), null));
        if (rollout.noEligibleCanary()) fields.put("noEligibleCanary", true);
        if (rollout.soakSeconds() != null) {
            fields.put("soakSeconds", rollout.soakSeconds());
            fields.put("soakRemainingSeconds", rollout.soakRemainingSeconds());
            fields.put("soaking", rollout.soaking());
            fields.put("soakUnchecked", rollout.soakUnchecked());
        }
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
        fields.put("switching", subscriber.switching());
        if (subscriber.health() != null) fields.put("health", RecordFields.of(subscriber.health()));
        if (subscriber.step() != null) fields.put("step", RecordFields.of(subscriber.step()));
        Attachments attachments = subscriber.attachments();
        if (attachments != null) {
            fields.put(
                    "attachments",
                    attachments.items().stream().map(RecordFields::of).toList());
            fields.put("attachmentCount", attachments.count());
            fields.put("judged", attachments.judged());
        }
        if (subscriber.site() != null) {
            fields.put("site", subscriber.site());
            fields.put("bytesImported", subscriber.bytesImported());
        }
        return fields;
    }
}
