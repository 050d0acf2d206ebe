package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.PathTable;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;

/**
 * One machine's part in a sync.
 *
 * @param name that of the machine
 */
@NullMarked
public record Member(
        String name,
        PathTable table,
        Folder folder,
        Tag tag,
        Sources sources,
        Deletions.Limits limits,
        InstantSource time) {}
