package dev.fileswarm.agent.content.tree.scan;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.TeeInputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells from its bytes that an archive or a database dump has no end. A compressor ends its output properly even if the program before it has
 * failed, so the check looks inside. That reads the whole file, which {@link Truncation} does not.
 *
 * @param hasZstd loads the native library, and says whether that has worked
 */
@NullMarked
public record CutStreams(BooleanSupplier hasZstd) {
    private static final int HEAD_BYTES = 512;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_LAYERS = 3;
    private static final Pattern EARLY_END = Pattern.compile("(?i)truncated|unexpected end|premature");

    /** A format, by how it starts and by what its last {@link #BUFFER_BYTES} have. */
    private record Format(String name, String start, String end) {}

    private static final List<Format> FORMATS = List.of(
            new Format("tar archive", ".{257}ustar", "\\x00{512}\\z"),
            new Format(
                    "tar archive",
                    "\\x00{512}",
                    "(?!\\A\\x00{10240}\\z)\\A"), // so many zeros are an archive of nothing
            new Format("xz data", "\\xfd7zXZ\\x00", "\\A.{31,}YZ\\x00*\\z"), // 32 bytes hold nothing
            new Format("PostgreSQL dump", "--\\s+-- PostgreSQL database dump", "-- PostgreSQL database dump complete"),
            new Format("PostgreSQL dump", "--\\s+-- PostgreSQL database cluster dump", "cluster dump complete"),
            new Format("MySQL dump", "(/\\*M?![^\\n]*\\n)?-- (MySQL|MariaDB) dump", "-- Dump completed"),
            new Format("SQLite dump", "PRAGMA foreign_keys=OFF;\\s+BEGIN TRANSACTION;", "\\nCOMMIT;"));

    /** Names what is cut short, such as {@code tar archive}. Empty if the file is whole, or in no known format. */
    public Optional<String> find(Path file) throws IOException {
        if (Files.size(file) > 0 && Truncation.isEvident(file, "safetensors")) return Optional.of("data");
        try (InputStream in = Channels.newInputStream(FileChannel.open(file))) {
            return find(in, 0);
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            // The decoder also fails on some whole archives. Only an early end of the input proves truncation.
            return Optional.of("archive")
                    .filter(_ -> e instanceof EOFException
                            || EARLY_END.matcher(e.toString()).find());
        }
    }

    private Optional<String> find(InputStream source, int layer) throws IOException {
        InputStream in = new BufferedInputStream(source, BUFFER_BYTES);
        in.mark(HEAD_BYTES);
        String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        if (head.isEmpty()) return Optional.of("compressed data").filter(_ -> layer > 0);
        try (InputStream inner = layer < MAX_LAYERS ? decompressing(in, head) : null) {
            if (inner != null) return find(inner, layer + 1);
        }
        Optional<Format> format = FORMATS.stream()
                .filter(known -> Pattern.compile(known.start(), Pattern.DOTALL)
                        .matcher(head)
                        .lookingAt())
                .findFirst();
        if (format.isEmpty() && layer == 0) return Optional.empty();
        Tail tail = new Tail();
        TarArchiveInputStream tar = new TarArchiveInputStream(new TeeInputStream(in, tail));
        while (head.startsWith("ustar", 257) && tar.getNextEntry() != null) {
            IOUtils.consume(tar);
            tail.reset(); // the zeros of a file could pass for the end of the archive
        }
        in.transferTo(tail);
        return format.filter(known -> !Pattern.compile(known.end(), Pattern.DOTALL)
                        .matcher(tail.text())
                        .find())
                .map(Format::name);
    }

    private @Nullable InputStream decompressing(InputStream in, String head) throws IOException {
        if (head.startsWith("\037\213\010")) return new GZIPInputStream(in, BUFFER_BYTES);
        if (head.startsWith("(\265/\375") && hasZstd.getAsBoolean()) return new ZstdInputStreamNoFinalizer(in);
        return head.matches("(?s)BZh\\d(1AY&SY|\027rE8P).*")
                ? new BZip2CompressorInputStream(in, /* decompressConcatenated= */ true)
                : null;
    }

    /** Keeps the last bytes that it gets. */
    private static final class Tail extends ByteArrayOutputStream {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            if (count < 16 * BUFFER_BYTES) return;
            System.arraycopy(buf, count - BUFFER_BYTES, buf, 0, BUFFER_BYTES);
            count = BUFFER_BYTES;
        }

        synchronized String text() {
            return new String(
                    buf, Math.max(0, count - BUFFER_BYTES), Math.min(count, BUFFER_BYTES), StandardCharsets.ISO_8859_1);
        }
    }
}
