package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * What the words of {@code withdraw} would end, and which guests' links end with it. A link cannot be left to fail by itself, because the
 * gateway would go on delivering its files from history or from other machines.
 *
 * @param paths the words that are paths
 * @param files the offered and downloaded files that go
 * @param keptOffers the offers that stay
 * @param versions the served and watched versions that go
 * @param keptVersions the served versions that stay
 */
@NullMarked
record Withdrawal(
        List<Path> paths, List<Share> files, List<Share> keptOffers, List<Share> versions, List<Share> keptVersions) {

    boolean ends(GuestLinkRecord link) {
        if (link.drop() != null) return endsUploadsTo(link.drop().folder());
        return link.tree() != null ? endsLinkTo(link.tree()) : endsLinkToFile(link);
    }

    private boolean endsLinkToFile(GuestLinkRecord link) {
        return files.stream().anyMatch(file -> link.root().contains(file.content()))
                && keptOffers.stream()
                        .noneMatch(offer -> link.root().containsAll(List.of(offer.content(), offer.name())));
    }

    /** The newest version takes with it the links that follow a tag, and those to earlier versions that only history has. */
    private boolean endsLinkTo(GuestLinkRecord.Tree tree) {
        ArtifactId artifact = tree.version().artifact();
        if (tree.tag() != null) return takesNewest(artifact);
        long number = tree.version().number();
        return numbersOf(keptVersions, artifact).noneMatch(kept -> kept == number)
                && (takesNewest(artifact) || numbersOf(versions, artifact).anyMatch(gone -> gone == number));
    }

    private boolean endsUploadsTo(Path folder) {
        return paths.stream().anyMatch(folder::startsWith)
                || versions.stream()
                        .anyMatch(version -> folder.startsWith(version.path())
                                && keptVersions.stream()
                                        .noneMatch(kept -> kept.path().equals(version.path())));
    }

    private boolean takesNewest(ArtifactId artifact) {
        return numbersOf(versions, artifact).max().orElse(0)
                > numbersOf(keptVersions, artifact).max().orElse(0);
    }

    /** A version's share is named by its reference. */
    private static LongStream numbersOf(List<Share> shares, ArtifactId artifact) {
        return shares.stream()
                .map(share -> Reference.parse(share.name()))
                .filter(reference -> artifact.equals(reference.artifact()))
                .mapToLong(reference -> ((Reference.Version) reference.selector()).number());
    }
}
