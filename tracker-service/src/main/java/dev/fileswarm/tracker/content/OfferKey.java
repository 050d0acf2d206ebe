package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;

/** Which offer is meant. */
public record OfferKey(PeerName owner, ContentId content, String name) {}
