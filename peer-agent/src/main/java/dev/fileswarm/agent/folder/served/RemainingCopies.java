package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the copies from which other machines can still download what the user has withdrawn. Reads the store, so an agent may be running. */
public final class RemainingCopies {
    private RemainingCopies() {}

    /** Returns one sentence for each artifact, with the command that ends its serving. */
    public static List<Advice> describe(Path storeFolder, List<String> words, List<Share> withdrawn)
            throws IOException {
        Set<String> references = withdrawn.stream().map(Share::name).collect(Collectors.toSet());
        List<Path> paths = Stream.concat(
                        words.stream().filter(word -> PathNames.current().isAbsolute(word)),
                        withdrawn.stream().map(Share::path))
                .map(Path::of)
                .toList();
        Map<ArtifactId, Advice> byArtifact = new TreeMap<>();
        for (ServedCopyFolder folder : StoredTrees.recorded(storeFolder)) {
            ServedCopy copy = StoredTrees.load(folder).findFirst().orElse(null);
            if (copy == null || copy.isMissing() || byArtifact.containsKey(copy.artifact())) continue;
            Optional<String> finding = references.contains(copy.reference().toString())
                            || words.stream().anyMatch(copy::isNamedBy)
                    ? Optional.of(copy.reference() + " is still served from "
                            + (copy.origin() == ServedCopy.Origin.SNAPSHOT
                                    ? "a snapshot"
                                    : Printable.escaped(copy.path()))
                            + "; to end that: ")
                    : firstInside(copy, folder, paths)
                            .map(path -> Printable.escaped(path.toString()) + " is still served as part of "
                                    + copy.reference() + "; push that folder without it, or stop serving all of it: ");
            finding.ifPresent(text -> byArtifact.put(
                    copy.artifact(), Advice.of(text).command("withdraw " + ShellWord.of(copy.artifact()))));
        }
        return List.copyOf(byArtifact.values());
    }

    private static Optional<Path> firstInside(ServedCopy copy, ServedCopyFolder folder, List<Path> paths) {
        Path root = Path.of(copy.path());
        List<Path> inside = paths.stream()
                .filter(path -> path.startsWith(root) && !path.equals(root))
                .toList();
        if (inside.isEmpty()) return Optional.empty();
        PathFilter selection = copy.selection();
        try (TreeIndex index = folder.metadata().openIndex()) {
            return inside.stream()
                    .filter(path -> index.findTyped(PathNames.current().treePath(root, path))
                            .filter(selection::selects)
                            .isPresent())
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty(); // a copy without its index serves nothing
        }
    }
}
