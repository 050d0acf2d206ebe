package dev.fileswarm.agent.service.people;

import java.time.Instant;

/** A private link that is open. */
public record PrivateTalk(String peer, Instant since, boolean byThem) {}
