package dev.fileswarm.agent.people;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeListener;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * The notices of this home: what nobody has read yet, and the last ones for whoever follows. Lasting ones are in the
 * catalogue before anybody hears of them, but for those of {@link #addInPassing}.
 *
 * <p>Thread-safe.
 */
public final class Notices implements AutoCloseable {
    /** Unread texts that are kept; no more are taken from the tracker or from private links until some are read. */
    public static final int MAX_TALK = 2_000;

    /** Unread notices of each other kind that are kept; the oldest of that kind give way. */
    static final int MAX_OTHERS = 500;

    /** Read notices that followers may not have seen yet. */
    private static final int MAX_RECENT = 1_000;

    private static final long QUIET_MILLIS = 5_000;
    private static final long HEARD_LIMIT_MILLIS = 1_000;
    private static final Duration WRITTEN_AFTER = Duration.ofSeconds(3);
    private static final String PREFIX = "notice/";
    private static final Logger log = LoggerFactory.getLogger(Notices.class);

    private final NoticeBacklog backlog; // guarded by adding
    private final Clock clock;

    /** Keeps notices in the order of their numbers; held while the catalogue writes. */
    private final ReentrantLock adding = new ReentrantLock();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Condition heard = lock.newCondition();
    private final Map<Thread, Long> followers = new HashMap<>(); // with what each has heard last; guarded by lock
    private final TreeMap<Long, NoticeEntry> unread = new TreeMap<>(); // guarded by lock
    private final TreeMap<Long, NoticeEntry> recent = new TreeMap<>(); // guarded by lock
    private int unreadTalk; // guarded by lock
    private long lastPublished; // guarded by lock
    private boolean isClosed; // guarded by lock
    private long lastNumber; // guarded by adding
    private boolean isWriteDue; // guarded by adding
    private boolean isEnding; // guarded by adding

    Notices(Catalogue catalogue, Clock clock) {
        this.backlog = new NoticeBacklog(catalogue);
        this.clock = clock;
        catalogue.values(PREFIX).forEach(this::restore);
        // Numbers of notices that did not last are not known any more: microseconds are ahead of them.
        long stored = unread.isEmpty() ? 0 : unread.lastKey();
        this.lastNumber =
                Math.max(stored, TimeUnit.MILLISECONDS.toMicros(clock.now().toEpochMilli()));
    }

    /** Adds a notice; where the disk fails it is told all the same. Nothing is added at the end of the agent. */
    void add(Notice notice) {
        adding.lock();
        try {
            if (isEnding) return;
            addAll(List.of(notice), Map.of(), List.of());
        } catch (UncheckedIOException e) {
            log.warn("cannot store a notice: {}", e.getMessage());
            publish(List.of(new NoticeEntry(++lastNumber, clock.now(), notice)));
        } finally {
            adding.unlock();
        }
    }

    /**
     * Adds a notice for somebody who has better things to do than to wait for a disk, as a link has. It is written within seconds,
     * together with others: a crash may lose it.
     */
    void addInPassing(Notice notice) {
        adding.lock();
        try {
            if (isEnding) return;
            List<NoticeEntry> entries = numbered(List.of(notice));
            backlog.defer(lastingTexts(entries), lastingKeys(givingWay(entries)));
            publish(entries);
            if (!isWriteDue) Thread.ofVirtual().name("fileswarm-notices").start(this::writeBacklogLater);
            isWriteDue = true;
        } finally {
            adding.unlock();
        }
    }

    private void writeBacklogLater() {
        LockSupport.parkNanos(WRITTEN_AFTER.toNanos());
        writeBacklog();
    }

    private void writeBacklog() {
        adding.lock();
        try {
            isWriteDue = false;
            if (!isEnding) backlog.writeWith(Map.of(), List.of());
        } catch (UncheckedIOException e) {
            log.warn("cannot store notices: {}", e.getMessage());
        } finally {
            adding.unlock();
        }
    }

    /** Adds a notice, and waits until all who follow have heard it; not for long, since one of them may hang. */
    void tellAtOnce(Notice notice) {
        add(notice);
        long nanos = TimeUnit.MILLISECONDS.toNanos(HEARD_LIMIT_MILLIS);
        lock.lock();
        try {
            long number = lastPublished;
            while (nanos > 0 && followers.values().stream().anyMatch(last -> last < number))
                nanos = heard.awaitNanos(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Adds notices and changes other values of the catalogue, all in one.
     *
     * @param kept further values to keep
     * @param dropped keys of values to drop
     * @throws UncheckedIOException if the disk fails; nothing is added then
     */
    void addAll(List<? extends Notice> notices, Map<String, String> kept, Collection<String> dropped) {
        adding.lock();
        try {
            List<NoticeEntry> entries = numbered(notices);
            Map<String, String> values = new TreeMap<>(kept);
            values.putAll(lastingTexts(entries));
            List<String> gone = new ArrayList<>(dropped);
            gone.addAll(lastingKeys(givingWay(entries)));
            if (!values.isEmpty() || !gone.isEmpty()) backlog.writeWith(values, gone);
            publish(entries);
        } finally {
            adding.unlock();
        }
    }

    private List<NoticeEntry> numbered(List<? extends Notice> notices) {
        List<NoticeEntry> entries = new ArrayList<>();
        for (Notice notice : notices) entries.add(new NoticeEntry(++lastNumber, clock.now(), notice));
        return entries;
    }

    private static Map<String, String> lastingTexts(List<NoticeEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.notice().isLasting())
                .collect(Collectors.toMap(entry -> key(entry.number()), StoredJson::text));
    }

    private static List<String> lastingKeys(List<NoticeEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.notice().isLasting())
                .map(entry -> key(entry.number()))
                .toList();
    }

    List<NoticeEntry> unread() {
        lock.lock();
        try {
            return List.copyOf(unread.values());
        } finally {
            lock.unlock();
        }
    }

    /** Texts that can be taken before somebody reads. */
    int roomForTalk() {
        lock.lock();
        try {
            return Math.max(0, MAX_TALK - unreadTalk);
        } finally {
            lock.unlock();
        }
    }

    void markRead(Collection<Long> numbers) {
        adding.lock();
        try {
            List<String> lasting = new ArrayList<>();
            lock.lock();
            try {
                for (Long number : numbers) {
                    NoticeEntry entry = unread.get(number);
                    if (entry != null && entry.notice().isLasting()) lasting.add(key(number));
                }
            } finally {
                lock.unlock();
            }
            if (!lasting.isEmpty()) backlog.writeWith(Map.of(), lasting);
            lock.lock();
            try {
                numbers.forEach(this::forget);
            } finally {
                lock.unlock();
            }
        } finally {
            adding.unlock();
        }
    }

    /** Tells of what is unread and then of everything, on the calling thread, until that is interrupted or the agent ends. */
    void follow(NoticeListener listener) throws InterruptedException {
        List<NoticeEntry> news;
        long last;
        lock.lock();
        try {
            news = List.copyOf(unread.values());
            last = lastPublished;
            followers.put(Thread.currentThread(), 0L);
        } finally {
            lock.unlock();
        }
        try {
            while (news != null) {
                for (NoticeEntry entry : news) listener.on(entry);
                if (news.isEmpty()) listener.quiet();
                else last = Math.max(last, news.getLast().number());
                news = await(last);
            }
        } finally {
            followsNoMore();
        }
    }

    private void followsNoMore() {
        lock.lock();
        try {
            followers.remove(Thread.currentThread());
            heard.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Followers end. */
    @Override
    public void close() {
        adding.lock();
        try {
            writeBacklog();
        } finally {
            isEnding = true;
            adding.unlock();
        }
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** @return what came after the number; nothing after a while without; null at the end */
    private List<NoticeEntry> await(long last) throws InterruptedException {
        long nanos = TimeUnit.MILLISECONDS.toNanos(QUIET_MILLIS);
        lock.lockInterruptibly();
        try {
            followers.put(Thread.currentThread(), last);
            heard.signalAll();
            while (!isClosed && nanos > 0 && recent.higherKey(last) == null) nanos = changed.awaitNanos(nanos);
            if (isClosed) return null;
            return List.copyOf(recent.tailMap(last, false).values());
        } finally {
            lock.unlock();
        }
    }

    private void publish(List<NoticeEntry> entries) {
        lock.lock();
        try {
            for (NoticeEntry entry : entries) {
                unread.put(entry.number(), entry);
                recent.put(entry.number(), entry);
                lastPublished = entry.number();
                if (entry.notice().isTalk()) unreadTalk++;
            }
            while (recent.size() > MAX_RECENT) recent.pollFirstEntry();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Takes out and returns the oldest notices of each kind that the coming ones would bring over its limit. */
    private List<NoticeEntry> givingWay(List<NoticeEntry> coming) {
        Map<Notice.Kind, Long> more = coming.stream()
                .filter(entry -> !entry.notice().isTalk())
                .collect(Collectors.groupingBy(entry -> entry.notice().kind(), Collectors.counting()));
        List<NoticeEntry> oldest = new ArrayList<>();
        lock.lock();
        try {
            more.forEach((kind, count) -> {
                List<NoticeEntry> kept = unread.values().stream()
                        .filter(entry -> entry.notice().kind() == kind)
                        .toList();
                oldest.addAll(kept.subList(0, Math.clamp(kept.size() + count - MAX_OTHERS, 0, kept.size())));
            });
            oldest.forEach(entry -> unread.remove(entry.number()));
            return oldest;
        } finally {
            lock.unlock();
        }
    }

    private void forget(long number) {
        NoticeEntry entry = unread.remove(number);
        if (entry != null && entry.notice().isTalk()) unreadTalk--;
    }

    private void restore(String key, String text) {
        try {
            NoticeEntry entry = StoredJson.parse(text, NoticeEntry.class);
            unread.put(entry.number(), entry);
            if (entry.notice().isTalk()) unreadTalk++;
        } catch (JacksonException e) {
            log.warn("skipping a notice stored by another version: {}", key);
        }
    }

    private static String key(long number) {
        return PREFIX + String.format("%019d", number);
    }
}
