package dev.fileswarm.protocol.listing;

import dev.fileswarm.protocol.content.PathRules;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Packs and unpacks listings (docs/internals/search.md). Both directions throw {@link InvalidListingException}. */
public final class ListingFormat {
    public static final int MAX_FILES = 1_000_000;
    public static final int MAX_PATH_BYTES = PathRules.MAX_PATH_BYTES;
    public static final int MAX_PACKED_BYTES = 8 << 20;
    public static final int MAX_UNPACKED_BYTES = 64 << 20;

    private static final int MAX_SIZE_DIGITS = 16;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final Pattern SIZE = Pattern.compile("[0-9]{1," + MAX_SIZE_DIGITS + "}");

    private ListingFormat() {}

    /** Packs files that come in the order of a tree's index. */
    public static byte[] pack(Iterator<ListedFile> files) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        Totals totals = new Totals();
        try (OutputStream out = new BufferedOutputStream(new DeflaterOutputStream(packed), BUFFER_BYTES)) {
            while (files.hasNext()) {
                ListedFile file = files.next();
                byte[] entry = (file.sizeBytes() + " " + file.path() + "\0").getBytes(StandardCharsets.UTF_8);
                totals.add(entry.length);
                out.write(entry);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        requireAtMost(MAX_PACKED_BYTES, packed.size(), "packed bytes");
        return packed.toByteArray();
    }

    /** Checks each file and passes it on, in constant memory. */
    public static void unpack(byte[] packed, Consumer<ListedFile> files) {
        requireAtMost(MAX_PACKED_BYTES, packed.length, "packed bytes");
        Parser parser = new Parser(files);
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                for (int at = 0; at < count; at++) parser.accept(buffer[at]);
            }
        } catch (CharacterCodingException e) {
            throw malformed("has a path that is not UTF-8");
        } catch (IOException e) {
            throw malformed("is not a complete zlib stream");
        }
        if (parser.length > 0) throw malformed("does not end with a NUL byte");
    }

    private static void requireAtMost(int limit, int count, String unit) {
        if (count > limit)
            throw new InvalidListingException("has more than " + limit + " " + unit, /* isTooLarge= */ true);
    }

    private static InvalidListingException malformed(String problem) {
        return new InvalidListingException(problem, /* isTooLarge= */ false);
    }

    private static final class Totals {
        private int files;
        private int bytes;

        void add(int entryBytes) {
            files++;
            bytes += entryBytes;
            requireAtMost(MAX_FILES, files, "files");
            requireAtMost(MAX_UNPACKED_BYTES, bytes, "unpacked bytes");
        }
    }

    private static final class Parser {
        private final Consumer<ListedFile> files;
        private final Totals totals = new Totals();
        private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
        private final byte[] entry = new byte[MAX_SIZE_DIGITS + 1 + MAX_PATH_BYTES];
        private int length;
        private byte[] previousKey = {};

        Parser(Consumer<ListedFile> files) {
            this.files = files;
        }

        void accept(byte next) throws CharacterCodingException {
            if (next == 0) endEntry();
            else if (length == entry.length) throw longPath();
            else entry[length++] = next;
        }

        private void endEntry() throws CharacterCodingException {
            totals.add(length + 1);
            String[] fields =
                    utf8.decode(ByteBuffer.wrap(entry, 0, length)).toString().split(" ", 2);
            if (fields.length < 2 || !SIZE.matcher(fields[0]).matches())
                throw malformed("has an entry that does not start with a size and a space");
            byte[] key = sortKey(fields[0].length() + 1);
            if (Arrays.compareUnsigned(previousKey, key) >= 0) throw malformed("has a path twice or out of order");
            previousKey = key;
            length = 0;
            files.accept(new ListedFile(fields[1], Long.parseLong(fields[0])));
        }

        /** Checks the entry's path, and returns it with 0 for each slash. */
        private byte[] sortKey(int pathStart) {
            byte[] key = Arrays.copyOfRange(entry, pathStart, length);
            if (key.length > MAX_PATH_BYTES) throw longPath();
            if (PathRules.problem(key, key.length).isPresent())
                throw malformed(
                        "has a name that is empty, '.', '..' or longer than " + PathRules.MAX_NAME_BYTES + " bytes");
            for (int at = 0; at < key.length; at++) {
                if (key[at] == '/') key[at] = 0;
            }
            return key;
        }

        private static InvalidListingException longPath() {
            return malformed("has a path of more than " + MAX_PATH_BYTES + " bytes");
        }
    }
}
