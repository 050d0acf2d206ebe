package dev.fileswarm.agent.base.model;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import org.jspecify.annotations.NullMarked;

/** A content as part of a scope. The same bytes in two scopes are fetched and stored separately. */
@NullMarked
public record ScopedContent(ContentId id, Scope scope) {
    public static ScopedContent ofPublic(ContentId id) {
        return new ScopedContent(id, Scope.PUBLIC);
    }

    /** The inverse of {@link #toString}. Throws {@link IllegalArgumentException} for other text. */
    public static ScopedContent parse(String text) {
        String[] parts = text.split("@", 2);
        return new ScopedContent(ContentId.parse(parts[0]), parts.length == 1 ? Scope.PUBLIC : new Scope(parts[1]));
    }

    public ChunkLayout layout() {
        return id.layout();
    }

    @Override
    public String toString() {
        return id + scope.suffix();
    }
}
