package dev.fileswarm.agent.tracker.offer;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Which offers to list; null means any.
 *
 * @param words each is the beginning of a word of the file's name
 * @param name the whole name of the file, in which case counts
 */
public record OfferFilter(
        String words,
        String name,
        @JsonSerialize(using = ToStringSerializer.class) PeerName owner,
        Long minSizeBytes,
        Long maxSizeBytes,
        Boolean online,
        @JsonInclude(JsonInclude.Include.NON_NULL) String extension) {
    public static final OfferFilter ALL = new OfferFilter(null, null, null, null, null, null);

    public OfferFilter(
            String words, String name, PeerName owner, Long minSizeBytes, Long maxSizeBytes, Boolean online) {
        this(words, name, owner, minSizeBytes, maxSizeBytes, online, null);
    }

    public static OfferFilter ofWords(String words) {
        return new OfferFilter(words, null, null, null, null, null);
    }

    /** @param owner whose offers alone count; null for everybody's */
    public static OfferFilter named(String name, PeerName owner) {
        return new OfferFilter(null, name, owner, null, null, null);
    }

    public OfferFilter onlyOnline() {
        return new OfferFilter(words, name, owner, minSizeBytes, maxSizeBytes, true, extension);
    }

    /** Reads the words as a person means them: the first one like {@code *.pdf} is the extension. */
    public OfferFilter withGlobAsExtension() {
        if (words == null) return this;
        List<String> others = new ArrayList<>(List.of(words.strip().split("\\s+")));
        String typed = others.stream()
                .flatMap(word -> FileExtension.ofGlob(word).stream())
                .findFirst()
                .orElse(null);
        if (typed == null) return this;
        others.remove("*." + typed);
        return new OfferFilter(
                others.isEmpty() ? null : String.join(" ", others),
                name,
                owner,
                minSizeBytes,
                maxSizeBytes,
                online,
                typed);
    }
}
