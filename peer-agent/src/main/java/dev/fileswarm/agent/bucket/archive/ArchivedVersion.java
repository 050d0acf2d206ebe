package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.bucket.http.ParallelRequests;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.SparseFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A version that is read straight from an archive's prefix, without a tracker. Thread-safe. */
public final class ArchivedVersion {
    private static final Pattern ADDRESS =
            Pattern.compile("(?:.*/)?[^/]+/[^/]+/versions/v[1-9][0-9]*(-[0-9a-f]{16}\\.json)?");
    private static final int CONNECTIONS = 16;
    private static final int MAX_NAMED_VERSIONS = 50;

    private final ArtifactPrefix prefix;
    private final VersionRecord record;

    private ArchivedVersion(ArtifactPrefix prefix, VersionRecord record) {
        this.prefix = prefix;
        this.record = record;
    }

    /** Whether a key is that of a version's record or data in an archive. */
    public static boolean isPartOfArchive(BucketPath object) {
        return ArtifactPrefix.isOwn(object);
    }

    /** Finds the version at {@code PREFIX/OWNER/NAME/versions/vN}, or at the full key of its record. */
    public static Optional<ArchivedVersion> find(ObjectStore store, BucketPath address)
            throws AgentException, IOException, InterruptedException {
        if (!ADDRESS.matcher(address.key()).matches()) return Optional.empty();
        ArtifactPrefix prefix = new ArtifactPrefix(store, address.parent().parent());
        List<ArtifactPrefix.RecordKey> all = prefix.records();
        if (all.isEmpty()) return Optional.empty();
        List<ArtifactPrefix.RecordKey> keys = all.stream()
                .filter(key -> key.path().equals(address) || address.name().equals("v" + key.number()))
                .toList();
        if (keys.isEmpty()) throw absent(address, all);
        if (keys.size() > 1)
            throw ErrorCode.BAD_REFERENCE.exception(
                    "the archive has several records of " + address.name(),
                    "name one of "
                            + keys.stream().map(key -> key.path().toString()).collect(Collectors.joining(", ")));
        prefix.requireReadable();
        return Optional.of(new ArchivedVersion(
                prefix,
                prefix.read(keys.getFirst())
                        .orElseThrow(() -> StoredObject.damaged(keys.getFirst().path()))));
    }

    private static AgentException absent(BucketPath address, List<ArtifactPrefix.RecordKey> records) {
        List<Long> numbers = records.stream()
                .map(ArtifactPrefix.RecordKey::number)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        String newest = numbers.stream()
                .limit(MAX_NAMED_VERSIONS)
                .map(number -> "v" + number)
                .collect(Collectors.joining(", "));
        return ErrorCode.OBJECT_NOT_FOUND.exception(
                address.parent() + " has no " + address.name(),
                "name one of " + newest + (numbers.size() > MAX_NAMED_VERSIONS ? ", or an older version" : ""));
    }

    /** As its record describes it. The signature is not checked, because the cluster that knew the key may be gone. */
    public ArtifactVersion version() {
        return ArtifactVersion.of(record.version());
    }

    /** Downloads the index to a file, and opens it. */
    public TreeIndex openIndex(Path file) throws AgentException, IOException, InterruptedException {
        VersionRecord.Content archived = record.contents().getFirst();
        Files.deleteIfExists(file);
        try (SteadyFile out = SteadyFile.openOrCreate(file)) {
            TreeLimits.requireIndexSize(record.version().tree());
            ObjectMap map = readMap(archived);
            download(map, IntStream.range(0, map.count()), out::write);
            if (!new StreamHasher().hash(file).equals(archived.content())) throw wrongMap(archived);
            return TreeIndex.open(file);
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, version().reference());
        }
    }

    /**
     * Writes the selected files into their existing folders, except those that are there already, and verifies them.
     *
     * @param progress hears of each further number of bytes on disk
     * @return the number of bytes downloaded
     */
    public long restoreFiles(TreeIndex index, PathFilter filter, Path root, LongConsumer progress)
            throws AgentException, IOException, InterruptedException {
        VersionRecord.Content body = record.contents().getLast();
        boolean fits = record.derived() == null
                ? index.body().equals(body.content())
                : index.body().layout().equals(body.content().layout());
        if (!fits) throw wrongMap(body);
        ObjectMap map = readMap(body);
        BitSet missing = new BitSet();
        BitSet objects = new BitSet();
        StreamHasher hasher = new StreamHasher();
        for (TreeEntry.File file : index.files()) {
            if (!filter.selects(file)) continue;
            Path path = PathNames.current().locate(root, file.path());
            if (Files.exists(path) && hasher.hash(path).equals(file.content())) {
                progress.accept(file.sizeBytes());
                continue;
            }
            Files.write(path, new byte[0]);
            missing.set(file.number());
            if (file.sizeBytes() > 0)
                objects.set(map.objectAt(file.bodyOffset()), map.objectAt(file.bodyEnd() - 1) + 1);
        }
        download(
                map,
                objects.stream(),
                (bytes, offset) -> BodyRange.split(
                        index,
                        offset,
                        bytes,
                        (file, fileOffset, part) -> {
                            if (!missing.get(file.number())) return;
                            progress.accept(part.remaining());
                            try (SteadyFile out = SteadyFile.openForWriting(
                                    PathNames.current().locate(root, file.path()))) {
                                SparseFiles.write(out, file.sizeBytes(), part, fileOffset);
                            }
                        },
                        (_, _) -> {}));
        for (TreeEntry.File file : index.files(missing::get)) {
            if (!hasher.hash(PathNames.current().locate(root, file.path())).equals(file.content()))
                throw wrongMap(body);
        }
        return objects.stream().mapToLong(number -> map.id(number).sizeBytes()).sum();
    }

    /** The sink gets offsets in the content. */
    private void download(ObjectMap map, IntStream objects, ObjectStore.Sink sink)
            throws AgentException, IOException, InterruptedException {
        ParallelRequests.forEach(
                objects.boxed().toList(),
                CONNECTIONS,
                number -> download(
                        prefix.object(record.scope(), map.id(number)),
                        (bytes, offset) -> sink.write(bytes, map.start(number) + offset)));
    }

    private void download(StoredObject object, ObjectStore.Sink sink)
            throws AgentException, IOException, InterruptedException {
        try {
            object.download(prefix.store(), sink);
        } catch (AgentException e) {
            throw e.is(ErrorCode.OBJECT_DAMAGED) ? reportDamage(object) : e;
        }
    }

    private ObjectMap readMap(VersionRecord.Content archived) throws AgentException, IOException, InterruptedException {
        StoredObject object = prefix.object(archived.scope(), archived.map());
        return ObjectMap.read(archived.content(), object, into -> download(object, (bytes, _) -> into.put(bytes)));
    }

    /** Leaves a note for the archive, whose listings cannot show wrong bytes. */
    private AgentException reportDamage(StoredObject object) throws InterruptedException {
        try {
            prefix.noteAsDamaged(object);
            return StoredObject.damaged(
                    object.path(),
                    "if the tracker and an online machine have this version, the archive repairs it within an hour,"
                            + " or when you repeat subscribe there; otherwise import another version");
        } catch (AgentException e) {
            return StoredObject.damaged(
                    object.path(),
                    "import another version, or repeat this with s3:PutObject to report the damage to the archive ("
                            + e.getMessage() + ")");
        }
    }

    private AgentException wrongMap(VersionRecord.Content archived) {
        return StoredObject.damaged(
                prefix.object(archived.scope(), archived.map()).path(), "import another version");
    }
}
