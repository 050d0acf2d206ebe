package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.PathTable;
import java.time.InstantSource;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * One machine's part in a sync.
 *
 * @param name that of the machine
 * @param isFilling whether a program is still putting paths into a folder
 */
@NullMarked
public record Member(
        String name,
        PathTable table,
        Folder folder,
        Tag tag,
        Sources sources,
        Deletions.Limits limits,
        InstantSource time,
        Predicate<String> isFilling) {}
