package dev.fileswarm.agent.swarm.tree.patch;

import dev.fileswarm.protocol.content.ContentId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a version's record names its patch, such as {@code v6/ID}.
 *
 * @param base the number of the version, of the same artifact and scope, to which the patch applies
 */
public record PatchName(long base, ContentId content) {
    private static final Pattern FORM = Pattern.compile("v([1-9][0-9]{0,14})/(.+)");

    /** Empty for a name that is malformed, or of a later format. */
    public static Optional<PatchName> parse(String text) {
        Matcher parts = FORM.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(new PatchName(Long.parseLong(parts.group(1)), ContentId.parse(parts.group(2))))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "v" + base + "/" + content;
    }
}
