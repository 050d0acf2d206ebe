package dev.fileswarm.agent.content.tree.staging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.MissingLsof;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesInUseTest {
    @TempDir
    Path folder;

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void an_update_whose_writers_are_unknown_is_refused_with_the_cause() throws Exception {
        Path target = new TestTree().file("a", "old").file("b", "old").writeFolder(folder.resolve("target"));
        TreeMetadata next = new TestTree().file("a", "newer").file("b", "newer").writeMetadata(folder.resolve("next"));
        try (TreeIndex index = TreeIndex.open(next.index());
                PausedWriter _ = new PausedWriter(target.resolve("a"))) {
            UpdatePlan plan =
                    UpdatePlan.make(index, PathFilter.ALL, target, null, UpdateRules.FORCED, HashProgress.NONE);

            assertThat(plan.filesInUse(FileUsage.current()).paths()).containsExactly("a");
            assertThatThrownBy(() -> plan.filesInUse(MissingLsof.in(folder)))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContainingAll(target.toString(), MissingLsof.PROBLEM, "install lsof", "-o NAME");
        }
    }
}
