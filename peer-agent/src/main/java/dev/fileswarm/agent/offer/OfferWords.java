package dev.fileswarm.agent.offer;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the offered and downloaded files that a person's words mean: each is a path, a name, or a content id or its beginning. Paths and names are looked
 * up, since a shell makes thousands of them from one {@code *}.
 */
final class OfferWords {
    private final List<SharedEntry> shared;
    private final Map<Path, SharedEntry> byPath = new HashMap<>();
    private final Map<String, List<SharedEntry>> byName = new HashMap<>();

    OfferWords(List<SharedEntry> shared) {
        this.shared = shared;
        for (SharedEntry entry : shared) {
            byPath.put(entry.path(), entry);
            byName.computeIfAbsent(entry.name(), name -> new ArrayList<>()).add(entry);
        }
    }

    /** Each file once; a failure where one of the words means none. */
    Set<SharedEntry> find(List<String> words) throws AgentException {
        Set<SharedEntry> found = new LinkedHashSet<>();
        for (String word : words) {
            List<SharedEntry> meant = meantByAnySpelling(word);
            if (meant.isEmpty()) {
                throw ErrorCode.OFFER_NOT_FOUND.exception(
                        "\"" + word + "\" is not shared from this machine",
                        Advice.of("see what is shared: ").command("shares"));
            }
            found.addAll(meant);
        }
        return found;
    }

    List<SharedEntry> meantByAnySpelling(String word) {
        return Spellings.of(word).stream()
                .map(this::meantBy)
                .filter(entries -> !entries.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private List<SharedEntry> meantBy(String word) {
        return PathNames.current().isAbsolute(word) ? at(Path.of(word)) : called(word);
    }

    /** The file, or everything in the folder. */
    private List<SharedEntry> at(Path path) {
        SharedEntry file = byPath.get(path);
        if (file != null) return List.of(file);
        return shared.stream().filter(entry -> entry.path().startsWith(path)).toList();
    }

    private List<SharedEntry> called(String word) {
        List<SharedEntry> named = byName.getOrDefault(word, List.of());
        if (!ContentId.looksLikePrefix(word)) return named;
        Stream<SharedEntry> ofContent =
                shared.stream().filter(entry -> entry.content().toString().startsWith(word));
        return Stream.concat(named.stream(), ofContent).toList();
    }
}
