package dev.fileswarm.agent.service.offer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.offer.Offer;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;

/**
 * One line of the table of files: an offer, and where its owner can be reached.
 *
 * @param host null where the tracker did not tell, because the reader is not signed in
 * @param port 0 where the owner listens on none, or the tracker did not tell
 * @param agentless see {@link Offer}
 * @param offeredAt null in an old cached row
 */
public record FileRow(
        String name,
        String owner,
        String content,
        long size,
        String host,
        int port,
        boolean online,
        String sha1,
        Boolean agentless,
        Instant offeredAt) {
    public FileRow {
        agentless = Boolean.TRUE.equals(agentless); // absent in an old cached row
    }

    /** Drops the offers without an agent, unless there are no others. Such offers then cannot make a name ambiguous. */
    public static List<FileRow> preferServed(List<FileRow> namesakes) {
        List<FileRow> served =
                namesakes.stream().filter(row -> !row.agentless()).toList();
        return served.isEmpty() ? namesakes : served;
    }

    public static FileRow of(Offer offer) {
        return of(offer, offer.online(), offer.addresses());
    }

    /** @param addresses the owner's */
    public static FileRow of(Offer offer, boolean isOnline, List<PeerEndpoint> addresses) {
        boolean hasAddress = !addresses.isEmpty();
        return new FileRow(
                offer.name(),
                offer.owner().value(),
                offer.content().toString(),
                offer.content().sizeBytes(),
                hasAddress ? addresses.getFirst().host() : null,
                hasAddress ? addresses.getFirst().tcpPort() : 0,
                isOnline,
                offer.sha1(),
                offer.agentless(),
                offer.offeredAt());
    }

    /** The owner, as far as the row tells. */
    public PeerInfo peer() {
        List<PeerEndpoint> addresses = host == null ? List.of() : List.of(new PeerEndpoint(host, port, 0));
        return new PeerInfo(new PeerName(owner), null, online, null, null, addresses);
    }

    @JsonIgnore
    public ContentId contentId() {
        return ContentId.parse(content);
    }
}
