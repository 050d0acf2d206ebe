package dev.fileswarm.agent.content.tree.staging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.ExcerptWriter;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssembledTreeTest {
    @Test
    @Needs(Ability.FILE_MODES)
    void no_other_account_can_reach_a_file_while_it_is_written(@TempDir Path folder) throws Exception {
        Path indexFile = folder.resolve("index");
        try (ExcerptWriter out = new ExcerptWriter(indexFile, /* isSingleFile= */ true)) {
            out.add(new TreeEntry.File("key", false, new StreamHasher().finish(), 0, 0));
            out.finish();
        }
        Path target = folder.resolve("key");
        List<Object> modes = new ArrayList<>();
        try (TreeIndex index = TreeIndex.open(indexFile);
                AssembledTree tree = new AssembledTree(
                        index,
                        PathFilter.ALL,
                        target,
                        null,
                        null,
                        ModeLimits.of(Modes.OWNER_ONLY, true, index, target))) {
            tree.fill((_, staged) -> modes.add(Files.getAttribute(staged.getParent(), "unix:mode")), HashProgress.NONE);
            tree.place(null);
        }

        assertThat(modes).containsExactly(040700);
        assertThat(Files.getAttribute(target, "unix:mode")).isEqualTo(0100600);
    }
}
