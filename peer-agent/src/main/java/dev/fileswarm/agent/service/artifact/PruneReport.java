package dev.fileswarm.agent.service.artifact;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What pruning has done. Both lists are sorted newest first.
 *
 * @param freed the versions that this machine no longer serves
 * @param removed whether those were also removed from the tracker, which only the owner may do
 * @param spared the old versions that are still needed
 */
@NullMarked
public record PruneReport(List<OldVersion> freed, boolean removed, List<OldVersion> spared) {}
