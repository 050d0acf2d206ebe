package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The versions that a working copy comes from. Pure.
 *
 * @param parts the versions of its base; there are several after an update that was cut short
 * @param known the versions that it has had, the latest first
 * @param lineage the versions that every path of the base includes
 */
public record Ancestry(List<KnownVersion> parts, List<KnownVersion> known, Lineage lineage) {
    /** The highest version that the base has files of. */
    public KnownVersion base() {
        return Collections.max(parts, Comparator.comparingLong(KnownVersion::number));
    }

    /** The versions that the folder has had, and that both it and another version include. The latest comes first. */
    public List<KnownVersion> sharedWith(KnownVersion version) {
        Lineage common = lineage.intersection(version.lineage());
        return known.stream()
                .filter(had -> common.includes(had.number(), had.lineage()))
                .toList();
    }
}
