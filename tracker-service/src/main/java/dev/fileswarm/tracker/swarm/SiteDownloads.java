package dev.fileswarm.tracker.swarm;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.shared.Caches;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The running downloads of each content in each site. In memory only, like {@link Fetchers}. Agents state when they started, so a
 * restarted tracker arrives at the same order, and so at the same importers.
 */
@NullMarked
@Component
class SiteDownloads {
    private static final Duration REMEMBERED = Duration.ofSeconds(30);
    private static final int MAX_GROUPS = 10_000;

    /** Later downloads of a site are not listed. They find the earlier ones, and are found as holders. */
    private static final int MAX_DOWNLOADS = 500;

    private final Clock clock;
    private final Cache<Group, Map<PeerName, Download>> groups = Caches.builder()
            .expireAfterAccess(REMEMBERED)
            .maximumSize(MAX_GROUPS)
            .build();

    /** Downloads that want the same chunks in the same site. Those that take no share have no selection. */
    record Group(ContentId content, String site, @Nullable String selection) {}

    private record Download(PeerName peer, long startedAtMillis, long askedMillis) {}

    SiteDownloads(Clock clock) {
        this.clock = clock;
    }

    /** Records a download, and returns the machines of its group, earliest first. */
    List<PeerName> join(Group group, PeerName peer, long startedAtMillis) {
        long nowMillis = clock.millis();
        Map<PeerName, Download> downloads = groups.get(group, _ -> new ConcurrentHashMap<>());
        downloads.values().removeIf(download -> nowMillis - download.askedMillis() > REMEMBERED.toMillis());
        if (downloads.size() < MAX_DOWNLOADS || downloads.containsKey(peer))
            downloads.put(peer, new Download(peer, startedAtMillis, nowMillis));
        return downloads.values().stream()
                .sorted(Comparator.comparingLong(Download::startedAtMillis).thenComparing(Download::peer))
                .map(Download::peer)
                .toList();
    }
}
