package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.model.Manifest;
import org.jspecify.annotations.NullMarked;

/** A file that is ready to be shared: its catalogue entry and the manifest of its content. */
@NullMarked
public record HashedEntry(SharedEntry entry, Manifest manifest) {}
