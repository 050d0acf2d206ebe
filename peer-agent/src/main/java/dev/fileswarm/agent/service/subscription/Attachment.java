package dev.fileswarm.agent.service.subscription;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.protocol.rollout.Attachments;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A program that is attached to a subscribed folder.
 *
 * @param name chosen by that program; untrusted text
 * @param version the version that it uses; null while it has none
 * @param hasFailed whether its hook failed in the last switch to a new version
 * @param runsServer whether it is {@code attach --run}
 */
@NullMarked
public record Attachment(
        String name,
        @Nullable Long version,
        boolean hasHook,
        boolean hasFailed,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean runsServer) {
    /** Failures first, so that a shortened list has them. */
    public static final Comparator<Attachment> BY_URGENCY =
            Comparator.comparing((Attachment one) -> !one.hasFailed()).thenComparing(Attachment::name);

    public Attachment(String name, @Nullable Long version, boolean hasHook, boolean hasFailed) {
        this(name, version, hasHook, hasFailed, /* runsServer= */ false);
    }

    public static Attachment of(Attachments.Item reported) {
        return new Attachment(reported.name(), reported.version(), reported.hasHook(), reported.hasFailed());
    }

    /** Whether the next switch runs its hook. The first version that a program gets runs none. */
    public boolean judgesNextSwitch() {
        return hasHook && version != null;
    }

    /** One line about the first few of {@code count} programs, such as {@code attached: a v2 (hook failed), b v1 (no hook)}. */
    public static String summary(List<Attachment> known, int count) {
        return summary(known, count, "hook failed");
    }

    /** The same, with another word for a failure. */
    public static String summary(List<Attachment> known, int count, String failed) {
        if (count == 0) return "nothing is attached";
        return "attached: "
                + Count.listed(
                        known.stream().sorted(BY_URGENCY).map(one -> one.describe(failed)),
                        count,
                        Attachments.MAX_ITEMS);
    }

    private String describe(String failed) {
        String text = Printable.of(name) + (version == null ? " waiting" : " v" + version);
        if (hasFailed) return text + " (" + failed + ")";
        return hasHook ? text : text + " (no hook)";
    }
}
