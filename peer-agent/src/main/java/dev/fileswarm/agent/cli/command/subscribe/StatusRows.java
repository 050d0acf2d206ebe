package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.ProgressText;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The status of a subscribed artifact as JSON fields and as text. */
final class StatusRows {
    private StatusRows() {}

    static Map<String, @Nullable Object> fields(SubscriptionStatus status) {
        Subscription subscription = status.subscription();
        SubscriberProgress progress = status.progress();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("reference", subscription.reference());
        fields.put("artifact", status.artifact());
        fields.put("folder", status.folder());
        fields.put("state", progress.state().toString());
        fields.put("liveVersion", status.liveVersion());
        fields.put("wantedVersion", status.wantedVersion());
        fields.put("bytesDone", progress.bytesDone());
        fields.put("bytesTotal", progress.bytesTotal());
        fields.put("reason", progress.reason());
        fields.put("keep", subscription.storage().keep());
        fields.put("maxSize", subscription.storage().maxBytes());
        fields.put("onUpdate", subscription.workload().onUpdate());
        fields.put("configured", status.configured());
        progress.activity().ifPresent(activity -> fields.put("activity", RecordFields.of(activity)));
        HealthCheck check = subscription.workload().check();
        ServerCommand server = subscription.workload().server();
        if (check != null) fields.put("check", check.target());
        if (check != null && check.startup() != null) fields.put("startupCheck", check.startup());
        if (server != null) fields.put("run", server.command());
        status.health().ifPresent(health -> fields.put("health", RecordFields.of(health)));
        if (subscription.paths().hasPatterns()) {
            fields.put("include", subscription.paths().include());
            fields.put("exclude", subscription.paths().exclude());
        }
        if (subscription.pinsVersion()) fields.put("pinned", true);
        if (subscription.archive()) {
            fields.put("archive", true);
            fields.put("archivedVersions", status.archivedVersions());
        }
        if (subscription.attachable()) {
            fields.put("attachable", true);
            fields.put(
                    "attachments",
                    status.attachments().stream().map(RecordFields::of).toList());
        }
        if (!status.leftovers().isEmpty())
            fields.put(
                    "leftovers",
                    status.leftovers().stream().map(RecordFields::of).toList());
        return fields;
    }

    /** The lines that explain a status below the table. */
    static List<Advice> notes(SubscriptionStatus status, Output output) {
        List<Advice> notes = new ArrayList<>();
        describePart(status.subscription()).map(Advice::of).ifPresent(notes::add);
        status.progress()
                .activity()
                .ifPresent(activity -> notes.add(Advice.of(status.artifact() + ": " + ProgressText.of(activity))));
        if (status.progress().reason() != null)
            notes.add(Advice.of(status.artifact() + ": ")
                    .and(ReasonLines.excerpt(status.progress().explanation(), output)));
        status.trouble()
                .filter(trouble ->
                        !Objects.equals(trouble.reason(), status.progress().reason()))
                .ifPresent(trouble -> notes.add(Advice.of(status.artifact() + ": v" + trouble.version()
                        + " is unhealthy: " + ReasonLines.excerpt(String.valueOf(trouble.reason()), output))));
        if (!status.archivedVersions().isEmpty())
            notes.add(Advice.of(status.artifact() + ": archived "
                    + status.archivedVersions().stream()
                            .map(number -> "v" + number)
                            .collect(Collectors.joining(", "))));
        if (!status.attachments().isEmpty())
            notes.add(Advice.of(status.artifact() + ": "
                    + Attachment.summary(
                            status.attachments(), status.attachments().size())));
        for (SubscriptionStatus.Leftover left : status.leftovers())
            notes.add(Advice.of(status.artifact() + ": kept " + left.folder() + " (" + Sizes.of(left.bytes()) + "): "
                    + left.reason()));
        for (Subscription hidden : status.hidden())
            notes.add(Advice.of(status.subscription().reference()
                    + (status.subscription().workload().server() == null ? " in config.toml" : " with --run")
                    + " hides the stored subscription to " + hidden.reference() + " in " + hidden.folder()));
        return notes;
    }

    /** Empty for a subscription to whole versions. */
    static Optional<String> describePart(Subscription subscription) {
        PathSelection paths = subscription.paths();
        if (!paths.hasPatterns()) return Optional.empty();
        List<String> options = new ArrayList<>();
        paths.include().forEach(pattern -> options.add("--include " + ShellWord.of(pattern)));
        paths.exclude().forEach(pattern -> options.add("--exclude " + ShellWord.of(pattern)));
        return Optional.of(
                "this machine keeps only a part of " + subscription.reference() + ": " + String.join(" ", options));
    }

    /** Such as {@code v7}, or {@code v6 -> v7} during an update. */
    static String versions(SubscriptionStatus status) {
        String live = status.liveVersion() == null ? "none" : "v" + status.liveVersion();
        Long wanted = status.wantedVersion();
        if (status.subscription().archive() && wanted != null) return "v" + wanted;
        String versions = wanted == null || wanted.equals(status.liveVersion()) ? live : live + " -> v" + wanted;
        return versions + (status.subscription().pinsVersion() ? " (pinned)" : "");
    }

    static String state(SubscriptionStatus status) {
        SubscriberProgress progress = status.progress();
        Health.Status health = status.health().map(Health::status).orElse(Health.Status.HEALTHY);
        if (progress.state() == State.LIVE && health != Health.Status.HEALTHY) return health.toString();
        boolean hasShare = progress.state() == State.DOWNLOADING && progress.bytesTotal() > 0;
        return progress.state() + (hasShare ? " " + 100 * progress.bytesDone() / progress.bytesTotal() + "%" : "");
    }
}
