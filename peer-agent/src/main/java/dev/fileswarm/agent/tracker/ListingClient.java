package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JavaType;

/** Sends listings and searches them. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public final class ListingClient {
    private static final JavaType MISSING = Json.type(Page.class, Missing.class);
    private static final JavaType PATHS = Json.type(FoundPaths.class);

    private final TrackerClient tracker;

    /** A tree whose listing the tracker would take from this machine. */
    public record Missing(PeerName owner, ArtifactName name, TreeId tree) {
        public Missing {
            Required.field("owner", owner);
            Required.field("name", name);
            Required.field("tree", tree);
        }
    }

    public ListingClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    public List<Missing> missing(PeerName owner) throws TrackerException {
        return Page.all(after -> tracker.get(
                new Query("/missing-listings")
                        .with("owner", owner)
                        .with("after", after)
                        .with("limit", Page.MAX_LIMIT),
                MISSING));
    }

    public void put(Missing wanted, byte[] packed) throws TrackerException {
        put(wanted, "listing", Base64.getUrlEncoder().withoutPadding().encodeToString(packed));
    }

    /** The listing stays among the missing ones. */
    public void putCopy(Missing wanted, String sourceTree) throws TrackerException {
        put(wanted, "copyOf", sourceTree);
    }

    private void put(Missing wanted, String field, String value) throws TrackerException {
        tracker.send(
                "PUT",
                new Query("/listings/" + Query.segment(wanted.owner()) + "/" + Query.segment(wanted.name())),
                Map.of("tree", wanted.tree(), field, value));
    }

    /** Returns the best matches, up to a limit.  */
    public FoundPaths search(OfferFilter filter, int limit) throws TrackerException {
        List<FoundPaths.Item> items = new ArrayList<>();
        String after = null;
        int unsearched = 0;
        do {
            Query query = TrackerClient.filtered("/paths", filter)
                    .with("after", after)
                    .with("limit", Math.min(Page.MAX_LIMIT, limit - items.size()));
            FoundPaths page = tracker.get(query, PATHS);
            items.addAll(page.items());
            unsearched = Math.max(unsearched, page.unsearched());
            after = page.next();
        } while (after != null && items.size() < limit);
        return new FoundPaths(items, after, unsearched);
    }
}
