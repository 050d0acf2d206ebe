package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.ExcerptWriter;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TarOutput;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.staging.AssembledTree;
import dev.fileswarm.agent.content.tree.staging.ModeLimits;
import dev.fileswarm.agent.content.tree.staging.UpdatePlan;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Some files of an artifact that are to be restored.
 *
 * @param reference names them for the user
 * @param index a view with the target as its root, whose body need not be that of any version
 * @param modes the most permissions that the files may get
 */
record Excerpt(
        HeldFiles held, Reference reference, boolean isPrivate, TreeIndex index, PathFilter filter, FormerModes modes)
        implements Closeable {
    private interface IndexSource {
        void write(Path file) throws AgentException, IOException;
    }

    /** What a request selects. */
    static Excerpt of(HeldFiles held, TreeRequest tree) throws AgentException, IOException {
        PathFilter filter = UserInput.parse(
                () -> PathFilter.of(tree.include(), tree.exclude()),
                ErrorCode.BAD_PATTERN,
                "patterns have the syntax of .gitignore");
        // A path with accents may be spelled otherwise in the tree.
        String narrowed = Spellings.of(tree.path()).size() == 1 ? tree.path() : "";
        TreeIndex view = open(tree.path(), tree.reference(), file -> {
            if (!held.timeline().writeIndex(tree.id(), narrowed, file))
                throw ErrorCode.INTEGRITY.exception(
                        "history's record of " + tree.reference() + " is damaged",
                        Advice.of("its files can still be restored by their ids: ")
                                .command("versions "
                                        + ShellWord.of(tree.artifact() + "/"
                                                + (tree.path().isEmpty() ? "PATH" : tree.path()))));
        });
        return of(held, tree, view, filter.within(view));
    }

    /** The same with an index that is at hand. */
    static Excerpt of(HeldFiles held, TreeRequest tree, TreeIndex view, PathFilter filter) {
        return new Excerpt(
                held,
                tree.reference(),
                tree.scope().isPrivate(),
                view,
                filter,
                FormerModes.ofVersion(held.records(), tree.version()));
    }

    /** Entries of any versions, in index order, seen from a path. */
    static Excerpt of(
            HeldFiles held, Collection<? extends TreeEntry> entries, String root, boolean isPrivate, FormerModes modes)
            throws AgentException, IOException {
        TreeIndex view = open(root, held.artifact().latest(), file -> {
            try (ExcerptWriter out = new ExcerptWriter(file, /* isSingleFile= */ false)) {
                for (TreeEntry entry : entries) out.add(entry);
                out.finish();
            }
        });
        return new Excerpt(held, held.artifact().latest(), isPrivate, view, PathFilter.ALL.within(view), modes);
    }

    /** The index is written outside the home, which may be full. */
    private static TreeIndex open(String root, Reference reference, IndexSource source)
            throws AgentException, IOException {
        Path file = Files.createTempFile("fileswarm-history", "");
        try {
            source.write(file);
            TreeIndex whole = TreeIndex.open(file);
            try {
                return TreeProblems.viewAt(whole, root, reference);
            } catch (AgentException e) {
                whole.close();
                throw e.reworded(
                        String.valueOf(e.getMessage()),
                        Advice.of("see which versions have it: ")
                                .command("versions " + ShellWord.of(reference.artifact() + "/" + root)));
            }
        } finally {
            Files.delete(file);
        }
    }

    Stream<TreeEntry.File> files() {
        return filter.filesOf(index);
    }

    /** The files that a plan writes, or all without a plan. */
    Stream<TreeEntry.File> written(@Nullable UpdatePlan plan) {
        return (plan == null ? filter : plan.untouched().written(filter)).filesOf(index);
    }

    /** Those of them that cannot be had. */
    Stream<TreeEntry.File> missing(@Nullable UpdatePlan plan) {
        return written(plan).filter(file -> !held.has(index.outer(file)));
    }

    /** Fetches those of them that only other members have. */
    void borrow(@Nullable UpdatePlan plan, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        held.borrow(written(plan).map(index::outer), listener);
    }

    /**
     * The same for a target in the synced folder, without the files that are there already. It also lacks the files that this machine does
     * not take, unless it takes none of them, since then those are what the user asks for.
     */
    Excerpt fitted(Path target) throws AgentException, IOException {
        TeamFiles team =
                held.team().filter(synced -> target.startsWith(synced.folder())).orElse(null);
        if (team == null) return this;
        String root = PathNames.current().treePath(team.folder(), target);
        PathFilter selection = team.selection().filter();
        UnaryOperator<TreeEntry.File> inFolder = file -> new TreeEntry.File(
                index.isSingleFile() ? root : TreePaths.child(root, file.path()),
                file.isExecutable(),
                file.content(),
                0,
                0);
        Predicate<TreeEntry.File> isSelected = file -> selection.selects(file.path(), /* isFolder= */ false);
        boolean takesSome = root.isEmpty() || files().map(inFolder).anyMatch(isSelected);
        if (!takesSome && files().map(inFolder).anyMatch(file -> wouldConflict(team, file)))
            throw ErrorCode.FILE_REFUSED.exception(
                    "nothing was restored, because " + TreePaths.quote(root)
                            + " lies outside this machine's part, and the other members have newer files there",
                    "to look at the earlier state, save it outside the synced folder (-o FOLDER); to restore it for everyone, add it to this machine's part first");
        // The members have had these files, and each gives what it receives its usual permissions.
        FormerModes shared = modes.equals(FormerModes.UNKNOWN) ? FormerModes.SHARED : modes;
        if (index.isSingleFile()) return new Excerpt(held, reference, isPrivate, index, filter, shared);
        if (takesSome && team.selection().hasPatterns()) refuseMovesIntoPart(selection, inFolder);
        BitSet omitted = new BitSet();
        files().forEach(file -> {
            TreeEntry.File there = inFolder.apply(file);
            if ((takesSome && !isSelected.test(there)) || held.isInPlace(team.folder(), there))
                omitted.set(file.number());
        });
        PathFilter base = root.isEmpty() && filter.hasNoPatterns() ? selection : filter;
        return new Excerpt(held, reference, isPrivate, index, base.without(omitted), shared);
    }

    /** Such a file would count as one that came later, and would not come back under its former name either. */
    private void refuseMovesIntoPart(PathFilter part, UnaryOperator<TreeEntry.File> inFolder)
            throws AgentException, IOException {
        if (!(reference.selector() instanceof Reference.Version version)) return;
        Set<String> sources = MovesIntoPart.since(version.number(), part, held.timeline());
        Optional<String> moved = files().map(file -> inFolder.apply(file).path())
                .filter(sources::contains)
                .findFirst();
        if (moved.isPresent())
            throw ErrorCode.FILE_REFUSED.exception(
                    "the restore would lose " + TreePaths.quote(moved.get())
                            + ", which has moved into this machine's part since then",
                    "name the moved folder by its present name, or restore on a machine that takes the whole folder");
    }

    /** A file that replaces one which this machine has never had is a conflict for the sync. */
    private boolean wouldConflict(TeamFiles team, TreeEntry.File file) {
        return held.timeline().findLast(file.path()).orElse(null) instanceof TreeEntry.File newest
                && !newest.content().equals(file.content())
                && Files.notExists(PathNames.current().locate(team.folder(), file.path()), LinkOption.NOFOLLOW_LINKS);
    }

    void requireFiles(@Nullable UpdatePlan plan) throws AgentException {
        PathList.Builder paths = new PathList.Builder();
        PathList.Builder evicted = new PathList.Builder();
        missing(plan).forEach(file -> (held.wasEvicted(index.outer(file)) ? evicted : paths).add(file.path()));
        List<String> lacks = new ArrayList<>();
        if (evicted.build().count() > 0)
            lacks.add(evicted.build().names(PathList.MAX_NOTED) + " (gone for want of room)");
        if (paths.build().count() > 0) lacks.add(paths.build().names(PathList.MAX_NOTED));
        if (lacks.isEmpty()) return;
        List<Path> absent = paths.build().count() > 0 ? held.timeline().missingShelves() : List.of();
        String remedy = absent.isEmpty()
                ? ""
                : "history has files in " + absent.getFirst()
                        + ", which is missing: connect its disk, or move it back; or ";
        if (held.team().isPresent())
            throw ErrorCode.NOT_IN_HISTORY.exception(
                    "nothing was restored, because no member that is online can give this machine some files of "
                            + reference + ": " + String.join(", and ", lacks)
                            + held.team().get().limits(),
                    remedy + "leave them out with --exclude");
        throw ErrorCode.NOT_IN_HISTORY.exception(
                "this machine's history lacks files of " + reference + ": " + String.join(", and ", lacks),
                remedy + "restore them on another machine that had that version, or leave them out with --exclude");
    }

    /** The caller places and closes the result. */
    AssembledTree assemble(
            Path target, @Nullable UpdatePlan plan, @Nullable Umask umask, ModeLimits limits, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        AssembledTree tree = new AssembledTree(index, filter, target, plan, umask, limits);
        try {
            tree.<AgentException>fill((file, staged) -> held.write(index.outer(file), staged), progress);
            return tree;
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            tree.close();
            throw e;
        }
    }

    /** Writes a file's bytes, or a tar stream that has the files in a folder of this name. */
    void stream(String name, OutputStream out) throws AgentException, IOException {
        ModeLimits limits = modes.limits(index, null);
        TarOutput tar = index.isSingleFile() ? null : new TarOutput(index, filter, name, limits::of, out);
        for (Iterator<TreeEntry.File> rest = files().iterator(); rest.hasNext(); ) {
            if (tar != null) tar.skipToFile();
            held.write(index.outer(rest.next()), tar == null ? out : tar);
        }
        if (tar != null) tar.finish();
    }

    @Override
    public void close() throws IOException {
        index.close();
    }
}
