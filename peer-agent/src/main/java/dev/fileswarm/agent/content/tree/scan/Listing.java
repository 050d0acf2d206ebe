package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.IndexWriter;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TimestampGuard;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The first pass of a scan. It writes a draft: an index with placeholders for the hashes. The draft fixes the body's layout,
 * and lets links, names and limits be checked before any file is hashed.
 */
final class Listing implements FolderWalk.Visitor {
    /** Valid for a content of any size, even an empty one. */
    private static final Digest PLACEHOLDER = MerkleTree.emptyRoot();

    private static final int READ_BY_ALL = 0444;

    private final Source source;
    private final ScanOptions options;
    private final IndexWriter draft;
    private final FileIdentityTable identities;
    private final TimestampGuard timestamps = new TimestampGuard();
    private final Map<LeftOutReason, PathSample> leftOut = new EnumMap<>(LeftOutReason.class);
    private final LeftOut.Builder byRules = new LeftOut.Builder();
    private final LikelySecrets secrets = new LikelySecrets();
    private final SecretSearch search;
    private final IncompleteFiles incomplete = new IncompleteFiles();
    private final MissingShards shards = new MissingShards();
    private final LateChanges lateChanges;
    private final SecondLook secondLook;
    private final CarriedEntries carried;
    private final Modes.Builder modes = new Modes.Builder();
    /** The folders that lead to the current entry, outermost first. */
    private final List<FileStatus> parents = new ArrayList<>();

    private String lastScreenedOut = "";
    private int entryCount;
    private int linkCount;
    private long totalPathBytes;

    private Listing(Source source, ScanOptions options, IndexWriter draft, FileIdentityTable identities) {
        this.source = source;
        this.options = options;
        this.draft = draft;
        this.identities = identities;
        this.search = new SecretSearch(source, secrets);
        this.lateChanges = new LateChanges(source, options);
        this.secondLook = new SecondLook(source, options);
        this.carried = new CarriedEntries(options.carried(), this::addCarried);
    }

    /** Lists the source into a draft, and records the identity of every file. */
    static Listing write(Source source, ScanOptions options, Path draftFile, FileIdentityTable identities)
            throws IOException, InterruptedException {
        if (source.status().kind() == FileStatus.Kind.SPECIAL) {
            throw ScanException.notShareable(source.root(), "it is a socket, a device or a pipe");
        }
        if (source.root().getFileName() != null && options.ownFiles().test(source.root())) {
            throw ScanException.notShareable(source.root(), "it is one of Fileswarm's own files");
        }
        try (IndexWriter draft = new IndexWriter(draftFile, !source.isFolder())) {
            Listing listing = new Listing(source, options, draft, identities);
            if (source.isFolder()) {
                listing.parents.add(source.status());
                listing.modes.add("", source.status());
                FolderWalk.walk(source, options, options.screen().cache(), listing);
                listing.carried.finish();
            } else {
                listing.parents.add(FileStatus.of(source.root().resolveSibling(".")));
                listing.secrets.expectOpenFile();
                listing.entry(source.name(), source.root(), source.status());
            }
            draft.finish(PLACEHOLDER);
            return listing;
        }
    }

    LateChanges lateChanges() {
        return lateChanges;
    }

    SecondLook secondLook() {
        return secondLook;
    }

    TimestampGuard timestamps() {
        return timestamps;
    }

    SecretSearch search() {
        return search;
    }

    Modes modes() {
        return modes.build(/* isTypical= */ true);
    }

    /** Checks the links of the finished draft, and sums it up. The secrets follow {@linkplain #withSecrets later}. */
    ScanSummary review(TreeIndex index) throws ScanException {
        List<TreeEntry.Link> outside =
                linkCount == 0 ? List.of() : index.outsideLinks(ScanException.MAX_OTHER_LINKS + 2);
        if (!outside.isEmpty() && options.links() != SymbolicLinkPolicy.KEEP_OUTSIDE) {
            TreeEntry.Link first = outside.getFirst();
            throw ScanException.outsideLink(
                    source.locate(first.path()),
                    first.target(),
                    outside.stream().skip(1).map(TreeEntry.Link::path).toList());
        }
        return new ScanSummary(
                index.isSingleFile(),
                index.fileCount(),
                index.entryCount() - index.fileCount() - linkCount,
                linkCount,
                index.totalFileBytes(),
                Collections.unmodifiableMap(leftOut),
                PathSample.NONE,
                PathSample.NONE,
                incomplete.found(),
                shards.find(source, index),
                PathSample.NONE,
                index.collisions(/* byCase= */ true, /* byNormalization= */ true, PathSample.MAX_PATHS),
                !outside.isEmpty());
    }

    /** Call this once the {@linkplain #search search} is finished. */
    ScanSummary withSecrets(ScanSummary summary) {
        return summary.withSecrets(secrets.credentials(), secrets.restricted());
    }

    @Override
    public void entry(String path, Path location, FileStatus status) throws IOException {
        modes.add(path, status);
        switch (options.screen().choose(path, location, status)) {
            case ScanScreen.Plain.TAKE -> add(path, location, status);
            case ScanScreen.Plain.LEAVE_OUT -> {
                lastScreenedOut = path;
                leftOut(path, LeftOutReason.UNFINISHED);
            }
            case ScanScreen.StandIn(Path file) -> {
                source.standIns().put(path, file);
                add(path, file, FileStatus.of(file));
            }
        }
    }

    @Override
    public boolean enters(String path) {
        return !path.equals(lastScreenedOut);
    }

    @Override
    public void desktopFile(String path, Path location, FileStatus status) throws IOException {
        if (options.screen().keepsDesktopFile(path, status)) entry(path, location, status);
        else leftOut(path, LeftOutReason.DESKTOP_FILE);
    }

    private void add(String path, Path location, FileStatus status) throws IOException {
        if (++entryCount > TreeLimits.MAX_ENTRIES) {
            throw ScanException.overLimit(source.root(), "it has more than " + TreeLimits.MAX_ENTRIES + " entries");
        }
        requireLength(TreePaths.name(path), "name", TreeLimits.MAX_NAME_BYTES, location);
        countPathBytes(requireLength(path, "path", TreeLimits.MAX_PATH_BYTES, location));
        boolean wasExecutable = carried.reach(path, status.kind() == FileStatus.Kind.FOLDER);
        switch (status.kind()) {
            case FOLDER -> draft.addFolder(path);
            case FILE -> addFile(path, location, status, wasExecutable || status.isExecutable());
            case LINK -> addLink(path, location);
            case SPECIAL -> throw new IllegalArgumentException("a tree cannot hold " + location);
        }
        secondLook.noteListed(status);
        int depth = 1;
        for (int at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1)) depth++;
        parents.subList(depth, parents.size()).clear();
        secrets.examine(path, status, parents.getLast(), /* isAtTop= */ depth == 1);
        if (status.kind() == FileStatus.Kind.FOLDER) parents.add(status);
        else shards.examine(path, location);
        lateChanges.noteListed(path);
    }

    @Override
    public void invalidName(String lossyPath, Path location) throws ScanException {
        Optional<String> problem = PathNames.current().problemWith(String.valueOf(location.getFileName()));
        throw problem.isPresent()
                ? ScanException.notShareable(location, problem.get())
                : ScanException.invalidName(location, "name");
    }

    @Override
    public void leftOut(String path, LeftOutReason reason) {
        lateChanges.noteListed(path);
        leftOut.put(reason, leftOut.getOrDefault(reason, PathSample.NONE).plus(path));
    }

    @Override
    public void entered(List<String> names, Path location, Exclusions rules) {
        byRules.entered(names, location, rules);
    }

    @Override
    public void excluded(String path, Path location, boolean isFolder, Exclusions rules) {
        // The many files of a pattern such as *.o are not followed.
        if (isFolder || !rules.leaveOutAnywhere("x" + TreePaths.name(path), /* isFolder= */ false))
            byRules.excluded(path, location);
    }

    LeftOut leftOutByRules() {
        return byRules.build();
    }

    private void addFile(String path, Path location, FileStatus status, boolean isExecutable) throws IOException {
        // Saves a system call for most files. Hashing still reports one that an ACL denies.
        boolean isReadableByAll = (status.mode() & READ_BY_ALL) == READ_BY_ALL;
        if (!isReadableByAll && !Files.isReadable(location)) {
            throw Files.notExists(location)
                    ? ScanException.changed(location)
                    : ScanException.unreadable(location, "permission denied");
        }
        long sizeBytes = status.identity().sizeBytes();
        if (sizeBytes > ChunkLayout.MAX_SIZE_BYTES - ChunkLayout.BLOCK_BYTES - draft.bodySizeBytes()) {
            throw ScanException.overLimit(location, "the tree would exceed 8 PiB");
        }
        int number = draft.addFile(path, isExecutable, sizeBytes, PLACEHOLDER);
        identities.put(number, status.identity());
        if (sizeBytes == 0) search.skip(number);
        timestamps.note(status.identity());
        if (options.screen().warnsOfUnfinishedFiles()) incomplete.examine(path, location, sizeBytes);
    }

    private void addLink(String path, Path location) throws IOException {
        Path target;
        try {
            FolderCache cache = options.screen().cache();
            target = cache == null ? Files.readSymbolicLink(location) : cache.targetOf(location);
        } catch (IOException e) {
            throw ScanException.readFailed(location, e);
        }
        if (!FolderWalk.isValidText(target)) throw ScanException.invalidName(location, "target");
        String text = PathNames.current().treePath(target);
        countPathBytes(requireLength(text, "target", TreeLimits.MAX_PATH_BYTES, location));
        draft.addLink(path, text);
        linkCount++;
    }

    private void addCarried(TreeEntry.Link link) throws IOException {
        if (options.leavesOut(source.root(), source.locate(link.path()))) return;
        draft.add(link);
        lateChanges.noteCarried(link.path());
        entryCount++;
        linkCount++;
    }

    private void countPathBytes(int bytes) throws ScanException {
        totalPathBytes += bytes;
        if (totalPathBytes > TreeLimits.MAX_TOTAL_PATH_BYTES) {
            throw ScanException.overLimit(
                    source.root(), "its paths have more than " + TreeLimits.MAX_TOTAL_PATH_BYTES + " bytes together");
        }
    }

    private static int requireLength(String text, String part, int maxBytes, Path location) throws ScanException {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > maxBytes) {
            throw ScanException.overLimit(location, "its " + part + " is longer than " + maxBytes + " bytes");
        }
        return bytes;
    }
}
