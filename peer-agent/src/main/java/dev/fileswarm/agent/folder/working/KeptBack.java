package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.scan.FormerRules;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Review;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the files that a folder's pushes leave out, when they are about to be shared by another way: with a folder above or below, or by an offer. */
@NullMarked
final class KeptBack {
    private KeptBack() {}

    /**
     * Adds a finding for each such folder. If a rule leaves out the named path itself, one answer settles all of it.
     *
     * @param named a real path
     * @param isMeant whether the named path may be shared although a rule leaves it out
     * @param naming gives the path that the review knows a file by
     */
    static void find(
            Review review,
            Stream<WorkingCopy> copies,
            Path named,
            boolean isMeant,
            Supplier<Stream<Path>> files,
            Function<Path, String> naming) {
        boolean isFolder = Files.isDirectory(named);
        Set<Path> seen = new HashSet<>();
        copies.forEachOrdered(copy -> {
            PushOptions last = copy.history().lastPush();
            Path root = copy.path();
            if (last == null || !(root.startsWith(named) || named.startsWith(root)) || !seen.add(root)) return;
            if (last.exclude().isEmpty() && copy.state().leftOut().ignoreFiles().isEmpty()) return;
            FormerRules rules =
                    new FormerRules(root, last.exclude(), copy.state().leftOut());
            PathNames names = PathNames.current();
            if (!root.startsWith(named)
                    && rules.match(names.treePath(root, named), isFolder).isPresent()) {
                if (!isMeant)
                    review.add(
                            Finding.Kind.EXCLUDED,
                            PathSample.NONE.with(named.toString()),
                            path -> "the last push of " + root + " left out " + path + ", which this would share",
                            Advice.NONE);
                return;
            }
            if (!isFolder) return;

            PathSample exposed = PathSample.NONE;
            for (Path file : (Iterable<Path>) files.get()::iterator) {
                if (file.startsWith(root)
                        && !file.equals(root)
                        && rules.match(names.treePath(root, file), /* isFolder= */ false)
                                .isPresent()) exposed = exposed.with(naming.apply(file));
            }
            review.add(
                    Finding.Kind.EXCLUDED,
                    exposed,
                    list -> "the last push of " + root + " left out these files, which this would share: " + list,
                    Advice.of("leave them out here too"));
        });
    }
}
