package dev.fileswarm.agent.content.tree;

import static dev.fileswarm.protocol.content.ChunkLayout.BLOCK_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.SymbolicLinks;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.content.TreeId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A tree in memory, with an encoder and a Merkle tree of its own, against which the product's are tested. It sorts its entries
 * but checks nothing, so it also builds hostile trees. Parent folders must be added explicitly.
 */
public final class TestTree {
    private static final int MIB = 1 << 20;
    private static final String[] NAME_STEMS = {
        "a", "a.b", "a-b", "a b", ".hidden", "lib", "é", "日本", "😀", "\uff5e", "x\ny"
    };
    private static final int[] EDGE_SIZES = {
        0, 1, BLOCK_BYTES - 1, BLOCK_BYTES, BLOCK_BYTES + 1, 16 * BLOCK_BYTES, MIB - 1, MIB, MIB + 1, 2 * MIB + 777
    };

    private final List<Entry> entries = new ArrayList<>();
    private boolean isSingleFile;
    private boolean isSorted = true;
    private byte paddingByte;
    private UnaryOperator<byte[]> damage = UnaryOperator.identity();

    /**
     * @param data a file's bytes or a link's target
     * @param claimed the bytes whose id the index states for a file
     */
    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared or hashed.
    private record Entry(char kind, byte[] path, byte[] data, byte[] claimed) {
        boolean isFile() {
            return kind == 'f' || kind == 'x';
        }
    }

    public static TestTree singleFile(String name, byte[] bytes) {
        return new TestTree().file(name, bytes).markedAsSingleFile();
    }

    /** A valid tree of up to 80 entries and a few megabytes, with awkward names and sizes. Its links stay inside. */
    public static TestTree random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TestTree tree = new TestTree();
        List<String> folders = new ArrayList<>(List.of(""));
        for (int number = 20 + random.nextInt(60); number > 0; number--) {
            String parent = folders.get(random.nextInt(folders.size()));
            String path = parent + NAME_STEMS[random.nextInt(NAME_STEMS.length)] + number;
            int size = random.nextInt(6) == 0 ? EDGE_SIZES[random.nextInt(EDGE_SIZES.length)] : random.nextInt(40_000);
            switch (random.nextInt(10)) {
                case 0, 1 -> {
                    tree.folder(path);
                    folders.add(path + "/");
                }
                case 2 -> tree.link(path, parent.isEmpty() ? "./lib/" : "../a b");
                case 3 -> tree.executable(path, randomBytes(random.nextLong(), size));
                default -> tree.file(path, randomBytes(random.nextLong(), size));
            }
        }
        return tree;
    }

    public static byte[] randomBytes(long seed, int size) {
        byte[] bytes = new byte[size];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    /** Everything that a tree records about each path below a folder. Equal maps mean equal folders. */
    public static SortedMap<String, String> describe(Path root) throws IOException {
        SortedMap<String, String> described = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.skip(1).toList())
                described.put(root.relativize(path).toString(), describeOne(path));
        }
        return described;
    }

    /** The standard-layout id of some bytes. */
    public static ContentId idOf(byte[] bytes) {
        byte[] leaves = blockHashesOf(bytes);
        int width = Digest.BYTES;
        while (width < leaves.length) width *= 2;
        byte[] root = bytes.length == 0 ? sha256(bytes) : merkleRoot(Arrays.copyOf(leaves, width));
        return new ContentId(Digest.of(root), ChunkLayout.standard(bytes.length));
    }

    public TestTree folder(String path) {
        return raw('d', path.getBytes(UTF_8), new byte[0]);
    }

    public TestTree file(String path, String text) {
        return file(path, text.getBytes(UTF_8));
    }

    public TestTree file(String path, byte[] bytes) {
        return raw('f', path.getBytes(UTF_8), bytes);
    }

    public TestTree executable(String path, String text) {
        return executable(path, text.getBytes(UTF_8));
    }

    public TestTree executable(String path, byte[] bytes) {
        return raw('x', path.getBytes(UTF_8), bytes);
    }

    public TestTree link(String path, String target) {
        return raw('l', path.getBytes(UTF_8), target.getBytes(UTF_8));
    }

    /** An entry of any kind with any path bytes; {@code data} is a file's bytes or a link's target. */
    public TestTree raw(char kind, byte[] path, byte[] data) {
        entries.add(new Entry(kind, path, data, data));
        return this;
    }

    /** A file whose id in the index is that of its bytes with one of them changed. */
    public TestTree fileWithWrongId(String path, byte[] bytes, int changedOffset) {
        byte[] claimed = bytes.clone();
        claimed[changedOffset]++;
        entries.add(new Entry('f', path.getBytes(UTF_8), bytes, claimed));
        return this;
    }

    public TestTree markedAsSingleFile() {
        isSingleFile = true;
        return this;
    }

    public TestTree inGivenOrder() {
        isSorted = false;
        return this;
    }

    public TestTree withNonZeroPadding() {
        paddingByte = 1;
        return this;
    }

    /** Changes the encoded index in place. */
    public TestTree patched(Consumer<ByteBuffer> patch) {
        return damaged(index -> {
            patch.accept(ByteBuffer.wrap(index));
            return index;
        });
    }

    /** Replaces the encoded index. */
    public TestTree damaged(UnaryOperator<byte[]> damage) {
        this.damage = damage;
        return this;
    }

    public TreeId id() {
        return new TreeId(idOf(indexBytes()));
    }

    public ContentId body() {
        return idOf(bodyBytes());
    }

    public byte[] bodyBytes() {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        boolean isPackOpen = false;
        for (Entry entry : ordered()) {
            int size = entry.data().length;
            if (!entry.isFile() || size == 0) continue;
            while ((size >= MIB || !isPackOpen) && body.size() % BLOCK_BYTES != 0) body.write(paddingByte);
            body.writeBytes(entry.data());
            long draw =
                    Integer.toUnsignedLong(ByteBuffer.wrap(sha256(entry.path())).getInt());
            isPackOpen = size < MIB && draw >= Math.max(size, 512) * 2048L;
        }
        return body.toByteArray();
    }

    public byte[] indexBytes() {
        ByteArrayOutputStream index = new ByteArrayOutputStream();
        index.writeBytes(header());
        byte[] previous = {};
        for (Entry entry : ordered()) {
            byte[] path = entry.path();
            int shared = Arrays.equals(previous, path) ? path.length : Arrays.mismatch(previous, path);
            index.write(entry.kind());
            writeVarint(index, shared);
            writeVarint(index, path.length - shared);
            index.write(path, shared, path.length - shared);
            if (entry.kind() != 'd') writeVarint(index, entry.data().length);
            if (entry.kind() == 'l') index.writeBytes(entry.data());
            if (entry.isFile() && entry.data().length > 0) {
                index.writeBytes(idOf(entry.claimed()).root().toBytes());
            }
            previous = path;
        }
        return damage.apply(index.toByteArray());
    }

    /** Creates the tree as a folder. Refuses a path that would lie outside it. */
    public Path writeFolder(Path root) throws IOException {
        Path realRoot = Files.createDirectories(root).toRealPath();
        for (Entry entry : ordered()) {
            Path path = PathNames.current().locate(realRoot, new String(entry.path(), UTF_8));
            if (entry.kind() == 'l') Needs.Condition.assume(Ability.SYMBOLIC_LINKS);
            if (entry.kind() == 'x') Needs.Condition.assume(Ability.FILE_MODES);
            if (!path.getParent().toRealPath().startsWith(realRoot)) throw new IOException(path + " is outside");
            switch (entry.kind()) {
                case 'd' -> Files.createDirectory(path);
                case 'l' -> SymbolicLinks.current().create(path, new String(entry.data(), UTF_8));
                default -> {
                    Files.write(Files.createFile(path), entry.data());
                    FileAccess.current().setMode(path, entry.kind() == 'x' ? 0755 : 0644);
                }
            }
        }
        return root;
    }

    /** Writes the index and the block hashes, but no identities. */
    public TreeMetadata writeMetadata(Path folder) throws IOException {
        TreeMetadata metadata = new TreeMetadata(Files.createDirectories(folder));
        Files.write(metadata.index(), indexBytes());
        Files.write(metadata.blockHashes(), blockHashesOf(bodyBytes()));
        return metadata;
    }

    /** Writes the metadata into a folder and opens the index. */
    public TreeIndex open(Path folder) throws IOException {
        return TreeIndex.open(writeMetadata(folder).index());
    }

    private byte[] header() {
        List<Entry> files = entries.stream().filter(Entry::isFile).toList();
        ContentId body = body();
        return ByteBuffer.allocate(64)
                .put("FSTREE\1".getBytes(UTF_8))
                .put((byte) (isSingleFile ? 1 : 0))
                .putInt(entries.size())
                .putInt(files.size())
                .putLong(files.stream().mapToLong(file -> file.data().length).sum())
                .putLong(body.sizeBytes())
                .put(body.root().toBytes())
                .array();
    }

    private List<Entry> ordered() {
        if (!isSorted) return Collections.unmodifiableList(entries);
        return entries.stream()
                .sorted((left, right) -> Arrays.compareUnsigned(sortKey(left), sortKey(right)))
                .toList();
    }

    private static byte[] sortKey(Entry entry) {
        byte[] key = entry.path().clone();
        for (int at = 0; at < key.length; at++) key[at] = key[at] == '/' ? 0 : key[at];
        return key;
    }

    private static String describeOne(Path path) throws IOException {
        if (Files.isSymbolicLink(path)) return "link to " + Files.readSymbolicLink(path);
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) return "folder";
        boolean isExecutable = Files.getPosixFilePermissions(path).contains(PosixFilePermission.OWNER_EXECUTE);
        return (isExecutable ? "executable " : "file ") + idOf(Files.readAllBytes(path));
    }

    private static void writeVarint(ByteArrayOutputStream out, int value) {
        out.write(value < 128 ? value : 128 + value % 128);
        if (value >= 128) writeVarint(out, value / 128);
    }

    private static byte[] blockHashesOf(byte[] bytes) {
        ByteArrayOutputStream hashes = new ByteArrayOutputStream();
        for (int at = 0; at < bytes.length; at += BLOCK_BYTES) {
            hashes.writeBytes(sha256(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + BLOCK_BYTES))));
        }
        return hashes.toByteArray();
    }

    private static byte[] merkleRoot(byte[] leaves) {
        if (leaves.length == Digest.BYTES) return leaves;
        int half = leaves.length / 2;
        return sha256(ByteBuffer.allocate(2 * Digest.BYTES)
                .put(merkleRoot(Arrays.copyOf(leaves, half)))
                .put(merkleRoot(Arrays.copyOfRange(leaves, half, leaves.length)))
                .array());
    }

    private static byte[] sha256(byte[] bytes) {
        return Digest.newSha256().digest(bytes);
    }
}
