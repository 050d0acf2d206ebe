package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.protocol.name.PeerName;
import java.util.List;

/**
 * Which offers a list shows; null where it does not matter.
 *
 * @param words each must begin some word of the name; empty for any name
 * @param name the whole name, character by character
 */
record OfferFilter(
        List<String> words,
        String name,
        String extension,
        PeerName owner,
        Long minSizeBytes,
        Long maxSizeBytes,
        Boolean online) {
    /** All that have a word that begins so. */
    static OfferFilter of(String word) {
        return new OfferFilter(List.of(word), null, null, null, null, null, null);
    }

    /** As far as the offer itself tells: whether its owner is online does not count. */
    boolean fits(OfferDocument offer) {
        return words.stream().allMatch(offer::hasWordWith)
                && (name == null || name.equals(offer.name()))
                && (extension == null || FileExtension.matches(extension, offer.name()))
                && (owner == null || owner.lowerCase().equals(offer.owner()))
                && (minSizeBytes == null || minSizeBytes <= offer.sizeBytes())
                && (maxSizeBytes == null || maxSizeBytes >= offer.sizeBytes());
    }
}
