package dev.fileswarm.agent.tracker;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an attachable subscriber reports about the programs that use its folder, and about their hooks.
 *
 * @param count how many programs are attached, listed or not
 * @param items the first few; those whose hook has failed come first
 * @param hasHook whether a switch would run a hook, attached or the subscription's own
 * @param judged whether a hook has accepted the version that the subscriber runs
 * @param withdrawn whether the subscriber gives up its turn as a canary
 */
@NullMarked
public record Attachments(int count, List<Item> items, boolean hasHook, boolean judged, boolean withdrawn) {
    /** The tracker's limit. */
    public static final int MAX_ITEMS = 10;

    /** The tracker's limit, in characters. */
    public static final int MAX_NAME_LENGTH = 100;

    /** One attached program. Its name is untrusted text. */
    public record Item(String name, @Nullable Long version, boolean hasHook, boolean hasFailed) {
        public Item {
            Required.field("name", name);
        }
    }

    public Attachments {
        Required.field("items", items);
        items = List.copyOf(items);
    }
}
