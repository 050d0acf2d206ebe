package dev.fileswarm.agent.tracker.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Builds a path with its query. Parameters whose value is null are left out. */
public final class Query {
    private final StringBuilder text;
    private char separator = '?';
    private Effect effect;

    public Query(String path) {
        text = new StringBuilder("/api/v1").append(path);
    }

    public Query with(String name, Object value) {
        if (value == null) return this;
        text.append(separator).append(name).append('=').append(encode(value.toString()));
        separator = '&';
        return this;
    }

    /** Declares what the request changes. */
    public Query causing(Effect newEffect) {
        effect = newEffect;
        return this;
    }

    public Optional<Effect> effect() {
        return Optional.ofNullable(effect);
    }

    /** Whether the request may arrive twice. */
    public boolean isRepeatable() {
        return effect == null || effect.isRepeatable();
    }

    /** Makes foreign text one segment of a path. */
    public static String segment(Object value) {
        return encode(value.toString());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
