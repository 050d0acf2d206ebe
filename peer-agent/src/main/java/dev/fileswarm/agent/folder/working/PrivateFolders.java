package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the private artifacts whose files would be shared with a path. Thread-safe.
 *
 * @param served the private copies that the agent serves, which include those of subscriptions
 * @param isOffered whether this machine offers a content to every machine
 * @param hasReaders whether an artifact is private now, although its folder may have a version from before
 */
public record PrivateFolders(
        PeerName self,
        WorkingCopies copies,
        Supplier<List<Holder>> served,
        Predicate<ContentId> isOffered,
        Predicate<ArtifactId> hasReaders,
        SubscribedFolders subscribed) {
    /** A folder with files of a private artifact, and the index that lists them. */
    public record Holder(ArtifactId artifact, long version, Path path, TreeMetadata files, PathFilter selection) {}

    /** The artifacts that have files at or below a real path. */
    public List<ArtifactId> at(Path path) throws IOException {
        return overlapping(path, 0, below -> Files.exists(PathNames.current().locate(path, below)));
    }

    /** Those that a push to a public artifact would publish, unless an earlier push of the folder has done so. */
    List<ArtifactId> publishedBy(ScannedFolder push) throws IOException {
        long since = copies.at(push.path()).stream()
                .filter(copy ->
                        copy.belongsTo(push.artifact()) && copy.history().lastPush() != null && !isPrivate(copy))
                .mapToLong(copy -> copy.state().sequence())
                .findFirst()
                .orElse(0);
        Stream<ArtifactId> equal = copies.all().stream()
                .filter(copy -> copy.state().sequence() > since && hadPrivately(copy, push.tree()))
                .map(copy -> copy.state().artifact());
        return Stream.concat(
                        overlapping(
                                push.path(),
                                since,
                                below -> push.index().find(below).isPresent())
                                .stream(),
                        equal)
                .distinct()
                .toList();
    }

    Optional<SubscribedFolders.Found> subscribedAt(Path folder) {
        return subscribed
                .at(folder)
                .map(found -> new SubscribedFolders.Found(
                        found.artifact(), found.isPrivate() || hasReaders.test(found.artifact())));
    }

    /** The public artifacts that have a real path. */
    List<ArtifactId> publicArtifactsWith(Path path) throws IOException {
        return copiesAbove(path).stream()
                .filter(copy -> !copy.history().hasPrivateFiles() && overlaps(holderOf(copy, path), path, _ -> false))
                .map(copy -> copy.state().artifact())
                .distinct()
                .toList();
    }

    private List<WorkingCopy> copiesAbove(Path path) throws IOException {
        List<WorkingCopy> found = new ArrayList<>();
        for (Path above = path; above != null; above = above.getParent()) found.addAll(copies.at(above));
        return found;
    }

    /** The newest served copy of each private artifact that has no working copy, such as that of a subscription or an import. */
    Collection<Holder> unrecorded() {
        Set<Path> recorded = recorded().stream().map(WorkingCopy::path).collect(Collectors.toSet());
        return served.get().stream()
                .filter(holder -> !recorded.contains(holder.path()))
                .collect(Collectors.toMap(
                        Holder::artifact,
                        holder -> holder,
                        BinaryOperator.maxBy(Comparator.comparingLong(Holder::version)),
                        TreeMap::new))
                .values();
    }

    /** The private working copies, also those that are missing. */
    List<WorkingCopy> recorded() {
        return copies.all().stream().filter(this::isPrivate).toList();
    }

    private List<ArtifactId> overlapping(Path path, long since, Predicate<String> isShared) throws IOException {
        List<WorkingCopy> candidates = copiesAbove(path);
        copies.current().stream().filter(copy -> copy.path().startsWith(path)).forEach(candidates::add);
        List<Holder> holders = new ArrayList<>();
        for (WorkingCopy copy : candidates) {
            if (!isPrivate(copy)) continue;
            if (since > 0) copy.refresh(); // a synced folder may have changed since then
            if (copy.state().sequence() > since) holders.add(holderOf(copy, path));
        }
        if (since == 0) holders.addAll(served.get());
        return holders.stream()
                .filter(holder -> overlaps(holder, path, isShared))
                .map(Holder::artifact)
                .distinct()
                .toList();
    }

    /** Only a path inside the copy is looked up in its index. */
    private static Holder holderOf(WorkingCopy copy, Path path) {
        if (!copy.path().startsWith(path)) copy.refresh();
        return new Holder(
                copy.state().artifact(),
                copy.history().parts().getLast().version().number(),
                copy.path(),
                copy.baseFiles(),
                PathFilter.ALL);
    }

    private static boolean overlaps(Holder holder, Path path, Predicate<String> isShared) {
        if (holder.path().startsWith(path))
            return holder.path().equals(path)
                    || isShared.test(PathNames.current().treePath(path, holder.path()));
        if (!path.startsWith(holder.path())) return false;
        try (TreeIndex index = holder.files().openIndex()) {
            return index.find(PathNames.current().treePath(holder.path(), path)).isPresent();
        } catch (IOException e) {
            return true; // in doubt, a path inside a private folder is private
        }
    }

    private boolean isPrivate(WorkingCopy copy) {
        return copy.history().hasPrivateFiles() || hasReaders.test(copy.state().artifact());
    }

    private static boolean hadPrivately(WorkingCopy copy, TreeId tree) {
        return copy.history().known().stream()
                .anyMatch(version -> version.isPrivate()
                        && version.size() > 0
                        && version.tree().equals(tree));
    }
}
