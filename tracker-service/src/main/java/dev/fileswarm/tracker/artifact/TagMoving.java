package dev.fileswarm.tracker.artifact;

/** A tag's last move is about to be replaced. Published in the writing thread, before a write that may still fail. */
public record TagMoving(TagId id) {}
