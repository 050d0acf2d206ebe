package dev.fileswarm.agent.base.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a subscription follows: a tag of one artifact, {@code OWNER/NAME[:TAG]}, or of all artifacts of an owner, {@code
 * OWNER/*[:TAG]}.
 *
 * @param name null for all of the owner's artifacts
 */
@NullMarked
public record TagPattern(PeerName owner, @Nullable ArtifactName name, Reference.Tag tag) {
    private static final Pattern WILDCARD = Pattern.compile("([^/]*)/\\*(:.*)?");

    /**
     * Parses a pattern. Without a tag it means {@code latest}.
     *
     * @throws IllegalArgumentException naming the part that is invalid
     */
    public static TagPattern parse(String text) {
        Matcher wildcard = WILDCARD.matcher(text);
        boolean isWildcard = wildcard.matches();
        Reference reference = Reference.parse(isWildcard ? wildcard.replaceFirst("$1/any$2") : text);
        PeerName owner = reference.owner();
        if (owner == null) throw new IllegalArgumentException(Reference.quote(text) + " does not name an owner");
        if (!(reference.selector() instanceof Reference.Tag tag)) {
            throw new IllegalArgumentException(
                    Reference.quote(text) + " is a fixed version, and a subscription follows a tag");
        }
        return new TagPattern(owner, isWildcard ? null : reference.name(), tag);
    }

    /** The pattern that covers the same tag of all of this owner's artifacts. */
    public TagPattern wildcard() {
        return new TagPattern(owner, null, tag);
    }

    /** The tag of one artifact of this owner. */
    public Reference of(ArtifactName artifact) {
        return new Reference(owner, artifact, tag);
    }

    /** Whether both name the same artifacts, whatever their tags. */
    public boolean hasArtifactsOf(TagPattern other) {
        return wildcardOrName().equals(other.wildcardOrName()) && owner.equals(other.owner);
    }

    private String wildcardOrName() {
        return name == null ? "*" : name.value();
    }

    /** The text that {@link #parse} reads; {@code :latest} is left out. */
    @Override
    public String toString() {
        return owner + "/" + wildcardOrName() + (tag.equals(Reference.Tag.LATEST) ? "" : ":" + tag);
    }
}
