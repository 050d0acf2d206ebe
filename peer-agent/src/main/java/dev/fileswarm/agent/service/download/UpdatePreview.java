package dev.fileswarm.agent.service.download;

import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeChanges;
import org.jspecify.annotations.NullMarked;

/** What a download would do to an existing folder, which edits of the version's files it would keep, and which it would set aside. */
@NullMarked
public record UpdatePreview(TreeChanges changes, TreeChanges keptEdits, PathList conflicts) {}
