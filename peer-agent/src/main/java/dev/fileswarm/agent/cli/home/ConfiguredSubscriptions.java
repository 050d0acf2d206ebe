package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.NearestWord;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionFields;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the {@code [[subscription]]} tables of the settings, whose keys are the options of {@code subscribe}. */
@NullMarked
public final class ConfiguredSubscriptions {
    static final String KEY = "subscription";

    private static final List<String> KEYS = List.of(
            "artifact",
            "into",
            "keep",
            "include",
            "exclude",
            "max-size",
            "on-update",
            "hook-timeout",
            "check",
            "startup-check",
            "check-timeout",
            "outside-links",
            "no-hard-links",
            "archive",
            "attachable");

    private final Map<String, Object> table;
    private final Path userHome;

    private ConfiguredSubscriptions(Map<String, Object> table, Path userHome) {
        this.table = table;
        this.userHome = userHome;
    }

    /** Fails with the line of the first table that is invalid. */
    public static List<Subscription> read(Config config, Path userHome) {
        List<Subscription> subscriptions = new ArrayList<>();
        for (Map<String, Object> table : config.tables(KEY)) {
            try {
                Subscription subscription = new ConfiguredSubscriptions(table, userHome).parse();
                if (subscriptions.stream().anyMatch(subscription::conflictsWith)) {
                    throw new IllegalArgumentException(
                            "an earlier subscription has the same artifact and tag, or the same folder");
                }
                subscriptions.add(subscription);
            } catch (IllegalArgumentException | CommandFailure e) {
                String why = e instanceof CommandFailure failure
                        ? failure.inOneLine().text()
                        : e.getMessage();
                throw new CommandFailure(
                        ErrorCode.BAD_CONFIG,
                        "invalid " + config.locateTable(KEY, subscriptions.size()),
                        why,
                        "correct that table");
            }
        }
        return subscriptions;
    }

    private Subscription parse() {
        table.keySet().forEach(ConfiguredSubscriptions::requireKnown);
        return new SubscriptionFields(
                        required("artifact"),
                        BucketPath.isMeant(required("into"))
                                ? required("into")
                                : Tilde.expand(Path.of(required("into")), userHome)
                                        .toString(),
                        text("keep").map(ConfiguredSubscriptions::count).orElse(Subscription.DEFAULT_KEEP),
                        text("max-size")
                                .map(size -> Sizes.parse(size, "max-size"))
                                .orElse(null),
                        text("on-update").orElse(null),
                        text("hook-timeout")
                                .map(time -> Times.parse("hook-timeout", time))
                                .orElse(Subscription.DEFAULT_HOOK_TIMEOUT)
                                .toSeconds(),
                        flag("outside-links"),
                        flag("archive"),
                        flag("attachable"),
                        check(),
                        null,
                        flag("no-hard-links"),
                        patterns("include"),
                        patterns("exclude"),
                        /* umask= */ null)
                .parse();
    }

    private @Nullable HealthCheck check() {
        Optional<Duration> timeout = text("check-timeout").map(time -> Times.parse("check-timeout", time));
        String startup = text("startup-check").orElse(null);
        if (startup != null && text("check").isEmpty())
            throw new IllegalArgumentException("\"startup-check\" needs \"check\"");
        if (text("check").isEmpty() && timeout.isEmpty()) return null;
        return new HealthCheck(
                required("check"), timeout.orElse(HealthCheck.DEFAULT_TIMEOUT).toSeconds(), startup);
    }

    private static void requireKnown(String key) {
        if (KEYS.contains(key)) return;
        if (key.equals("run"))
            throw new IllegalArgumentException(
                    "the settings cannot start a server; use the option --run of subscribe or attach");
        if (Config.KEYS.contains(key))
            throw new IllegalArgumentException("move \"" + key + "\" above the first [[" + KEY + "]]");
        String nearest = NearestWord.to(key, KEYS);
        throw new IllegalArgumentException("unknown key \"" + key + "\"; "
                + (nearest == null ? "valid keys: " + String.join(", ", KEYS) : "did you mean \"" + nearest + "\"?"));
    }

    private String required(String key) {
        return text(key).orElseThrow(() -> new IllegalArgumentException("\"" + key + "\" is missing"));
    }

    private Optional<String> text(String key) {
        Object value = table.get(key);
        if (value == null) return Optional.empty();
        if (value instanceof String || value instanceof Integer || value instanceof Long)
            return Optional.of(value.toString());
        throw new IllegalArgumentException("\"" + key + "\" must be a string in quotes, or a whole number");
    }

    private List<String> patterns(String key) {
        Object value = table.getOrDefault(key, List.of());
        if (value instanceof String pattern) return List.of(pattern);
        if (value instanceof List<?> items && items.stream().allMatch(String.class::isInstance))
            return items.stream().map(String.class::cast).toList();
        throw new IllegalArgumentException(
                "\"" + key + "\" must be a list of patterns in quotes, such as [\"*.json\"]");
    }

    private boolean flag(String key) {
        if (table.getOrDefault(key, false) instanceof Boolean value) return value;
        throw new IllegalArgumentException("\"" + key + "\" must be true or false, without quotes");
    }

    private static int count(String text) {
        if (text.matches("[0-9]{1,9}")) return Integer.parseInt(text);
        throw new IllegalArgumentException("\"keep\" must be a number of versions");
    }
}
