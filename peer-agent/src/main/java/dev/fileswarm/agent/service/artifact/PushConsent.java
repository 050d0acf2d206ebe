package dev.fileswarm.agent.service.artifact;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the caller of a push has agreed to. A <em>concern</em> is a warning about the folder's history: that the push drops another writer's
 * changes, or publishes files that were private or excluded.
 *
 * @param named whether the user has chosen the artifact's name
 * @param ifCurrent whether the push fails unless the folder includes the tag's version
 * @param accepted the concerns that a person has accepted, so that any other stops the push; null for a script, which is only warned
 * @param readers the artifact's new readers, which are set once the push has passed its checks; null to keep them
 */
@NullMarked
public record PushConsent(
        boolean named,
        boolean ifCurrent,
        @Nullable List<String> accepted,
        @Nullable List<String> readers) {
    public static final PushConsent OF_SCRIPT = new PushConsent(/* named= */ true, /* ifCurrent= */ false, null);

    public PushConsent(boolean named, boolean ifCurrent, @Nullable List<String> accepted) {
        this(named, ifCurrent, accepted, null);
    }

    public PushConsent accepting(List<String> concerns) {
        return new PushConsent(named, ifCurrent, List.copyOf(concerns), readers);
    }
}
