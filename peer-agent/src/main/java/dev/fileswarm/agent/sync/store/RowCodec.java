package dev.fileswarm.agent.sync.store;

import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.h2.mvstore.DataUtils;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The bytes of a {@link PathRow}. A settled row has its entry and its identity once. */
@NullMarked
final class RowCodec {
    private static final int SETTLED = 0;
    private static final int ANY = 1;

    private RowCodec() {}

    static byte[] encode(PathRow row) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            boolean isSettled = row.head().exists()
                    && row.equals(settled(row.path(), row.head(), row.disk().identity()));
            out.writeByte(isSettled ? SETTLED : ANY);
            write(out, row.head());
            write(out, row.disk().identity());
            if (!isSettled) writeRest(out, row);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    private static PathRow settled(String path, Revision head, FileIdentity identity) {
        Local disk = new Local(head.entry(), head.isFolder(), identity, null);
        return new PathRow(path, head, new Base(head, identity, false, null), disk, false, PathRow.Hold.NONE, null);
    }

    private static void writeRest(DataOutput out, PathRow row) throws IOException {
        Base base = row.base();
        write(out, base.revision());
        write(out, base.identity());
        out.writeBoolean(base.isDoubted());
        out.writeBoolean(base.unsent() != null);
        if (base.unsent() != null) write(out, base.unsent().fallback());
        write(out, row.disk().entry());
        out.writeBoolean(row.disk().isFolder());
        write(out, row.disk().obstacle());
        out.writeBoolean(row.isGuarded());
        out.writeUTF(row.hold().name());
        write(out, row.waiting());
    }

    static PathRow decode(String path, byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            boolean isSettled = in.readByte() == SETTLED;
            Revision head = readRevision(in);
            FileIdentity identity = readIdentity(in);
            if (isSettled) return settled(path, head, identity);
            Base base = new Base(
                    readRevision(in),
                    readIdentity(in),
                    in.readBoolean(),
                    in.readBoolean() ? new Base.Unsent(readEntry(in)) : null);
            Local disk = new Local(readEntry(in), in.readBoolean(), identity, readObstacle(in));
            return new PathRow(
                    path, head, base, disk, in.readBoolean(), PathRow.Hold.valueOf(in.readUTF()), readObstacle(in));
        } catch (IOException | IllegalArgumentException e) {
            throw DataUtils.newMVStoreException(DataUtils.ERROR_FILE_CORRUPT, "a row is damaged", e);
        }
    }

    private static void write(DataOutput out, Revision revision) throws IOException {
        write(out, revision.entry());
        if (!revision.exists()) return;
        out.writeLong(revision.version());
        out.writeLong(revision.since());
        out.writeUTF(revision.author());
    }

    private static Revision readRevision(DataInput in) throws IOException {
        PathEntry entry = readEntry(in);
        return entry == null ? Revision.NONE : new Revision(entry, in.readLong(), in.readLong(), in.readUTF());
    }

    private static void write(DataOutput out, @Nullable PathEntry entry) throws IOException {
        switch (entry) {
            case null -> out.writeByte('-');
            case PathEntry.Folder _ -> out.writeByte('d');
            case PathEntry.Link link -> {
                out.writeByte('l');
                out.writeUTF(link.target());
            }
            case PathEntry.File file -> {
                out.writeByte(file.isExecutable() ? 'x' : 'f');
                out.write(file.content().root().toBytes());
                out.writeLong(file.content().sizeBytes());
                out.writeLong(file.modifiedNanos());
            }
        }
    }

    private static @Nullable PathEntry readEntry(DataInput in) throws IOException {
        byte kind = in.readByte();
        if (kind == '-') return null;
        if (kind == 'd') return PathEntry.FOLDER;
        if (kind == 'l') return new PathEntry.Link(in.readUTF());
        byte[] root = new byte[Digest.BYTES];
        in.readFully(root);
        return new PathEntry.File(
                new ContentId(Digest.of(root), ChunkLayout.standard(in.readLong())), kind == 'x', in.readLong());
    }

    private static void write(DataOutput out, FileIdentity identity) throws IOException {
        out.writeLong(identity.sizeBytes());
        out.writeLong(identity.modifiedNanos());
        out.writeLong(identity.changedNanos());
        out.writeLong(identity.inode());
    }

    private static FileIdentity readIdentity(DataInput in) throws IOException {
        return new FileIdentity(in.readLong(), in.readLong(), in.readLong(), in.readLong());
    }

    private static void write(DataOutput out, @Nullable Obstacle obstacle) throws IOException {
        out.writeUTF(obstacle == null ? "" : obstacle.reason().name());
        if (obstacle != null) out.writeUTF(obstacle.detail());
    }

    private static @Nullable Obstacle readObstacle(DataInput in) throws IOException {
        String reason = in.readUTF();
        return reason.isEmpty() ? null : Obstacle.reasonNamed(reason).with(in.readUTF());
    }
}
