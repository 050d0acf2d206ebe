package dev.fileswarm.tracker.event;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.peer.CallerSession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one batch means to each reader. Most readers get the same, which is made once; those whom something in it is for,
 * or hidden from, get their own.
 */
final class Rendering {
    private final List<Item> items = new ArrayList<>();
    private final Set<TagId> changedRollouts = new LinkedHashSet<>();
    private final Set<PeerName> special = new HashSet<>();
    private final Map<Set<Topic>, List<Outgoing>> common = new HashMap<>();

    /** One event; readers differ in what they get of it. */
    private sealed interface Item {
        /** To everybody but those it is hidden from; {@code topic} is null where it does not matter. */
        record Public(Topic topic, String text, Set<PeerName> hiddenFrom) implements Item {}

        /** To those named, each with a text of its own. */
        record Private(Topic topic, Map<PeerName, String> texts) implements Item {}

        record Mail(Outgoing.Mail mail, Set<PeerName> receivers) implements Item {}

        /** @param session null for all of the name's */
        record SignedOut(PeerName name, String session) implements Item {}
    }

    void toAll(Topic topic, String text, Set<PeerName> hiddenFrom) {
        items.add(new Item.Public(topic, text, hiddenFrom));
        special.addAll(hiddenFrom);
    }

    void toEach(Topic topic, Map<PeerName, String> texts) {
        items.add(new Item.Private(topic, texts));
        special.addAll(texts.keySet());
    }

    void toWatchers(TagId tag) {
        changedRollouts.add(tag);
    }

    void mail(Outgoing.Mail mail, Set<PeerName> receivers) {
        items.add(new Item.Mail(mail, receivers));
        special.addAll(receivers);
    }

    void signedOut(PeerName name, String session) {
        items.add(new Item.SignedOut(name, session));
        special.add(name);
    }

    /** In the order of the events. */
    List<Outgoing> forStream(EventStream stream) {
        List<Outgoing> events = special.contains(stream.reader())
                ? outgoing(stream)
                : common.computeIfAbsent(stream.topics(), wanted -> outgoing(stream));
        if (stream.watchlist().artifacts().isEmpty()) return events;
        Stream<Outgoing> watched =
                changedRollouts.stream().filter(stream.watchlist()::covers).map(Outgoing.Watched::new);
        return Stream.concat(events.stream(), watched).toList();
    }

    private List<Outgoing> outgoing(EventStream stream) {
        PeerName reader = stream.reader();
        CallerSession session = stream.session();
        Set<Topic> topics = stream.topics();
        List<Outgoing> outgoing = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (Item item : items) {
            switch (item) {
                case Item.Public all -> {
                    boolean wanted = all.topic() == null || topics.contains(all.topic());
                    if (wanted && !all.hiddenFrom().contains(reader)) text.append(all.text());
                }
                case Item.Private each -> {
                    if (topics.contains(each.topic())) text.append(each.texts().getOrDefault(reader, ""));
                }
                case Item.Mail some -> {
                    if (topics.contains(Topic.MESSAGES) && some.receivers().contains(reader)) {
                        flush(text, outgoing);
                        outgoing.add(some.mail());
                    }
                }
                case Item.SignedOut out -> {
                    boolean same = out.session() == null
                            || session != null && out.session().equals(session.id());
                    if (out.name().equals(reader) && same) {
                        flush(text, outgoing);
                        outgoing.add(new Outgoing.End(Goodbye.SIGNED_OUT));
                    }
                }
            }
        }
        flush(text, outgoing);
        return outgoing;
    }

    private static void flush(StringBuilder text, List<Outgoing> outgoing) {
        if (text.isEmpty()) return;
        outgoing.add(new Outgoing.Text(ServerSentEvents.bytes(text.toString())));
        text.setLength(0);
    }
}
