package dev.fileswarm.agent.content.tree.staging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.MissingLsof;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesInUseTest {
    @TempDir
    Path folder;

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void an_update_whose_writers_are_unknown_goes_ahead_with_one_warning() throws Exception {
        Path target = new TestTree().file("a", "old").file("b", "old").writeFolder(folder.resolve("target"));
        TreeMetadata next = new TestTree().file("a", "newer").file("b", "newer").writeMetadata(folder.resolve("next"));
        List<String> warnings = new ArrayList<>();
        try (TreeIndex index = TreeIndex.open(next.index());
                PausedWriter _ = new PausedWriter(target.resolve("a"))) {
            UpdatePlan plan =
                    UpdatePlan.make(index, PathFilter.ALL, target, null, UpdateRules.FORCED, HashProgress.NONE);

            assertThat(plan.filesInUse(FileUsage.current(), warnings::add).count())
                    .isOne();
            assertThat(warnings).isEmpty();

            assertThat(plan.filesInUse(MissingLsof.in(folder), warnings::add).count())
                    .isZero();
            assertThat(warnings).singleElement().asString().contains(target.toString(), MissingLsof.PROBLEM);
        }
    }
}
