package dev.fileswarm.agent.fleet.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.fleet.subscription.archive.Archiver;
import dev.fileswarm.agent.fleet.subscription.folder.KnownFolders;
import dev.fileswarm.agent.fleet.subscription.follow.Follower;
import dev.fileswarm.agent.fleet.subscription.worker.FolderWorker;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.TagPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The workers of the current subscriptions: a follower for each tag, and an archiver for each archived artifact. Thread-safe. */
final class Followers {
    private static final Logger log = LoggerFactory.getLogger(Followers.class);

    /** A wildcard lets its owner decide how many artifacts there are. */
    static final int MAX_FOLLOWERS = 1_000;

    private final FolderWorker.Context context;

    /** What a subscription or a worker is about. An artifact has one archive, whatever its tag. */
    private record Key(TagPattern pattern, boolean isArchive) {
        Key {
            if (isArchive) pattern = new TagPattern(pattern.owner(), pattern.name(), Reference.Tag.LATEST);
        }

        static Key of(Reference tag, boolean isArchive) {
            return new Key(TagPattern.parse(tag.toString()), isArchive);
        }
    }

    /** Changed under the lock of this object. */
    private final Map<Key, FolderWorker> followers = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private Map<Key, Subscription> subscriptions = Map.of();

    Followers(FolderWorker.Context context) {
        this.context = context;
    }

    List<FolderWorker> all() {
        return List.copyOf(followers.values());
    }

    /** The followers that take part in rollouts. */
    List<Follower> ofTags() {
        return all(Follower.class).stream()
                .filter(follower -> !follower.subscription().pinsVersion())
                .toList();
    }

    <T extends FolderWorker> List<T> all(Class<T> kind) {
        return all().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /**
     * Follows exactly these subscriptions from now on.
     *
     * @param retried a subscription whose failed artifacts are to try again, and whose others are checked; null for none
     */
    synchronized void follow(List<Subscription> wanted, @Nullable Subscription retried) throws InterruptedException {
        subscriptions =
                wanted.stream().collect(Collectors.toMap(one -> new Key(one.pattern(), one.archive()), one -> one));
        for (FolderWorker follower : all()) {
            Key key = Key.of(follower.reference(), follower.subscription().archive());
            Subscription now = subscriptionFor(key);
            boolean isRetried =
                    follower.status().hasFailed() && follower.subscription().equals(retried);
            if (follower.subscription().equals(now) && !isRetried) {
                if (follower.subscription().equals(retried)) follower.reconsider();
                continue;
            }
            follower.activity().stop();
            follower.awaitStop();
            followers.remove(key);
            if (now == null || !now.folder().equals(follower.subscription().folder())) follower.discardUnfinished();
        }
        for (Subscription subscription : wanted) {
            for (ArtifactName name : KnownFolders.artifactsOf(subscription)) {
                Reference reference = subscription.pattern().of(name);
                if (subscription.equals(subscriptionFor(Key.of(reference, subscription.archive()))))
                    start(subscription, reference, subscription.equals(retried));
            }
        }
    }

    /** Returns the follower of a tag, which is started if a wildcard covers it. Empty if no subscription does. */
    Optional<Follower> followerOf(Reference tag) {
        return workerOf(tag, /* isArchive= */ false).map(Follower.class::cast);
    }

    /** Like {@link #followerOf}, for the archives. */
    Optional<Archiver> archiverOf(Reference tag) {
        return workerOf(tag, /* isArchive= */ true).map(Archiver.class::cast);
    }

    private synchronized Optional<FolderWorker> workerOf(Reference tag, boolean isArchive) {
        Key key = Key.of(tag, isArchive);
        Subscription subscription = subscriptionFor(key);
        if (subscription == null
                || !subscription.followedTag().map(tag.selector()::equals).orElse(true)) return Optional.empty();
        start(subscription, tag, /* isRetry= */ false);
        return Optional.ofNullable(followers.get(key));
    }

    /** A subscription by name takes precedence over a wildcard. */
    @GuardedBy("this")
    private @Nullable Subscription subscriptionFor(Key named) {
        return subscriptions.getOrDefault(
                named, subscriptions.get(new Key(named.pattern().wildcard(), named.isArchive())));
    }

    @GuardedBy("this")
    private void start(Subscription subscription, Reference reference, boolean isRetry) {
        Key key = Key.of(reference, subscription.archive());
        if (followers.containsKey(key)) return;
        if (followers.size() >= MAX_FOLLOWERS && subscription.pattern().name() == null) {
            log.warn("{} is not followed: this machine already follows {} artifacts", reference, MAX_FOLLOWERS);
            return;
        }
        FolderWorker worker = subscription.archive()
                ? Archiver.of(subscription, reference.name(), context)
                : new Follower(subscription, reference.name(), context, isRetry);
        worker.start();
        followers.put(key, worker);
    }

    /** Stops the followers of some subscriptions until the next {@link #follow}, and keeps their unfinished downloads. */
    synchronized void suspend(Predicate<Subscription> isSuspended) throws InterruptedException {
        List<FolderWorker> suspended = all().stream()
                .filter(follower -> isSuspended.test(follower.subscription()))
                .toList();
        subscriptions = new HashMap<>(subscriptions);
        subscriptions.values().removeIf(isSuspended);
        suspended.forEach(follower -> follower.activity().stop());
        for (FolderWorker follower : suspended) follower.awaitStop();
        followers.values().removeAll(suspended);
    }

    /** Stops all followers, and keeps their unfinished downloads. */
    synchronized void close() throws InterruptedException {
        suspend(_ -> true);
    }
}
