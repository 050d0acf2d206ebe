package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.scan.LinkPolicy;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The options of a push that its folder remembers. See {@link PushRequest}. */
@NullMarked
public record PushOptions(List<String> exclude, LinkPolicy links, boolean snapshot) {
    public static final PushOptions DEFAULT = new PushOptions(List.of(), LinkPolicy.INSIDE_ONLY, /* snapshot= */ false);
}
