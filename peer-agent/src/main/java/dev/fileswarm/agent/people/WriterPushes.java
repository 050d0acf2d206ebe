package dev.fileswarm.agent.people;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the owner when the latest version of an artifact is a writer's. The owner asks the tracker, so this works with writers of every
 * release, and a busy writer cannot fill the owner's queue of messages. Thread-safe.
 */
@NullMarked
final class WriterPushes {
    private static final Logger log = LoggerFactory.getLogger(WriterPushes.class);

    /** Precedes an artifact's name. The value is the number of the last version that was told. */
    private static final String PREFIX = "writer-push-told/";

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_ARTIFACTS = 5 * Page.MAX_LIMIT;

    private final PeerName self;
    private final ArtifactClient tracker;
    private final Catalogue catalogue;
    private final Notices notices;
    private final AgentLog told;
    private final Clock clock;

    @GuardedBy("this")
    private long dueNanos;

    WriterPushes(
            PeerName self, ArtifactClient tracker, Catalogue catalogue, Notices notices, AgentLog told, Clock clock) {
        this.self = self;
        this.tracker = tracker;
        this.catalogue = catalogue;
        this.notices = notices;
        this.told = told;
        this.clock = clock;
        this.dueNanos = clock.nanos();
    }

    /** Returns true at most once in an interval. */
    synchronized boolean claimTurn() {
        if (clock.nanos() - dueNanos < 0) return false;
        dueNanos = clock.nanos() + INTERVAL.toNanos();
        return true;
    }

    /** Waits for the tracker. Only one thread may call it. */
    void check() {
        try {
            for (SignedVersion latest : tracker.latest(null, self, MAX_ARTIFACTS)) tellOnce(ArtifactVersion.of(latest));
        } catch (TrackerException | UncheckedIOException e) {
            log.info("cannot check for writers' pushes: {}", e.getMessage());
        }
    }

    private void tellOnce(ArtifactVersion version) {
        if (version.pushedBy().equalsIgnoreCase(self.value())) return;
        String key = PREFIX + version.name();
        if (catalogue.value(key).map(Long::parseLong).orElse(0L) >= version.number()) return;
        String start = Printable.of(version.pushedBy()) + " pushed " + version.artifact() + ":v";
        String message = version.message().isEmpty() ? "" : " (" + Printable.of(version.message()) + ")";
        Advice line = Advice.of(start + version.number() + message);
        if (SyncMark.in(version.attributes()) == SyncMark.NONE) // a sync fetches it by itself
        line = line.and("; to download it: ").command("get " + ShellWord.of(version.artifact()));
        // A writer's watch would otherwise displace all other notices.
        notices.markRead(notices.unread().stream()
                .filter(entry -> entry.notice() instanceof Notice.Note note
                        && note.text().startsWith(start))
                .map(NoticeEntry::number)
                .toList());
        told.tellAll(
                notices, List.of(Notice.Note.ofNews(line)), Map.of(key, Long.toString(version.number())), List.of());
    }
}
