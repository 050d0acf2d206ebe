package dev.fileswarm.agent.service.artifact;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the tracker says of a tag and its artifact, for display: no signature is checked.
 *
 * @param version the one that a download of the tag would take; null if there is none, or if it is hidden from this machine
 * @param writers the machines that may push, the owner first
 * @param readers the other machines and groups that may read; null if the tracker shows no list
 */
@NullMarked
public record TagStatus(
        @Nullable ArtifactVersion version,
        List<String> writers,
        @Nullable List<String> readers) {}
