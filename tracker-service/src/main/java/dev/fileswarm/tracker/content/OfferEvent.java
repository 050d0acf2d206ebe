package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.util.List;

/** What happened to a peer's offers, or may have where the store did not answer; published inside the process afterwards. */
public sealed interface OfferEvent {
    PeerName owner();

    List<File> files();

    record Offered(PeerName owner, List<File> files) implements OfferEvent {}

    record Withdrawn(PeerName owner, List<File> files) implements OfferEvent {}

    record File(ContentId content, String name) {}
}
