package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds and withdraws the copies that the words of {@code withdraw} name. Thread-safe. */
public record NamedTrees(SharedTrees trees) {
    /** Returns the words of {@code withdraw} that name no copy, for a home whose agent is not running. */
    public static List<String> namingNoStoredTree(Path storeFolder, List<String> words) throws IOException {
        List<ServedCopy> copies = stored(storeFolder);
        return words.stream()
                .filter(word -> copies.stream().noneMatch(copy -> copy.isNamedBy(word)))
                .toList();
    }

    /** Returns the references of a home's copies that the words name, including the snapshots that they would leave alone. */
    public static List<String> referencesNamedBy(Path storeFolder, List<String> words) throws IOException {
        return stored(storeFolder).stream()
                .filter(copy -> words.stream().anyMatch(copy::isNamedBy))
                .map(copy -> copy.reference().toString())
                .toList();
    }

    private static List<ServedCopy> stored(Path storeFolder) throws IOException {
        List<ServedCopy> copies = new ArrayList<>(StoredTrees.list(storeFolder));
        for (ServedCopyFolder folder : ServedCopyFolder.list(storeFolder))
            folder.pending().ifPresent(copies::add);
        return copies;
    }

    /** Whether a word of {@code withdraw} names a copy. */
    public boolean has(String word) {
        return copies().anyMatch(copy -> copy.isNamedBy(word));
    }

    Stream<ServedCopy> copies() {
        return Stream.concat(
                trees.all().stream().map(SharedTree::copy),
                trees.pending().newestFirst().stream().map(PendingCopies.Entry::copy));
    }

    /** The copies that a withdrawal ends, and all others. */
    public record Split(List<Share> withdrawn, List<Share> kept) {}

    /** Changes nothing. A watch that ends takes with it all that it has pushed in place. */
    public Split split(List<String> words, List<Share> endingWatches) {
        Predicate<ServedCopy> isOfWatch = copy -> copy.origin() == ServedCopy.Origin.PUSHED
                && endingWatches.stream()
                        .anyMatch(watch -> watch.path().equals(copy.path())
                                && copy.isOf(Reference.parse(watch.name()).withSelector(Reference.Tag.LATEST)));
        List<Share> withdrawn = new ArrayList<>();
        List<Share> kept = new ArrayList<>();
        copies().forEach(copy ->
                (copy.isWithdrawnBy(words) || isOfWatch.test(copy) ? withdrawn : kept).add(copy.toShare()));
        return new Split(withdrawn, kept);
    }

    /**
     * Stops serving the copies that the words name. Pushed and downloaded files are not touched. A snapshot is deleted, and
     * may be the last copy of its version, so a path or a bare name leaves it alone.
     */
    public List<Share> withdraw(List<String> words) {
        return withdrawIf(copy -> copy.isWithdrawnBy(words));
    }

    /** Stops serving a version or an artifact that has been removed. */
    void withdrawRemoved(Reference removed) {
        withdrawIf(copy -> copy.isOf(removed));
    }

    private List<Share> withdrawIf(Predicate<ServedCopy> condition) {
        List<Share> withdrawn = new ArrayList<>();
        trees.pending().discard(entry -> condition.test(entry.copy())).forEach(copy -> withdrawn.add(copy.toShare()));
        for (SharedTree tree : trees.all()) {
            ServedCopy copy = tree.copy();
            if (!condition.test(copy)) continue;
            if (copy.isDownloaded()) trees.withdrawals().add(copy.tree(), tree.realRoot());
            trees.remove(tree);
            withdrawn.add(copy.toShare());
        }
        return withdrawn;
    }

    /** Fails if the words name a snapshot, which {@link #withdraw} has left alone. */
    public void requireNoSnapshot(List<String> words) throws AgentException {
        for (ServedCopy copy : copies().toList()) {
            if (words.stream().noneMatch(copy::isNamedBy)) continue;
            throw ErrorCode.BAD_REFERENCE.exception(
                    copy.reference() + " is served from a snapshot, which withdrawing deletes",
                    "to confirm, name it as " + copy.reference() + ", or all its versions as " + copy.artifact());
        }
    }
}
