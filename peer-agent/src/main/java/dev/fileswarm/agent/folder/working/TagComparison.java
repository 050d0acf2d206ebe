package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ExpectedLoss;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Compares a folder that is about to be pushed with the version that it would replace.
 *
 * @param signer the name under which this machine pushes
 */
public record TagComparison(ScannedFolder folder, WorkingCopies copies, PeerName signer, Versions versions) {
    /** Looks up what other machines have pushed. */
    public interface Versions {
        /** Empty if no online machine has the index. */
        Optional<Path> indexOf(ArtifactVersion version) throws IOException, InterruptedException;

        /** The artifact's newest versions. */
        List<ArtifactVersion> recent(Reference artifact) throws AgentException, IOException;
    }

    /**
     * Adds a finding if the push would drop something of the tag's version, and returns the versions that the new one builds on. A fresh build
     * is meant to replace that version, whatever it has.
     *
     * @param current null for a new tag
     * @throws AgentException instead of a finding, if the request has {@link Flag#IF_CURRENT}
     */
    Lineage with(@Nullable ArtifactVersion current, PushRequest request, Review review)
            throws AgentException, IOException, InterruptedException {
        FolderHistory history = folder.history();
        Lineage own = history.lineage();
        boolean isPart = !history.parts().isEmpty() && history.lacksPaths();
        if (current == null) {
            if (isPart)
                review.add(
                        Kind.DELETION,
                        folder.path() + " has only a part of " + folder.artifact()
                                + ", so the new version would lack the rest",
                        toUpdate(ofBase()));
            return own;
        }
        Lineage merged = own.union(Lineage.of(current));
        if (current.tree().equals(folder.tree())) return merged;

        if (history.equalsTree(current.tree()) || own.contains(current.number()))
            return buildingOn(merged, current, review);

        boolean isRequired = isPart || request.has(Flag.IF_CURRENT);
        if (!isRequired && !folder.isBuiltOnBy(current) && !hasOtherWriter(current, own))
            return buildingOn(own, current, review);
        Optional<PathList> dropped = droppedFrom(current);
        if (dropped.isPresent() && dropped.get().count() == 0) return buildingOn(merged, current, review);
        if (!isRequired && (wasRolledBackTo(current) || (!request.has(Flag.ATTENDED) && isFreshBuild())))
            return buildingOn(own, current, review);

        String problem = folder.path() + (isPart ? " has only a part of " : " is not based on ") + current.reference()
                + ", which " + current.pushedBy() + " has pushed; "
                + dropped.map(paths -> "pushing it drops what that version has at " + paths.names())
                        .orElse("pushing it drops that version's changes, which no online machine can list");
        Advice remedy = toUpdate(folder.target());
        if (request.has(Flag.IF_CURRENT))
            throw ErrorCode.NOT_CURRENT.exception("nothing was pushed, because " + problem, remedy);
        boolean isCurrentPart = isPart
                && history.parts().stream()
                        .allMatch(part -> part.version().lineage().contains(current.number()));
        review.add(isCurrentPart ? Kind.DELETION : Kind.STALE, problem, remedy);
        return own;
    }

    private boolean isFreshBuild() throws IOException {
        Checkout checkout = folder.checkout();
        return checkout == null || checkout.isRebuilt(folder.index());
    }

    /** Whether the folder has had a later version of this tag. */
    private boolean wasRolledBackTo(ArtifactVersion current) {
        FolderHistory history = folder.history();
        return history.tag().equals(folder.target().selector().toString())
                && !history.parts().isEmpty()
                && history.parts().stream().allMatch(part -> part.version().number() > current.number());
    }

    private Reference ofBase() {
        return folder.artifact().at(new Reference.Tag(folder.history().tag()));
    }

    private Advice toUpdate(Reference tag) {
        List<Part> parts = folder.history().parts();
        String get = "get " + ShellWord.of(tag) + " -o ";
        return parts.isEmpty() || !parts.getLast().path().isEmpty()
                ? Advice.of("to build on that version, make your changes in a download of it: ")
                        .command(get + "FOLDER")
                : Advice.of("to build on that version, update the folder before you push: ")
                        .command(get + ShellWord.of(folder.path().toString()));
    }

    /** Returns the concern if the folder, which is about to become a new artifact, belongs to another one. */
    Optional<String> ofForgottenName() throws IOException {
        return copies.at(folder.path()).stream()
                .findFirst()
                .filter(copy -> !copy.belongsTo(folder.artifact()))
                .map(copy ->
                        folder.path() + " is a working copy of " + copy.state().artifact()
                                + ", but without that name, the push makes the new artifact " + folder.artifact());
    }

    /** This machine's own version, from another folder, may include the changes of others. */
    private boolean hasOtherWriter(ArtifactVersion current, Lineage own) throws AgentException, IOException {
        if (isOthers(current)) return true;
        Lineage theirs = Lineage.of(current);
        if (theirs.size() - theirs.intersection(own).size() <= 1) return false;
        return versions.recent(current.artifact().latest()).stream()
                .anyMatch(version ->
                        theirs.contains(version.number()) && !own.contains(version.number()) && isOthers(version));
    }

    private boolean isOthers(ArtifactVersion version) {
        return !version.pushedBy().equalsIgnoreCase(signer.value());
    }

    /** The weights of a version that the folder's take the place of. None if the version cannot be listed. */
    ExpectedLoss weightsReplacedIn(ArtifactVersion current) throws IOException, InterruptedException {
        if (folder.history().equalsTree(current.tree())) return ExpectedLoss.ofWeights(folder::changes);
        Optional<Path> file = versions.indexOf(current);
        if (file.isEmpty()) return ExpectedLoss.NONE;
        try (TreeIndex theirs = TreeIndex.open(file.get())) {
            return ExpectedLoss.ofWeights(() -> StreamSupport.stream(
                            EntryPair.of(theirs.files(), folder.index().files()).spliterator(), false)
                    .filter(pair -> !pair.isUnchanged()));
        }
    }

    /** The paths at which an update would change the folder, or conflict with it. Empty if the version cannot be listed. */
    private Optional<PathList> droppedFrom(ArtifactVersion current) throws IOException, InterruptedException {
        Optional<Path> file = versions.indexOf(current);
        if (file.isEmpty()) return Optional.empty();
        try (TreeIndex theirs = TreeIndex.open(file.get())) {
            return Optional.of(ScannedFolder.pathsOf(folder.changesIn(theirs)
                    .filter(pair -> !new EntryPair(folder.entryAt(pair.any().path()), pair.next()).isUnchanged())));
        }
    }

    /** Leaving a path out is not deleting it. A push that drops other writers' files that way builds on nothing, so their folders keep them. */
    private Lineage buildingOn(Lineage base, ArtifactVersion current, Review review)
            throws AgentException, IOException {
        if (!folder.hasExclusions()) return base;
        PathList dropped = ScannedFolder.pathsOf(folder.changes()
                .filter(pair -> pair.next() == null
                        && !folder.isOwn(pair.any())
                        && Files.exists(
                                PathNames.current()
                                        .locate(folder.path(), pair.any().path()),
                                LinkOption.NOFOLLOW_LINKS)));
        if (dropped.count() == 0) return base;
        Set<String> writers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        writers.add(current.pushedBy());
        List<ArtifactVersion> known = versions.recent(current.artifact().latest()).stream()
                .filter(version -> base.contains(version.number()))
                .toList();
        known.forEach(version -> writers.add(version.pushedBy()));
        if (known.size() < base.size())
            writers.add(current.owner().toString()); // stands for the authors of pruned versions
        writers.remove(signer.value());
        if (writers.isEmpty()) return base;
        review.add(
                Kind.DELETION,
                "the exclusions of this push drop files of " + current.reference() + " that "
                        + String.join(" or ", writers) + " has pushed: " + dropped.names(),
                Advice.of("narrow the patterns"));
        return Lineage.NONE;
    }
}
