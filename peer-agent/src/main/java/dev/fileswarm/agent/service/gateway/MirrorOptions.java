package dev.fileswarm.agent.service.gateway;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What a gateway mirrors from the Hugging Face hub.
 *
 * @param patterns empty for a gateway that is no mirror
 * @param hubVariables the variables that configure the hub's client, including its token
 */
@NullMarked
public record MirrorOptions(List<String> patterns, Map<String, String> hubVariables) {
    public static final MirrorOptions NONE = new MirrorOptions(List.of(), Map.of());

    /** Names the patterns and the hub. The other variables hold secrets. */
    @Override
    public String toString() {
        return String.join(" ", patterns) + " from " + hubVariables.get("HF_ENDPOINT");
    }
}
