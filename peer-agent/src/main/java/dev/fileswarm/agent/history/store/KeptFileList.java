package dev.fileswarm.agent.history.store;

import dev.fileswarm.protocol.content.Digest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A list of kept files in half the memory that their objects take, so that those of a whole large folder fit the heap. Immutable. */
public final class KeptFileList extends AbstractList<KeptFile> implements RandomAccess {
    static final KeptFileList EMPTY = new Builder().build();

    private static final KeptFile.Reason[] REASONS = KeptFile.Reason.values();
    private static final int FIXED_BYTES = 3 + Digest.BYTES + 3 * Long.BYTES + Short.BYTES;
    private static final short NO_MODE = -1;

    private final List<byte[]> packed;
    private final Set<String> shelves;

    static final class Builder {
        private final List<byte[]> packed = new ArrayList<>();
        private final Set<String> shelves = new HashSet<>();

        void add(KeptFile file) {
            packed.add(pack(file));
            if (file.shelf() != null) shelves.add(file.shelf());
        }

        KeptFileList build() {
            return new KeptFileList(List.copyOf(packed), Set.copyOf(shelves));
        }
    }

    private KeptFileList(List<byte[]> packed, Set<String> shelves) {
        this.packed = packed;
        this.shelves = shelves;
    }

    static KeptFileList of(List<KeptFile> files) {
        Builder list = new Builder();
        files.forEach(list::add);
        return list.build();
    }

    KeptFileList plus(KeptFileList later) {
        if (later.isEmpty()) return this;
        Builder both = new Builder();
        for (KeptFileList list : List.of(this, later)) {
            both.packed.addAll(list.packed);
            both.shelves.addAll(list.shelves);
        }
        return both.build();
    }

    /** The files at some positions. */
    KeptFileList keeping(IntPredicate keeps) {
        Builder kept = new Builder();
        for (int position = 0; position < size(); position++) {
            if (!keeps.test(position)) continue;
            kept.packed.add(packed.get(position));
            String shelf = shelves.isEmpty() ? null : get(position).shelf();
            if (shelf != null) kept.shelves.add(shelf);
        }
        return kept.build();
    }

    /** The names of the shelves that have some of the files. */
    Set<String> shelves() {
        return shelves;
    }

    /** Tells whether a text is the content id of a file that meets a condition. It takes eight bytes for each. */
    public Predicate<String> contentsOf(Predicate<KeptFile> condition) {
        long[] keys = stream()
                .filter(condition)
                .mapToLong(file -> keyOf(file.content()))
                .sorted()
                .toArray();
        return text -> keys.length > 0 && Arrays.binarySearch(keys, keyOf(text)) >= 0;
    }

    /** A hash that stands for a path or a content id. */
    static long keyOf(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
    }

    @Override
    public int size() {
        return packed.size();
    }

    @Override
    public KeptFile get(int position) {
        ByteBuffer in = ByteBuffer.wrap(packed.get(position));
        char kind = (char) in.get();
        KeptFile.Reason reason = REASONS[in.get()];
        boolean isPrivate = in.get() != 0;
        byte[] root = new byte[Digest.BYTES];
        in.get(root);
        long version = in.getLong();
        long timeMillis = in.getLong();
        long clockMillis = in.getLong();
        short mode = in.getShort();
        String[] texts = StandardCharsets.UTF_8.decode(in).toString().split("/", 3);
        return new KeptFile(
                texts[2],
                kind + HexFormat.of().formatHex(root) + texts[0],
                reason,
                version,
                isPrivate,
                timeMillis,
                clockMillis,
                mode == NO_MODE ? null : (Integer) (int) mode,
                texts[1].isEmpty() ? null : texts[1]);
    }

    /** The fields of fixed size, and then the rest of the content id, the shelf and the path, with slashes between them. */
    private static byte[] pack(KeptFile file) {
        int rootEnd = 1 + 2 * Digest.BYTES;
        byte[] texts = String.join(
                        "/", file.entry().substring(rootEnd), Objects.requireNonNullElse(file.shelf(), ""), file.path())
                .getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(FIXED_BYTES + texts.length)
                .put((byte) file.entry().charAt(0))
                .put((byte) Arrays.binarySearch(REASONS, file.reason()))
                .put((byte) (file.isPrivate() ? 1 : 0))
                .put(HexFormat.of().parseHex(file.entry(), 1, rootEnd))
                .putLong(file.version())
                .putLong(file.timeMillis())
                .putLong(file.clockMillis())
                .putShort(shortOf(file.mode()))
                .put(texts)
                .array();
    }

    private static short shortOf(@Nullable Integer mode) {
        return mode == null ? NO_MODE : mode.shortValue();
    }
}
