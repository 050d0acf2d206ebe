package dev.fileswarm.agent.service.event;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.offer.OfferNotice;
import java.util.Locale;

/** Notices as lines for people. What others wrote stands in them as it came: whoever prints takes care of the terminal. */
public final class NoticeLines {
    private NoticeLines() {}

    public static Advice of(Notice notice) {
        return switch (notice) {
            case Notice.PeerCame came -> Advice.of(came.peer() + " is online");
            case Notice.PeerWent went -> Advice.of(went.peer() + " is offline");
            case Notice.TableChanged changed -> Advice.of(ofTable(changed));
            case Notice.Message message
            when message.broadcast() -> Advice.of(message.from() + " to all: " + message.text());
            case Notice.Message message ->
                OfferNotice.parse(message.from(), message.text())
                        .map(offer -> Advice.of(message.from() + " ").and(offer.message()))
                        .orElseGet(() -> Advice.of(message.from() + ": " + message.text()));
            case Notice.Introduction asked -> Advice.of(asked.peer() + " asks for a private link");
            case Notice.PrivateOpened opened ->
                Advice.of(
                        opened.byThem()
                                ? opened.peer() + " has opened a private link"
                                : "the private link to " + opened.peer() + " is open");
            case Notice.PrivateText said -> Advice.of(said.peer() + " (private): " + said.text());
            case Notice.PrivateClosed closed ->
                Advice.of((closed.byThem()
                                ? closed.peer() + " has closed the private link"
                                : "the private link to " + closed.peer() + " is closed")
                        + because(closed.why()));
            case Notice.PrivateBroke broke ->
                Advice.of("the private link to " + broke.peer() + " broke" + because(broke.why()));
            case Notice.TrackerRetry retry ->
                Advice.of(retry.tracker() + ": " + retry.why() + "; trying again (" + retry.attempt() + " of "
                        + retry.of() + ")");
            case Notice.TrackerGone gone ->
                Advice.of("the tracker is unreachable (" + gone.why() + "); retrying, and still serving files");
            case Notice.TrackerBack _ -> Advice.of("reconnected to the tracker");
            case Notice.TrackerRefused refused -> Advice.of("the tracker refuses this peer: " + refused.why());
            case Notice.ServeStarted started -> Advice.of(started.peer() + " is downloading " + started.file());
            case Notice.ServeFinished finished ->
                Advice.of(String.format(
                        Locale.ROOT,
                        "sent %,d bytes of %s to %s in %.1f s%s%s",
                        finished.bytes(),
                        finished.file(),
                        finished.peer(),
                        finished.seconds(),
                        carriers(finished.transports()),
                        because(finished.why())));
            case Notice.ServeRefused refused ->
                Advice.of(refused.peer() + " asked for " + refused.file() + " and was refused: " + refused.why());
            case Notice.Unshared unshared when unshared.partly() -> Advice.of(unshared.file() + " " + unshared.why());
            case Notice.Unshared unshared -> Advice.of(unshared.file() + " is no longer shared: it " + unshared.why());
            case Notice.KeyChanged changed ->
                Advice.of("REFUSED a private link with " + changed.peer() + ": its key has changed; to compare keys: ")
                        .command("fingerprint " + changed.peer());
            case Notice.AgentStopped _ -> Advice.of("the agent was stopped; a command that needs one starts it again");
            case Notice.Note note -> new Advice(Advice.Kind.GENERAL, note.text(), note.commands());
        };
    }

    /** The line for a log, which is no place for what people say to each other. */
    public static Advice withoutTalk(Notice notice) {
        return switch (notice) {
            case Notice.Message message ->
                Advice.of("a message from " + message.from() + " (")
                        .command("inbox")
                        .and(" shows it)");
            case Notice.PrivateText said ->
                Advice.of("a private text from " + said.peer() + " (")
                        .command("inbox")
                        .and(" shows it)");
            default -> of(notice);
        };
    }

    private static String ofTable(Notice.TableChanged changed) {
        if (changed.added() + changed.removed() == 1 && changed.first().size() == 1) {
            Notice.TableChange only = changed.first().getFirst();
            return only.owner() + (only.added() ? " offers " : " no longer offers ") + only.file();
        }
        String more = changed.added() == 0 ? "" : changed.added() + " more";
        String fewer = changed.removed() == 0 ? "" : changed.removed() + " fewer";
        return "the list of files has changed: " + more + (more.isEmpty() || fewer.isEmpty() ? "" : ", ") + fewer;
    }

    /** Which transport carried how much. */
    private static String carriers(Transports transports) {
        if (transports == null || transports.tcpBytes() + transports.udpBytes() == 0) return "";
        if (transports.udpBytes() == 0) return " over TCP" + transports.withLanes();
        if (transports.tcpBytes() == 0) return " over UDP " + transports.udpQuality();
        return String.format(
                Locale.ROOT,
                ", %,d of them over UDP %s and %,d over TCP%s",
                transports.udpBytes(),
                transports.udpQuality(),
                transports.tcpBytes(),
                transports.withLanes());
    }

    private static String because(String why) {
        return why == null || why.isEmpty() ? "" : ": " + why;
    }
}
