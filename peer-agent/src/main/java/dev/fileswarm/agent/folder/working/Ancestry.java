package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The versions that a working copy comes from. Pure.
 *
 * @param parts the versions of its base; there are several after an update that was cut short, or that has deferred files
 * @param known the versions that it has had, the latest first
 * @param lineage the versions that every path of the base includes
 */
public record Ancestry(List<KnownVersion> parts, List<KnownVersion> known, Lineage lineage) {
    /** The highest version that the base has files of. */
    public KnownVersion base() {
        return Collections.max(parts, Comparator.comparingLong(KnownVersion::number));
    }

    /** Whether the base is exactly this version. */
    public boolean isAt(KnownVersion version) {
        return parts.size() == 1
                && base().number() == version.number()
                && base().tree().equals(version.tree())
                && lineage.contains(version.number());
    }

    /** Whether the last update or push has led to this version, although some paths may still lack it. */
    public boolean endsWith(KnownVersion version) {
        return parts.getLast().number() == version.number()
                && parts.getLast().tree().equals(version.tree());
    }

    /** The versions that the folder has had, and that both it and another version include. The latest comes first. */
    public List<KnownVersion> sharedWith(KnownVersion version) {
        Lineage common = lineage.intersection(version.lineage());
        return known.stream()
                .filter(had -> common.includes(had.number(), had.lineage()))
                .toList();
    }

    /** The same, with versions that the folder has had before the known ones. */
    public Ancestry knowing(List<KnownVersion> earlier) {
        return new Ancestry(
                parts,
                Stream.concat(known.stream(), earlier.stream()).distinct().toList(),
                lineage);
    }
}
