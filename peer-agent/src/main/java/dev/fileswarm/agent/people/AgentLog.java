package dev.fileswarm.agent.people;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.peer.transfer.Carried;
import dev.fileswarm.agent.peer.transfer.PoolListener;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeLines;
import dev.fileswarm.agent.service.event.Transports;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tells what happens at a running agent that nobody asked for right now: as lines for people at once, and as notices to those
 * who follow them. Thread-safe; called on links' threads too.
 */
public final class AgentLog implements PoolListener {
    private final Consumer<Advice> lines;

    private volatile Function<ContentId, String> names = ContentId::shortForm;
    private volatile Notices notices;

    /** @param lines takes each line; called on several threads */
    public AgentLog(Consumer<Advice> lines) {

        this.lines = lines;
    }

    /** How contents are called here. */
    public void useNames(Function<ContentId, String> newNames) {
        names = newNames;
    }

    public String nameOf(ContentId content) {
        return names.apply(content);
    }

    /** Where notices are kept from now on. */
    void keepIn(Notices newNotices) {
        notices = newNotices;
    }

    public void say(String line) {
        tell(new Notice.Note(line));
    }

    public void say(Advice line) {
        tell(new Notice.Note(line.text(), line.commands()));
    }

    /** Gives a warning that the inbox keeps until it is read. */
    public void alert(Advice line) {
        tell(Notice.Note.ofWarning(line, null));
    }

    /** The same for a problem that can end. It replaces the unread warning about that topic. */
    public void alert(Advice line, String topic) {
        retract(topic);
        tell(Notice.Note.ofWarning(line, topic));
    }

    /** Takes back the unread warning about a topic, and returns whether there was one. */
    public boolean retract(String topic) {
        Notices kept = notices;
        if (kept == null) return false;
        List<Long> numbers = kept.unread().stream()
                .filter(entry -> entry.notice() instanceof Notice.Note note && topic.equals(note.topic()))
                .map(NoticeEntry::number)
                .toList();
        try {
            if (!numbers.isEmpty()) kept.markRead(numbers);
        } catch (UncheckedIOException e) {
            return false; // it stays, like every notice while the disk fails
        }
        return !numbers.isEmpty();
    }

    /** Tells good news, which the inbox keeps until it is read. */
    public void tellNews(Advice line) {
        tell(Notice.Note.ofNews(line));
    }

    public void tell(Notice notice) {
        lines.accept(NoticeLines.withoutTalk(notice));
        Notices kept = notices;
        if (kept != null) kept.add(notice);
    }

    private void tellInPassing(Notice notice) {
        lines.accept(NoticeLines.withoutTalk(notice));
        Notices kept = notices;
        if (kept != null) kept.addInPassing(notice);
    }

    /** Tells what somebody said. @return whether it is kept: false where too much is unread already, or the disk fails */
    boolean tellTalk(Notice said) {
        Notices kept = notices;
        if (kept == null || kept.roomForTalk() == 0) return false;
        try {
            tellAll(kept, List.of(said), Map.of(), List.of());
            return true;
        } catch (UncheckedIOException | IllegalStateException e) {
            lines.accept(Advice.of("a private message could not be saved: " + e.getMessage()));
            return false;
        }
    }

    /** Tells what came together, with what is to be kept beside it; see {@link Notices#addAll}. */
    void tellAll(Notices kept, List<? extends Notice> all, Map<String, String> values, Collection<String> dropped) {
        kept.addAll(all, values, dropped);
        all.forEach(notice -> lines.accept(NoticeLines.withoutTalk(notice)));
    }

    @Override
    public void uploadStarted(PeerName peer, ContentId content) {
        tellInPassing(new Notice.ServeStarted(peer.value(), names.apply(content), content.toString()));
    }

    @Override
    public void uploadFinished(PeerName peer, ContentId content, Carried carried, Duration took, String why) {
        tellInPassing(new Notice.ServeFinished(
                peer.value(),
                names.apply(content),
                content.toString(),
                carried.bytes(),
                took.toMillis() / 1000.0,
                Transports.of(carried),
                why));
    }

    @Override
    public void uploadRefused(PeerName peer, ContentId content, RefuseReason reason) {
        String why = switch (reason) {
            case BLOCKED -> "it is blocked here";
            case UNKNOWN_CONTENT -> "that is not shared here";
            case NOT_HELD -> "that part is not here";
            case BAD_REQUEST -> "there is no such part";
            case FILE_CHANGED -> "the file has changed or is gone";
            case READ_FAILED -> "the file cannot be read";
        };
        tellInPassing(new Notice.ServeRefused(peer.value(), names.apply(content), content.toString(), why));
    }
}
