package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.SyncInvitation;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeLines;
import dev.fileswarm.agent.service.offer.OfferNotice;
import dev.fileswarm.agent.service.people.Blocked;
import dev.fileswarm.agent.service.people.ChatMessage;
import dev.fileswarm.agent.service.people.PrivateTalk;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The routes of the People view: conversations, private links, blocks, and the agent's other notices. */
@NullMarked
record PeopleRoutes(PeopleService people, AgentMonitor monitor) {
    /** The {@code offers} and {@code invitations} are the files and folders that messages announce, by message id. */
    record Overview(
            List<String> online,
            List<PrivateTalk> privateLinks,
            List<Blocked> blocks,
            List<ChatMessage> messages,
            Map<String, OfferNotice> offers,
            Map<String, SyncInvitation> invitations) {}

    /** An unread notice that is no message, with its text for people. */
    record Activity(long number, Instant at, Notice.Kind kind, String text, Notice notice) {}

    /** A text for one peer. A private text never falls back to the tracker. */
    record Outgoing(String to, String text, boolean isPrivate) {
        Outgoing {
            Objects.requireNonNull(to);
            Objects.requireNonNull(text);
        }
    }

    record ReadNotices(List<Long> numbers) {
        ReadNotices {
            numbers = List.copyOf(numbers);
        }
    }

    void addTo(PageApi api) {
        api.query("people", this::overview);
        api.query("activity", this::activity);
        api.action("messages", Outgoing.class, this::send);
        api.call("broadcasts", String.class, people::broadcast);
        api.action("read", ReadNotices.class, read -> people.markRead(read.numbers()));
        api.action("conversations/delete", String.class, monitor::deleteConversation);
        api.call("blocks", String.class, people::block);
        api.action("unblocks", String.class, people::unblock);
        api.action("private/start", String.class, people::startPrivate);
        api.action("private/stop", String.class, people::stopPrivate);
    }

    private Overview overview() throws AgentException, IOException {
        List<ChatMessage> messages = monitor.messages();
        Map<String, OfferNotice> offers = new HashMap<>();
        Map<String, SyncInvitation> invitations = new HashMap<>();
        for (ChatMessage message : messages) {
            if (message.conversation().equals(ChatMessage.EVERYONE)) continue;
            OfferNotice.parse(message.from(), message.text()).ifPresent(offer -> offers.put(message.id(), offer));
            SyncInvitation.parse(message.from(), message.text())
                    .ifPresent(found -> invitations.put(message.id(), found));
        }
        return new Overview(
                monitor.onlinePeers(), people.privateTalks(), people.blocks(), messages, offers, invitations);
    }

    private List<Activity> activity() throws AgentException, IOException {
        return people.unread().stream()
                .filter(entry -> !entry.notice().isTalk())
                .map(entry -> new Activity(
                        entry.number(),
                        entry.at(),
                        entry.notice().kind(),
                        NoticeLines.of(entry.notice()).text(),
                        entry.notice()))
                .toList();
    }

    private void send(Outgoing message) throws AgentException, IOException, InterruptedException {
        if (message.isPrivate()) people.sayPrivate(message.to(), message.text());
        else people.message(message.to(), message.text());
    }
}
