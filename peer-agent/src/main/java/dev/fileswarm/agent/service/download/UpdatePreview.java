package dev.fileswarm.agent.service.download;

import dev.fileswarm.agent.content.tree.TreeChanges;
import org.jspecify.annotations.NullMarked;

/** What a download would do to an existing folder, and which edits of the version's files it would keep. */
@NullMarked
public record UpdatePreview(TreeChanges changes, TreeChanges keptEdits) {}
