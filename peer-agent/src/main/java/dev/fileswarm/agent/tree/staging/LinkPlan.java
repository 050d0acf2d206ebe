package dev.fileswarm.agent.tree.staging;

import dev.fileswarm.agent.tree.BodyRange;
import dev.fileswarm.agent.tree.EntryPair;
import dev.fileswarm.agent.tree.FileIdentity;
import dev.fileswarm.agent.tree.FileStatus;
import dev.fileswarm.agent.tree.TreeEntry;
import dev.fileswarm.agent.tree.TreeIndex;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/** The files that a new copy of a tree shares with the copy of another version, as hard links. */
public final class LinkPlan {
    private final Path base;
    private final KeptFiles kept;

    private LinkPlan(Path base, KeptFiles kept) {
        this.base = base;
        this.kept = kept;
    }

    /**
     * Selects the files that have the same path, content and mode in both versions, and have not changed in the base.
     *
     * @param base the root of the other copy, which is of the same kind: a folder or a single file
     */
    public static LinkPlan make(TreeIndex index, Path base, FormerVersion former) throws IOException {
        KeptFiles kept = new KeptFiles(index, base, former);
        for (EntryPair pair : EntryPair.of(former.index().entries(), index.entries())) {
            if (pair.former() instanceof TreeEntry.File before
                    && pair.next() instanceof TreeEntry.File after
                    && pair.isUnchanged()
                    && isAsRecorded(BodyRange.locate(index, base, before), before, former)) {
                kept.add(after, before);
            }
        }
        return new LinkPlan(base, kept);
    }

    private static boolean isAsRecorded(Path path, TreeEntry.File file, FormerVersion former) throws IOException {
        Optional<FileIdentity> recorded = former.identities().get(file.number());
        try {
            FileStatus status = FileStatus.of(path, LinkOption.NOFOLLOW_LINKS);
            return status.isExecutable() == file.isExecutable()
                    && recorded.filter(identity -> identity.matches(status.identity()))
                            .isPresent();
        } catch (FileSystemException e) {
            return false;
        }
    }

    public KeptFiles kept() {
        return kept;
    }

    public UntouchedFiles untouched() {
        return new UntouchedFiles(kept.numbers(), new BitSet(), base);
    }

    /** Links the kept files into a staged tree whose folders exist. Copies them where the file system refuses a link. */
    static void apply(TreeIndex index, BitSet kept, Path base, StagingFolder staging) throws IOException {
        for (TreeEntry.File file : index.files()) {
            if (!kept.get(file.number())) continue;
            Path source = BodyRange.locate(index, base, file);
            Path staged = BodyRange.locate(index, staging.content(), file);
            if (staging.isResumed()) Files.deleteIfExists(staged);
            try {
                Files.createLink(staged, source);
            } catch (FileSystemException | UnsupportedOperationException e) {
                Files.copy(source, staged, LinkOption.NOFOLLOW_LINKS);
                StagedFiles.sync(staged);
            }
        }
    }
}
