package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.TreeChanges;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a push would do.
 *
 * @param changes since the folder's last push or download; everything is added if it had none
 * @param concerns see {@link PushConsent}
 * @param warnings see {@link PushWarnings}
 */
@NullMarked
public record PushPreview(TreeChanges changes, List<String> concerns, List<String> warnings) {}
