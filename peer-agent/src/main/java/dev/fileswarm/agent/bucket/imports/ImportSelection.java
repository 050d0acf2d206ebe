package dev.fileswarm.agent.bucket.imports;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.MisspeltPatterns;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.service.subscription.PathSelection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reviews the patterns of an import against the listing of its source, before the download. Not thread-safe. */
@NullMarked
public final class ImportSelection {
    private final PathFilter filter;
    private final PathFilter excluding;
    private final MisspeltPatterns includes;
    private final MisspeltPatterns excludes;
    private final List<String> allowed;

    ImportSelection(PathSelection patterns, List<String> allowed) {
        this.filter = patterns.filter();
        this.excluding = PathFilter.of(List.of(), patterns.exclude());
        this.includes = MisspeltPatterns.ofOptions(patterns.include());
        this.excludes = MisspeltPatterns.ofOptions(patterns.exclude());
        this.allowed = allowed;
    }

    /** Takes each file of the source, whether or not the patterns select it. */
    public void see(String path) {
        if (!includes.hasCandidates() && !excludes.hasCandidates()) return;
        boolean isSelected = filter.selects(path, /* isFolder= */ false);
        excludes.see(path, /* isFolder= */ false, isSelected);
        includes.see(path, /* isFolder= */ false, !isSelected && excluding.selects(path, /* isFolder= */ false));
    }

    /** Refuses if a pattern is misspelt. */
    public void enforce() throws Refusal {
        Review review = new Review(allowed);
        add(review, "--exclude", excludes, "published");
        add(review, "--include", includes, "left out");
        review.enforce("imported");
    }

    private static void add(Review review, String option, MisspeltPatterns patterns, String fate) {
        patterns.found()
                .forEach((pattern, meant) -> review.add(
                        Kind.NAME,
                        option + " " + TreePaths.quote(pattern) + " matches nothing, and " + TreePaths.quote(meant)
                                + " would be " + fate,
                        Advice.of("write " + option + " " + ShellWord.of("/" + meant))));
    }
}
