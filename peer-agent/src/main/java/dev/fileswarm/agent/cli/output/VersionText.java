package dev.fileswarm.agent.cli.output;

import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.NullMarked;

/** Spells the version of a tag. People read what they can paste into a command, and scripts get the spelling that they rely on. */
@NullMarked
public record VersionText(Reference tag, long number) {
    /** Such as {@code anna/model:v7}, or {@code anna/model:v7 [stable]} unless the tag is {@code latest}. */
    public String forPerson() {
        return tag.withSelector(new Reference.Version(number))
                + (tag.selector() instanceof Reference.Tag named && !named.equals(Reference.Tag.LATEST)
                        ? " [" + named + "]"
                        : "");
    }

    /** Such as {@code anna/model:stable v7}. */
    public String forScript() {
        return tag + " v" + number;
    }

    public String onStdout(Output output) {
        return output.wording(forPerson(), forScript());
    }

    public String onStderr(Output output) {
        return output.isJson() ? forScript() : forPerson();
    }
}
