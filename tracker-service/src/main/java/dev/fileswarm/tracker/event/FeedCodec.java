package dev.fileswarm.tracker.event;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ArtifactIds;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.content.OfferKey;
import java.util.Date;
import java.util.List;
import org.bson.Document;

/** How events look in the store. */
final class FeedCodec {
    private static final String KIND = "kind";
    private static final String NAME = "name";
    private static final String OTHER = "other";
    private static final String NAMES = "names";
    private static final String TAG = "tag";

    private FeedCodec() {}

    static Document encode(FeedEvent event) {
        return switch (event) {
            case FeedEvent.Presence presence ->
                document(presence.online() ? "online" : "offline", presence.name())
                        .append("at", Date.from(presence.at()));
            case FeedEvent.Offers offers ->
                new Document(KIND, "offers")
                        .append(
                                "keys",
                                offers.keys().stream().map(FeedCodec::encode).toList());
            case FeedEvent.Mail mail ->
                new Document(KIND, "mail")
                        .append("message", mail.messageId())
                        .append(
                                NAMES,
                                mail.receivers().stream().map(PeerName::value).toList());
            case FeedEvent.Introduction introduction ->
                document("introduction", introduction.to())
                        .append(OTHER, introduction.from().value());
            case FeedEvent.DialBack request ->
                document("dial-back", request.name())
                        .append(
                                NAMES,
                                request.dialers().stream().map(PeerName::value).toList());
            case FeedEvent.Sight sight ->
                document("sight", sight.name()).append(OTHER, sight.reader().value());
            case FeedEvent.SignedOut out -> document("signed-out", out.name()).append("session", out.session());
            case FeedEvent.Assigned assigned ->
                new Document(KIND, "assigned")
                        .append(TAG, assigned.tag().key())
                        .append(
                                NAMES,
                                assigned.only().stream().map(PeerName::value).toList());
            case FeedEvent.Progressed progressed ->
                new Document(KIND, "progressed").append(TAG, progressed.tag().key());
            case FeedEvent.Readers readers ->
                document("readers", readers.artifact().owner())
                        .append(OTHER, readers.artifact().name().value());
            case FeedEvent.Lost ignored -> new Document(KIND, "lost");
        };
    }

    /** An event of an unknown kind counts as lost. */
    static FeedEvent decode(Document event) {
        return switch (event.getString(KIND)) {
            case "online" ->
                new FeedEvent.Presence(name(event), true, event.getDate("at").toInstant());
            case "offline" ->
                new FeedEvent.Presence(name(event), false, event.getDate("at").toInstant());
            case "offers" ->
                new FeedEvent.Offers(event.getList("keys", Document.class).stream()
                        .map(FeedCodec::decodeKey)
                        .toList());
            case "mail" -> new FeedEvent.Mail(event.getString("message"), names(event));
            case "introduction" -> new FeedEvent.Introduction(name(event), other(event));
            case "dial-back" -> new FeedEvent.DialBack(name(event), names(event));
            case "sight" -> new FeedEvent.Sight(name(event), other(event));
            case "signed-out" -> new FeedEvent.SignedOut(name(event), event.getString("session"));
            case "assigned" -> new FeedEvent.Assigned(TagId.parse(event.getString(TAG)), names(event));
            case "progressed" -> new FeedEvent.Progressed(TagId.parse(event.getString(TAG)));
            case "readers" -> new FeedEvent.Readers(ArtifactIds.of(name(event), event.getString(OTHER)));
            default -> new FeedEvent.Lost();
        };
    }

    private static Document document(String kind, PeerName name) {
        return new Document(KIND, kind).append(NAME, name.value());
    }

    private static Document encode(OfferKey key) {
        return new Document("owner", key.owner().value())
                .append("content", key.content().toString())
                .append("file", key.name());
    }

    private static OfferKey decodeKey(Document key) {
        return new OfferKey(
                new PeerName(key.getString("owner")), ContentId.parse(key.getString("content")), key.getString("file"));
    }

    private static PeerName name(Document event) {
        return new PeerName(event.getString(NAME));
    }

    private static List<PeerName> names(Document event) {
        return event.getList(NAMES, String.class, List.of()).stream()
                .map(PeerName::new)
                .toList();
    }

    private static PeerName other(Document event) {
        return new PeerName(event.getString(OTHER));
    }
}
