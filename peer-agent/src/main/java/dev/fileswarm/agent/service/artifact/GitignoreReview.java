package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.scan.ExtraEntries;
import dev.fileswarm.agent.content.tree.scan.IgnoreRules;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.service.review.Review;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the files that a {@code .gitignore} lists, in a folder that has no {@link GitignoreAnswer}. */
@NullMarked
public record GitignoreReview(Review review, Path root, ScanOptions options) {
    /** Asks before a checkout is hashed, since what it ignores can be large, and can have links that fail the scan. */
    public static void beforeFirstPush(PushRequest request, Path root, ScanOptions options)
            throws Refusal, IOException, InterruptedException {
        if (options.usesGitignore() != null || !Files.exists(root.resolve(ScanOptions.GITIGNORE))) return;
        Review review = new Review(root.toString(), request.allowed(), Map.of());
        new GitignoreReview(review, root, options).findAll();
        review.enforce("pushed");
    }

    /** Walks the folder, and reads none of its data. */
    public void findAll() throws IOException, InterruptedException {
        List<String> files = new ArrayList<>();
        ExtraEntries.find(List.of(), root, PathFilter.ALL, options, ExtraEntries.Depth.FILES_ONLY, files::add);
        findAmong(files.stream());
    }

    /** Takes paths of files and links. */
    public void findAmong(Stream<String> paths) throws ScanException {
        if (!Files.isDirectory(root)) return;
        IgnoreRules rules = new IgnoreRules(root, options, /* waitsForWriters= */ false);
        PathSample listed = PathSample.NONE;
        for (String path : (Iterable<String>) paths::iterator) {
            if (rules.awaitsAnswer(path, /* isFolder= */ false)) listed = listed.with(path);
        }
        review.add(
                Finding.Kind.GITIGNORED,
                listed,
                names -> ".gitignore lists these files: " + names,
                Advice.of("push --gitignore leaves them out, and push --no-gitignore takes them, now and later"));
    }
}
