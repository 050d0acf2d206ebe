package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.base.model.Scope;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The readers of a private artifact, besides its owner and writers.
 *
 * @param salt what its versions carry in the attribute {@code private}
 */
@NullMarked
public record ReaderList(String owner, String name, List<Reader> readers, String salt) {
    /**
     * A machine, or a group after {@code @}.
     *
     * @param key null for a group
     * @param stale whether the entry admits no machine
     */
    public record Reader(String name, @Nullable String key, boolean stale) {
        public String whyStale() {
            return key == null ? "no machine is in this group" : "the machine was removed or has a new key";
        }
    }

    public ReaderList {
        Required.field("owner", owner);
        Required.field("name", name);
        Required.field("readers", readers);
        Required.field("salt", salt);
    }

    public Scope scope() {
        return Scope.ofVersion(owner, name, Map.of(Scope.ATTRIBUTE, salt));
    }
}
