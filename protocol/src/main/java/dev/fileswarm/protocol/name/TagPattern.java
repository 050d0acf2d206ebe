package dev.fileswarm.protocol.name;

import static dev.fileswarm.protocol.InvalidValue.quote;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a subscription follows: a tag of one artifact, {@code OWNER/NAME[:TAG]}, or of all artifacts of an owner, {@code
 * OWNER/*[:TAG]}. A pin has a version in place of the tag, {@code OWNER/NAME:vN}.
 *
 * @param name null for all of the owner's artifacts
 */
public record TagPattern(PeerName owner, @Nullable ArtifactName name, Reference.Selector selector) {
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
        if (owner == null) throw new IllegalArgumentException(quote(text) + " does not name an owner");
        if (isWildcard && reference.selector() instanceof Reference.Version) {
            throw new IllegalArgumentException(
                    quote(text) + " is a fixed version, and a wildcard follows a tag; name one artifact to pin it");
        }
        return new TagPattern(owner, isWildcard ? null : reference.name(), reference.selector());
    }

    /** The pattern that covers the same tag of all of this owner's artifacts. */
    public TagPattern wildcard() {
        return new TagPattern(owner, null, selector);
    }

    /** The tag of one artifact of this owner. */
    public Reference of(ArtifactName artifact) {
        return new Reference(owner, artifact, selector);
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
        return owner + "/" + wildcardOrName() + (selector.equals(Reference.Tag.LATEST) ? "" : ":" + selector);
    }
}
