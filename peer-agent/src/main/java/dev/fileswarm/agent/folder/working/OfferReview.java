package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.IgnoreRules;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import dev.fileswarm.agent.content.tree.scan.LikelySecrets;
import dev.fileswarm.agent.content.tree.scan.MissingShards;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The checks of an offer to every machine. Thread-safe. */
@NullMarked
public record OfferReview(PrivateFolders privateFolders) {
    /**
     * Refuses, or else remembers what the request allows.
     *
     * @param filesByOperand the files that are about to be offered, by the file or folder that the user has named
     */
    public void enforce(OfferRequest request, Map<Path, List<Path>> filesByOperand)
            throws Refusal, IOException, InterruptedException {
        LikelySecrets secrets = new LikelySecrets();
        IncompleteFiles incomplete = new IncompleteFiles();
        Map<Path, List<Path>> filesByFolder = new TreeMap<>();
        Map<ArtifactId, PathSample> byArtifact = new TreeMap<>();
        for (Map.Entry<Path, List<Path>> operand : filesByOperand.entrySet()) {
            Path named = operand.getKey();
            // The offer itself refuses anything else, and Fileswarm's own files, which no answer allows.
            if (!Files.isDirectory(named) && !Files.isRegularFile(named, LinkOption.NOFOLLOW_LINKS)) continue;
            if (!Files.isDirectory(named) && OwnFiles.hold(RealPaths.of(named))) continue;
            secrets.examine(named, operand.getValue());
            if (!request.watch()) operand.getValue().forEach(incomplete::examine); // a watch waits for them
            if (!request.watch())
                filesByFolder
                        .computeIfAbsent(
                                Files.isDirectory(named) ? named : named.resolveSibling(""), _ -> new ArrayList<>())
                        .addAll(operand.getValue());
            for (ArtifactId artifact : privateFolders.at(RealPaths.of(named)))
                byArtifact.put(
                        artifact,
                        byArtifact.getOrDefault(artifact, PathSample.NONE).with(named.toString()));
        }

        Allowances allowances = privateFolders.copies().allowances();
        Review review = allowances.reviewOffer(request.allowed());
        byArtifact.forEach((artifact, paths) -> review.add(
                Kind.PRIVATE,
                paths,
                names -> "offering " + names + " lets every machine read files of the private " + artifact,
                Advice.of("leave them out, or offer them with --readers")));
        List<Path> elsewhere = filesByOperand.entrySet().stream()
                .filter(operand -> byArtifact.values().stream()
                        .noneMatch(
                                paths -> paths.paths().contains(operand.getKey().toString())))
                .flatMap(operand -> operand.getValue().stream())
                .toList();
        PrivateContents.find(review, privateFolders, elsewhere);
        filesByOperand.forEach((named, files) -> KeptBack.find(
                review,
                privateFolders.copies().current().stream(),
                RealPaths.ofOrSame(named),
                /* isMeant= */ false,
                files::stream,
                Path::toString));
        review.add(
                Kind.GITIGNORED,
                ignoredAmong(filesByOperand),
                names -> "an ignore file lists these files: " + names,
                Advice.of("name only the others, or push the folder"));
        review.addSecrets(
                "machine", secrets.credentials(), secrets.restricted(), "leave them out, or offer them with --readers");
        review.addIncomplete(incomplete.found());
        List<String> missingShards = filesByFolder.entrySet().stream()
                .flatMap(folder -> MissingShards.among(folder.getKey(), folder.getValue()).stream())
                .toList();
        review.addMissingShards(new PathSample(missingShards.size(), missingShards));
        review.enforce("offered");
        allowances.rememberOffer(review);
    }

    private static PathSample ignoredAmong(Map<Path, List<Path>> filesByOperand) throws ScanException {
        PathSample listed = PathSample.NONE;
        for (Map.Entry<Path, List<Path>> operand : filesByOperand.entrySet()) {
            Path root = RealPaths.ofOrSame(operand.getKey());
            IgnoreRules rules = new IgnoreRules(root, ScanOptions.DEFAULT, /* waitsForWriters= */ false);
            for (Path file : operand.getValue()) {
                if (file.startsWith(root)
                        && !file.equals(root)
                        && rules.awaitsAnswer(PathNames.current().treePath(root, file), /* isFolder= */ false))
                    listed = listed.with(file.toString());
            }
        }
        return listed;
    }
}
