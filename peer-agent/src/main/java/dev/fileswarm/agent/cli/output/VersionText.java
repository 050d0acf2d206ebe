package dev.fileswarm.agent.cli.output;

import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.NullMarked;

/** Spells the version of a tag, beginning with a reference that can be pasted into a command. */
@NullMarked
public record VersionText(Reference tag, long number) {
    /** Such as {@code anna/model:v7}, or {@code anna/model:v7 [stable]} unless the tag is {@code latest}. */
    @Override
    public String toString() {
        return tag.withSelector(new Reference.Version(number))
                + (tag.selector() instanceof Reference.Tag named && !named.equals(Reference.Tag.LATEST)
                        ? " [" + named + "]"
                        : "");
    }
}
