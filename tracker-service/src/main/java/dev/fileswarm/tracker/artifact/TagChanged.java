package dev.fileswarm.tracker.artifact;

/** A tag was created, moved or removed. Published in the writing thread, after the write; a crash can lose it. */
public record TagChanged(TagId id) {}
