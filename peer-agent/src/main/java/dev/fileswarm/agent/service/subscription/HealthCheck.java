package dev.fileswarm.agent.service.subscription;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a server answers.
 *
 * @param target a URL that must answer 2xx, or a shell command that must exit with 0
 * @param timeoutSeconds the limit for one try
 * @param startup a URL or a command that passes once the server has loaded; null for none
 */
@NullMarked
public record HealthCheck(
        String target,
        long timeoutSeconds,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String startup) {
    /** Three tries that hang still end within half a minute. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(8);

    /** Also matches a URL with a mistyped or missing scheme. No command begins like that. */
    private static final Pattern MEANT_AS_URL = Pattern.compile("(?i)https?(:|//)|[a-z]+:/|[\\w.-]*:\\d");

    public HealthCheck {
        target = validated("the check", target);
        if (startup != null) startup = validated("the startup check", startup);
        if (timeoutSeconds < 1) throw new IllegalArgumentException("the check's timeout must be at least 1 second");
    }

    public HealthCheck(String target, long timeoutSeconds) {
        this(target, timeoutSeconds, null);
    }

    /** The startup check, which has the same timeout. */
    public Optional<HealthCheck> startupCheck() {
        return Optional.ofNullable(startup).map(text -> new HealthCheck(text, timeoutSeconds));
    }

    private static String validated(String subject, String text) {
        String stripped = text.strip();
        if (stripped.isEmpty()) throw new IllegalArgumentException(subject + " is empty");
        if (MEANT_AS_URL.matcher(stripped).lookingAt()) requireValidUrl(subject, stripped);
        return stripped;
    }

    private static void requireValidUrl(String subject, String text) {
        try {
            URI url = new URI(text);
            if (!text.matches("(?i)https?://.*")) throw invalidUrl(subject, "it must begin with http:// or https://");
            if (url.getHost() == null || url.getPort() == 0 || url.getPort() > 65_535)
                throw invalidUrl(subject, "its host or port is not valid");
            if (url.getUserInfo() != null) throw invalidUrl(subject, "a password needs a command, such as curl -fsS");
        } catch (URISyntaxException e) {
            throw invalidUrl(subject, e.getReason().toLowerCase(Locale.ROOT));
        }
    }

    private static IllegalArgumentException invalidUrl(String subject, String why) {
        return new IllegalArgumentException(subject + "'s URL is invalid: " + why);
    }

    /** Empty for a command. */
    public Optional<URI> url() {
        return MEANT_AS_URL.matcher(target).lookingAt() ? Optional.of(URI.create(target)) : Optional.empty();
    }
}
