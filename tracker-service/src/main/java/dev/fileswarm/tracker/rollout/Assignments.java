package dev.fileswarm.tracker.rollout;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.TagView;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.shared.Caches;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.store.Together;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Tells subscribers what their tags point to, and whether they may switch. All subscribers of a tag ask at the same moment
 * after it moves, so concurrent requests share their queries.
 */
@Component
class Assignments {
    private static final int BATCHES_AT_ONCE = 2;
    private static final int REQUESTS_PER_BATCH = 200;
    private static final int MAX_CACHED_MOVES = 10_000;

    /** How outdated {@code completeCopies} may be. Counting reads a holding of every subscriber, for every subscriber. */
    private static final Duration MOVES_CACHED_FOR = Duration.ofSeconds(2);

    private final Together<Request, Page<Assignment>> batches =
            new Together<>(BATCHES_AT_ONCE, REQUESTS_PER_BATCH, this::readAll);
    private final Cache<MoveId, TagView> moves = Caches.builder()
            .maximumSize(MAX_CACHED_MOVES)
            .expireAfterWrite(MOVES_CACHED_FOR)
            .build();

    private final SubscriptionStore subscriptions;
    private final SubscribedTags subscribedTags;
    private final TagLookup tags;
    private final RolloutStore rollouts;
    private final Reconciler reconciler;

    private record Request(Membership member, String after, int limit) {}

    private record MoveId(TagId tag, long counter) {}

    /** A tag's last move and the state of that move's rollout. */
    record Assignment(CurrentTag tag, TagView move, RolloutState state) {}

    Assignments(
            SubscriptionStore subscriptions,
            SubscribedTags subscribedTags,
            TagLookup tags,
            RolloutStore rollouts,
            Reconciler reconciler) {
        this.subscriptions = subscriptions;
        this.subscribedTags = subscribedTags;
        this.tags = tags;
        this.rollouts = rollouts;
        this.reconciler = reconciler;
    }

    /** By {@link TagId#key}. */
    Page<AssignmentView> page(Membership member, @Nullable String after, int limit, Sight sight) {
        String previous = Objects.requireNonNullElse(Cursor.ASSIGNMENTS.key(after), "");
        return batches.ask(new Request(member, previous, limit))
                .map(assignment -> view(assignment, member.name(), sight));
    }

    /** Empty if the tag does not exist. */
    Optional<Assignment> find(TagId id) {
        return Optional.ofNullable(assign(subscribedTags.existing(List.of(id))).get(id));
    }

    AssignmentView view(Assignment assignment, PeerName subscriber, Sight sight) {
        TagView move =
                sight.hidesAnybody() ? tags.view(assignment.tag(), sight).orElse(assignment.move()) : assignment.move();
        RolloutState state = assignment.state();
        return new AssignmentView(
                move, state.phaseFor(subscriber.lowerCase()), state.attempt(), state.maySwitch(subscriber.lowerCase()));
    }

    private List<Page<Assignment>> readAll(List<Request> requests) {
        Map<Membership, SubscriptionsDocument> sets =
                subscriptions.ofMembers(requests.stream().map(Request::member).toList());
        List<CurrentTag> covered = subscribedTags.ofSets(sets.values());
        BiPredicate<Membership, CurrentTag> readable = subscribedTags.readable(sets.keySet(), covered);
        List<Page<CurrentTag>> pages = requests.stream()
                .map(request -> select(
                        request,
                        sets.get(request.member()),
                        covered.stream().filter(tag -> readable.test(request.member(), tag))))
                .toList();
        Map<TagId, Assignment> assigned = assign(
                pages.stream().flatMap(page -> page.items().stream()).distinct().toList());
        return pages.stream()
                .map(page -> new Page<>(
                        page.items().stream()
                                .flatMap(tag -> Stream.ofNullable(assigned.get(tag.id())))
                                .toList(),
                        page.next()))
                .toList();
    }

    private static Page<CurrentTag> select(
            Request request, @Nullable SubscriptionsDocument set, Stream<CurrentTag> covered) {
        List<CurrentTag> own = covered.filter(
                        tag -> set != null && tag.id().key().compareTo(request.after()) > 0 && set.follows(tag.id()))
                .limit(request.limit() + 1L)
                .toList();
        return Page.cut(
                own, request.limit(), tag -> Cursor.ASSIGNMENTS.behind(tag.id().key()));
    }

    /** Leaves out tags that were removed after they were read. */
    private Map<TagId, Assignment> assign(List<CurrentTag> current) {
        Map<String, RolloutDocument> stored =
                rollouts.findAll(current.stream().map(CurrentTag::id).toList());
        Map<TagId, Assignment> assigned = new HashMap<>();
        for (CurrentTag tag : current) {
            RolloutDocument document = stored.get(tag.id().key());
            Optional<Assignment> assignment =
                    document != null && document.counter() == tag.counter() ? assign(tag, document) : Optional.empty();
            assignment
                    .or(() -> reconciler
                            .reconcile(tag.id())
                            .flatMap(rollout -> assign(rollout.tag(), rollout.document())))
                    .ifPresent(found -> assigned.put(tag.id(), found));
        }
        return assigned;
    }

    private Optional<Assignment> assign(CurrentTag tag, RolloutDocument document) {
        MoveId id = new MoveId(tag.id(), tag.counter());
        Optional<TagView> move = Optional.ofNullable(moves.getIfPresent(id));
        if (move.isEmpty()) {
            move = tags.view(tag, Sight.EVERYTHING);
            move.ifPresent(view -> moves.put(id, view));
        }
        return move.map(view -> new Assignment(tag, view, document.state()));
    }
}
