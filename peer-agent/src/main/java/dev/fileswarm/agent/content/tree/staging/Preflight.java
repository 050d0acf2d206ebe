package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Inodes;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.content.tree.NameCollision;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.compare.NameAliases;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds out before the first byte is fetched whether a file system can hold a tree. */
public final class Preflight {
    private static final int MAX_PATH_BYTES = Disk.current().maxPathBytes();

    /** Common file systems allocate files and folders in blocks of this size. */
    private static final int ALLOCATION_BYTES = 4096;

    /** Confirming each collision reads its folder's part of the index. */
    private static final int MAX_COLLISIONS = 20;

    private Preflight() {}

    static void check(TreeIndex index, PathFilter filter, StagingFolder staging) throws IOException {
        requireNoHome(index, staging);
        int roomForPath = MAX_PATH_BYTES - utf8Length(staging.content().toString()) - 1;
        long neededBytes = 0;
        long neededInodes = 0;
        Volume volume = new Volume(staging.path());
        for (TreeEntry entry : filter.entriesOf(index)) {
            if (utf8Length(entry.path()) > roomForPath) throw pathTooLong(entry, staging);
            volume.requireName(entry.path());
            if (entry instanceof TreeEntry.File file) volume.requireFileSize(entry.path(), file.sizeBytes());
            if (entry instanceof TreeEntry.Link && Ability.SYMBOLIC_LINKS.isAvailable())
                volume.requireSymbolicLinks(entry.path());
            long sizeBytes = switch (entry) {
                case TreeEntry.File file -> file.sizeBytes();
                case TreeEntry.Folder _ -> ALLOCATION_BYTES;
                case TreeEntry.Link _ -> 0;
            };
            neededBytes += Math.ceilDiv(sizeBytes, ALLOCATION_BYTES) * ALLOCATION_BYTES;
            neededInodes++;
        }
        // The engine checks the room for what a resumed download still lacks.
        if (!staging.isResumed()) {
            DiskRoom.require(staging.parent(), neededBytes);
            Inodes.require(staging.parent(), neededInodes);
        }
        requireDistinctNames(index, staging);
    }

    /** A publisher must not write the settings or the pinned keys of a home that is in the target. */
    private static void requireNoHome(TreeIndex index, StagingFolder staging) throws StoreException {
        Path home = staging.parent().resolve(Folders.VOLUME_HOME);
        if (!Files.exists(home) || index.find(Folders.VOLUME_HOME).isEmpty()) return;
        throw new StoreException(
                StoreException.Kind.NAME_REFUSED,
                home,
                "the artifact contains " + Folders.VOLUME_HOME + ", which could overwrite the home " + home,
                "ask the publisher to leave it out");
    }

    /** Looks at the whole tree, since the check that links stay inside it assumes that its names are distinct. */
    private static void requireDistinctNames(TreeIndex index, StagingFolder staging) throws IOException {
        Path probe = Files.createDirectory(staging.scratch());
        boolean foldsCase = isSameName(probe, "a", "A");
        boolean foldsNormalization = isSameName(probe, "\u00e9", "e\u0301");
        Folders.deleteRecursively(probe);
        Optional<NameCollision> collision = index.firstCollision(foldsCase, foldsNormalization);
        if (collision.isPresent()) throw wouldMerge(collision.get(), staging.parent());
    }

    /** An existing folder can seem to have both of two such names, in which case nothing is staged. This check only reads. */
    public static void requireUnmerged(TreeIndex index, Path target) throws IOException {
        NameAliases aliases = new NameAliases(target);
        for (NameCollision collision :
                index.collisions(/* byCase= */ true, /* byNormalization= */ true, MAX_COLLISIONS)) {
            if (aliases.areOneEntry(collision.first(), collision.second())) throw wouldMerge(collision, target);
        }
    }

    private static StoreException wouldMerge(NameCollision collision, Path folder) {
        return new StoreException(
                StoreException.Kind.NAME_REFUSED,
                folder,
                "the file system of " + folder + " would merge "
                        + TreePaths.quote(collision.first()) + " and "
                        + TreePaths.quote(collision.second()) + ", since it ignores "
                        + (collision.kind() == NameCollision.Kind.CASE ? "case" : "Unicode normalization"),
                "choose a folder on another file system (--into DIR), or ask the publisher to rename one of them");
    }

    private static boolean isSameName(Path folder, String name, String variant) throws IOException {
        try {
            Files.createFile(folder.resolve(name));
            return Files.exists(folder.resolve(variant));
        } catch (InvalidPathException e) {
            return false; // a locale that cannot encode the name cannot create it under either spelling
        }
    }

    private static StoreException pathTooLong(TreeEntry entry, StagingFolder staging) {
        return new StoreException(
                StoreException.Kind.NAME_REFUSED,
                staging.parent(),
                "the path " + TreePaths.quote(entry.path()) + " would be longer than " + MAX_PATH_BYTES + " bytes in "
                        + staging.parent(),
                "choose a shorter folder (--into DIR) or name (-o NAME), or leave the path out with --exclude");
    }

    private static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
