package dev.fileswarm.protocol.signing;

import dev.fileswarm.protocol.content.Digest;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Who may read some bytes: every machine, or the readers of one private artifact.
 *
 * @param id 32 hex digits; empty for {@link #PUBLIC}
 */
public record Scope(String id) {
    /** The signed attribute that makes a version private. Its value is the salt of the artifact's list of readers. */
    public static final String ATTRIBUTE = "private";

    private static final int ID_DIGITS = 32;
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{32}");

    public static final Scope PUBLIC = new Scope("");

    public Scope {
        if (!id.isEmpty() && !HEX.matcher(id).matches()) throw new IllegalArgumentException("not a scope: " + id);
    }

    /** The scope of a version. It depends on the artifact's name, so a version cannot claim the scope of another artifact. */
    public static Scope ofVersion(String owner, String name, Map<String, String> attributes) {
        String salt = attributes.getOrDefault(ATTRIBUTE, "");
        if (!HEX.matcher(salt).matches()) return PUBLIC;
        String text = String.join("\n", "fileswarm-scope/1", owner.toLowerCase(Locale.ROOT), name, salt);
        return new Scope(Digest.sha256(text).toString().substring(0, ID_DIGITS));
    }

    /** The inverse of {@link #toStored}. */
    public static Scope ofStored(@Nullable String id) {
        return id == null ? PUBLIC : new Scope(id);
    }

    /** Null for public data, whose records have no such field. */
    public @Nullable String toStored() {
        return isPrivate() ? id : null;
    }

    public boolean isPrivate() {
        return !id.isEmpty();
    }

    /** Whether bytes of this scope may go to a reader or a copy in the other scope. */
    public boolean supplies(Scope other) {
        return !isPrivate() || equals(other);
    }

    /** Keeps the files of this scope apart from those of other scopes. */
    public String suffix() {
        return isPrivate() ? "@" + id : "";
    }
}
