package dev.fileswarm.agent.content.store;

import java.text.Normalizer;
import java.util.List;
import java.util.stream.Stream;

/** The ways in which one name is written in Unicode: macOS makes two characters of an ü, a keyboard elsewhere one. */
public final class Spellings {
    private Spellings() {}

    /** The text itself first; it alone where it has no such letters. */
    public static List<String> of(String text) {
        return Stream.of(
                        text,
                        Normalizer.normalize(text, Normalizer.Form.NFC),
                        Normalizer.normalize(text, Normalizer.Form.NFD))
                .distinct()
                .toList();
    }
}
