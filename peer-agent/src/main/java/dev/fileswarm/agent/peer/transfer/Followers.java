package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The followers on a connection. Those of one content share one FOLLOW: all hear what the peer holds, and each gets the answers to its
 * own requests. The tables are used under the connection's lock. Followers are called without it, one at a time, since the link and its
 * lanes each have a reader.
 */
@NullMarked
final class Followers {
    private static final Logger log = LoggerFactory.getLogger(Followers.class);

    /** Blocks may cross the cancellation of their request, and are still of use. */
    private static final int MAX_ENDED_REQUESTS = 1_024;

    /** The followers of one content, which all have the same scope. */
    private static final class Group {
        final List<Following> members = new ArrayList<>();

        /** What the peer holds; null until it has said so. */
        @Nullable
        ChunkSet held;

        boolean gotBadData;
    }

    private final ReentrantLock lock;
    private final ReentrantLock calling = new ReentrantLock();
    private final Map<Follower, Following> byFollower = new HashMap<>();
    private final Map<ContentId, Group> byContent = new HashMap<>();
    private final Map<Integer, Following> openRequests = new HashMap<>();
    private final SequencedMap<Integer, Following> endedRequests = new LinkedHashMap<>();

    /** Takes the connection's lock. */
    Followers(ReentrantLock lock) {
        this.lock = lock;
    }

    // With the lock held.

    /** A later follower of a content is told what the peer has said before. A second FOLLOW would end the peer's super-seeding. */
    void add(Following following) {
        Group group = byContent.computeIfAbsent(following.content, _ -> new Group());
        group.members.add(following);
        byFollower.put(following.follower, following);
        ChunkSet held = group.held;
        if (held == null) return;
        // The set changes only between calls. If it has been replaced, the follower has heard that.
        tellLater(
                () -> held.equals(group.held) && group.members.contains(following) ? List.of(following) : List.of(),
                follower -> follower.holds(held.copy()));
    }

    /** Forgets a follower and its requests. Returns what to tell the peer if no other follows the content. */
    Optional<Follow.Wish> remove(Following following, Follow.Wish why) {
        byFollower.remove(following.follower);
        openRequests.values().removeIf(following::equals);
        endedRequests.values().removeIf(following::equals);
        Group group = Objects.requireNonNull(byContent.get(following.content));
        group.members.remove(following);
        group.gotBadData |= why == Follow.Wish.BAD_DATA;
        if (!group.members.isEmpty()) return Optional.empty();
        byContent.remove(following.content);
        return Optional.of(group.gotBadData ? Follow.Wish.BAD_DATA : why);
    }

    /** Tells a removed follower that it has lost the link to one of another scope. */
    void displaced(Following following) {
        tellLater(
                () -> List.of(following),
                follower -> follower.gone(
                        CloseReason.LOST, "another artifact with the same content is using the connection"));
    }

    Optional<Following> of(Follower follower) {
        return Optional.ofNullable(byFollower.get(follower));
    }

    List<Following> of(ContentId content) {
        Group group = byContent.get(content);
        return group == null ? List.of() : List.copyOf(group.members);
    }

    Optional<Following> ofRequest(int request) {
        return Optional.ofNullable(openRequests.get(request)).or(() -> Optional.ofNullable(endedRequests.get(request)));
    }

    List<ContentId> inScope(Scope scope) {
        return byFollower.values().stream()
                .filter(following -> following.follower.scope().equals(scope))
                .map(following -> following.content)
                .distinct()
                .toList();
    }

    boolean isEmpty() {
        return byFollower.isEmpty();
    }

    void requested(int request, Following following) {
        openRequests.put(request, following);
    }

    void ended(int request) {
        Following following = openRequests.remove(request);
        if (following != null) endedRequests.put(request, following);
        if (endedRequests.size() > MAX_ENDED_REQUESTS) endedRequests.pollFirstEntry();
    }

    List<Integer> openRequestsOf(Following following) {
        return openRequests.entrySet().stream()
                .filter(request -> request.getValue().equals(following))
                .map(Map.Entry::getKey)
                .toList();
    }

    // Without it.

    void tellHeld(ContentId content, ChunkSet held) {
        tell(() -> update(content, group -> group.held = held.copy()), follower -> follower.holds(held.copy()));
    }

    void tellHeldMore(ContentId content, List<ChunkIndex> chunks) {
        Consumer<Group> addition = group -> {
            if (group.held != null) chunks.forEach(group.held::add);
        };
        tell(() -> update(content, addition), follower -> follower.holdsMore(chunks));
    }

    void tellSuggested(ContentId content, List<ChunkIndex> chunks) {
        tell(() -> of(content), follower -> follower.suggests(chunks));
    }

    /** Calls the follower that has made a request, unless it has left. */
    void answer(int request, boolean isLast, Consumer<Follower> what) {
        Supplier<List<Following>> requester = () -> {
            if (isLast) ended(request);
            return ofRequest(request).map(List::of).orElse(List.of());
        };
        tell(requester, what);
    }

    /** Tells all that the other side is gone. They are forgotten only afterwards, so that each can still ask what has arrived. */
    void bidFarewell(CloseReason reason, String why) {
        calling.lock();
        try {
            tell(this::all, follower -> follower.gone(reason, why));
            lock.lock();
            try {
                all().forEach(following -> remove(following, Follow.Wish.STOPPED));
            } finally {
                lock.unlock();
            }
        } finally {
            calling.unlock();
        }
    }

    private List<Following> all() {
        return List.copyOf(byFollower.values());
    }

    private List<Following> update(ContentId content, Consumer<Group> change) {
        Optional.ofNullable(byContent.get(content)).ifPresent(change);
        return of(content);
    }

    private void tellLater(Supplier<List<Following>> recipients, Consumer<Follower> what) {
        Thread.ofVirtual().name("fileswarm-tell-follower").start(() -> tell(recipients, what));
    }

    /** Chooses the recipients under the lock, and calls them without it. */
    private void tell(Supplier<List<Following>> recipients, Consumer<Follower> what) {
        calling.lock();
        try {
            List<Following> chosen;
            lock.lock();
            try {
                chosen = recipients.get();
            } finally {
                lock.unlock();
            }
            for (Following each : chosen) call(each.follower, what);
        } finally {
            calling.unlock();
        }
    }

    private static void call(Follower follower, Consumer<Follower> what) {
        try {
            what.accept(follower);
        } catch (RuntimeException e) {
            log.error("A follower failed", e);
        }
    }
}
