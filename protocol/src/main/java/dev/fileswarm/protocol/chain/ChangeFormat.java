package dev.fileswarm.protocol.chain;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.content.PathRules;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.Reference;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes changes. A change is untrusted input, and has exactly one encoding. */
public final class ChangeFormat {
    public static final int MAX_BYTES = 8 << 20;

    /** Bounds the memory that a decoded change takes. */
    public static final int MAX_EDITS = 65_536;

    /** No header is longer. */
    private static final int MAX_HEADER_BYTES = 512;

    /** Of all edits together. */
    public static final int MAX_EDIT_BYTES = MAX_BYTES - MAX_HEADER_BYTES;

    private static final byte[] MAGIC = "FSCHANGE\1".getBytes(StandardCharsets.US_ASCII);
    private static final int ID_BYTES = Long.BYTES + Digest.BYTES;

    private ChangeFormat() {}

    /** The tree id of the version that has this change. */
    public static TreeId idOf(byte[] change) {
        Digest hash = Digest.of(Digest.newSha256().digest(change));
        return new TreeId(new ContentId(hash, ChunkLayout.standard(change.length)), /* isChange= */ true);
    }

    /** Checks nothing: {@link #decode} refuses what breaks a rule. */
    public static byte[] encode(Change change) {
        ByteBuffer out = ByteBuffer.allocate(MAX_HEADER_BYTES
                + change.edits().stream().mapToInt(ChangeFormat::sizeOf).sum());
        ChainPosition position = change.position();
        putText(out.put(MAGIC), position.tag());
        out.putLong(position.parent().number())
                .put((byte) (position.parent().tree().isChange() ? 1 : 0));
        putId(out, position.parent().tree().content());
        out.putLong(position.checkpoint().number())
                .put((byte) position.checkpoint().contents().size());
        position.checkpoint().contents().forEach(content -> putId(out, content));
        out.putInt(position.depth()).putLong(position.earlierBytes()).putLong(change.restores());
        out.putInt(change.edits().size());
        for (Edit edit : change.edits()) {
            putText(out, edit.path());
            putEntry(out, edit.former());
            putEntry(out, edit.next());
            putText(out, Objects.requireNonNullElse(edit.movedFrom(), ""));
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** The bytes that an edit takes in a change. */
    public static int sizeOf(Edit edit) {
        return sizeOf(edit.path())
                + sizeOf(edit.former())
                + sizeOf(edit.next())
                + sizeOf(Objects.requireNonNullElse(edit.movedFrom(), ""));
    }

    private static int sizeOf(@Nullable PathEntry entry) {
        return switch (entry) {
            case null -> 1;
            case PathEntry.Folder _ -> 1;
            case PathEntry.File _ -> 1 + ID_BYTES + Long.BYTES;
            case PathEntry.Link link -> 1 + sizeOf(link.target());
        };
    }

    private static int sizeOf(String text) {
        return Short.BYTES + text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static void putEntry(ByteBuffer out, @Nullable PathEntry entry) {
        switch (entry) {
            case null -> out.put((byte) '-');
            case PathEntry.Folder _ -> out.put((byte) 'd');
            case PathEntry.File file -> {
                putId(out.put((byte) (file.isExecutable() ? 'x' : 'f')), file.content());
                out.putLong(file.modifiedNanos());
            }
            case PathEntry.Link link -> putText(out.put((byte) 'l'), link.target());
        }
    }

    private static void putId(ByteBuffer out, ContentId content) {
        content.root().writeTo(out.putLong(content.sizeBytes()));
    }

    private static void putText(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.putShort((short) bytes.length).put(bytes);
    }

    /** Throws an {@link InvalidChangeException} unless the bytes obey every rule. */
    public static Change decode(byte[] bytes) {
        List<Edit> edits = new ArrayList<>();
        Change header = new Parser(bytes).parse(edits::add);
        return new Change(header.position(), header.restores(), edits);
    }

    /** Checks as {@link #decode} does, but keeps no edits in memory. */
    public static ChainPosition check(byte[] bytes) {
        return new Parser(bytes).parse(_ -> {}).position();
    }

    private static final class Parser {
        private final ByteBuffer in;
        private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();

        Parser(byte[] bytes) {
            require(bytes.length <= MAX_BYTES, "has more than " + MAX_BYTES + " bytes");
            this.in = ByteBuffer.wrap(bytes);
        }

        /** Returns the change without its edits. */
        Change parse(Consumer<Edit> edits) {
            try {
                require(Arrays.equals(bytes(MAGIC.length), MAGIC), "is not a change of format 1");
                ChainPosition position = position();
                long restores = in.getLong();
                require(restores >= 0 && restores <= position.parent().number(), "restores a later version");
                int count = in.getInt();
                require(count >= 0 && count <= MAX_EDITS, "has more than " + MAX_EDITS + " edits");
                String last = "";
                for (int number = 0; number < count; number++) {
                    Edit edit = edit();
                    require(PathRules.compare(last, edit.path()) < 0, "has a path twice or out of order");
                    last = edit.path();
                    edits.accept(edit);
                }
                require(!in.hasRemaining(), "has bytes after its last edit");
                return new Change(position, restores, List.of());
            } catch (BufferUnderflowException e) {
                throw new InvalidChangeException("ends too early");
            }
        }

        private ChainPosition position() {
            String tag = text(bytes(length()));
            require(tag.matches(Reference.Tag.PATTERN), "names no valid tag");
            long parentNumber = in.getLong();
            boolean isParentChange = choice(0, 1) == 1;
            ChainPosition.Parent parent = new ChainPosition.Parent(parentNumber, new TreeId(id(), isParentChange));
            long checkpointNumber = in.getLong();
            boolean hasAnnex = choice(1, 2) == 2;
            ChainPosition.Checkpoint checkpoint =
                    new ChainPosition.Checkpoint(checkpointNumber, id(), hasAnnex ? id() : null);
            ChainPosition position = new ChainPosition(tag, parent, checkpoint, in.getInt(), in.getLong());

            require(
                    position.depth() <= ChainPosition.MAX_DEPTH
                            && position.earlierBytes() <= ChainPosition.MAX_EARLIER_BYTES,
                    "is too far from its checkpoint, and has to name a new one");
            boolean isPlausible = position.followsCheckpoint()
                    ? checkpointNumber == parentNumber && position.earlierBytes() == 0 && hasAnnex == isParentChange
                    : checkpointNumber < parentNumber && position.depth() > 1 && position.earlierBytes() > 0;
            require(
                    checkpointNumber > 0
                            && isPlausible
                            && (isParentChange || position.equals(ChainPosition.first(tag, parent))),
                    "has a checkpoint that does not fit its parent");
            return position;
        }

        private Edit edit() {
            String path = path(bytes(length()));
            PathEntry former = entry();
            PathEntry next = entry();
            byte[] source = bytes(length());
            String movedFrom = source.length == 0 ? null : path(source);
            require(!PathEntry.areEqual(former, next), "has an edit that changes nothing");
            require(movedFrom == null || (next != null && !movedFrom.equals(path)), "has a move without a target");
            return new Edit(path, former, next, movedFrom);
        }

        private @Nullable PathEntry entry() {
            byte kind = in.get();
            return switch (kind) {
                case '-' -> null;
                case 'd' -> PathEntry.FOLDER;
                case 'f', 'x' -> new PathEntry.File(id(), kind == 'x', in.getLong());
                case 'l' -> {
                    String target = text(bytes(length()));
                    require(!target.isEmpty(), "has a link without a target");
                    yield new PathEntry.Link(target);
                }
                default -> throw new InvalidChangeException("has an entry of the unknown kind " + kind);
            };
        }

        private ContentId id() {
            long sizeBytes = in.getLong();
            Digest root = Digest.of(bytes(Digest.BYTES));
            try {
                return new ContentId(root, ChunkLayout.standard(sizeBytes));
            } catch (IllegalArgumentException e) {
                throw new InvalidChangeException("has an impossible id: " + e.getMessage());
            }
        }

        private String path(byte[] bytes) {
            PathRules.problem(bytes, bytes.length).ifPresent(problem -> {
                throw new InvalidChangeException("has a path that " + problem);
            });
            return text(bytes);
        }

        private String text(byte[] bytes) {
            try {
                String text = utf8.decode(ByteBuffer.wrap(bytes)).toString();
                require(text.indexOf(0) < 0, "has a text with a NUL byte");
                return text;
            } catch (CharacterCodingException e) {
                throw new InvalidChangeException("has a text that is not valid UTF-8");
            }
        }

        private int length() {
            int length = Short.toUnsignedInt(in.getShort());
            require(
                    length <= PathRules.MAX_PATH_BYTES,
                    "has a text of more than " + PathRules.MAX_PATH_BYTES + " bytes");
            return length;
        }

        private int choice(int low, int high) {
            int value = in.get();
            require(value >= low && value <= high, "has an unknown flag in its header");
            return value;
        }

        private byte[] bytes(int count) {
            byte[] bytes = new byte[count];
            in.get(bytes);
            return bytes;
        }

        private static void require(boolean condition, String problem) {
            if (!condition) throw new InvalidChangeException(problem);
        }
    }
}
