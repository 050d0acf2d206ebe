package dev.fileswarm.tracker.swarm;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.shared.Caches;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Some of those who were seen to hold all of a content. In a young swarm of thousands everybody holds a little, and one holds what
 * nobody else does yet: without this he would be searched for among all of them at each question.
 */
@Component
class CompleteHolders {
    private static final int SOME = 8;
    private static final Duration REMEMBERED = Duration.ofMinutes(1);
    private static final int MAX_CONTENTS = 10_000;

    private final HoldingStore holdings;
    private final Cache<ContentId, List<String>> pairs = Caches.builder()
            .expireAfterWrite(REMEMBERED)
            .maximumSize(MAX_CONTENTS)
            .build();

    CompleteHolders(HoldingStore holdings) {
        this.holdings = holdings;
    }

    void seen(ContentId content, List<HoldingDocument> some) {
        List<String> complete = some.stream()
                .filter(HoldingDocument::complete)
                .limit(SOME)
                .map(HoldingDocument::pair)
                .toList();
        if (!complete.isEmpty()) pairs.put(content, complete);
    }

    /** Those that still are; none where none were seen of late. */
    List<HoldingDocument> of(ContentId content) {
        List<String> seen = pairs.getIfPresent(content);
        if (seen == null) return List.of();
        return holdings.newestOf(seen).stream()
                .filter(HoldingDocument::complete)
                .toList();
    }
}
