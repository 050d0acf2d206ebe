package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CutStreamsTest {
    private static final String ROWS = "INSERT INTO t VALUES (1);\n".repeat(100);

    @TempDir
    Path folder;

    private Optional<String> found(byte[] bytes) throws IOException {
        return new CutStreams(() -> true).find(Files.write(folder.resolve("input"), bytes));
    }

    private static byte[] bytesOf(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] half(byte[] bytes) {
        return Arrays.copyOf(bytes, bytes.length / 2);
    }

    private static byte[] compressed(String format, byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new CompressorStreamFactory().createCompressorOutputStream(format, packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static byte[] tarOfZeros() throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
            for (String name : List.of("a", "b")) {
                TarArchiveEntry entry = new TarArchiveEntry(name);
                entry.setSize(20_480);
                tar.putArchiveEntry(entry);
                tar.write(new byte[20_480]);
                tar.closeArchiveEntry();
            }
        }
        return archive.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "zstd", "bzip2"})
    void compressed_data_must_end_and_have_something_whole_inside(String format) throws IOException {
        byte[] whole = compressed(format, bytesOf(ROWS));
        assertThat(found(whole)).isEmpty();
        assertThat(found(compressed(format, tarOfZeros()))).isEmpty();

        assertThat(found(half(whole))).isPresent();
        assertThat(found(Arrays.copyOf(whole, whole.length - 2))).isPresent();
        assertThat(found(compressed(format, new byte[0]))).contains("compressed data");
        assertThat(found(compressed(format, half(tarOfZeros())))).isPresent();
    }

    @Test
    void a_tar_archive_is_cut_wherever_it_lacks_its_end() throws IOException {
        byte[] whole = tarOfZeros();
        assertThat(found(whole)).isEmpty();

        for (int length : new int[] {300, 512, 10_240, 512 + 20_480, 512 + 20_480 + 100, 2 * (512 + 20_480)})
            assertThat(found(Arrays.copyOf(whole, length)))
                    .as("%d bytes", length)
                    .isPresent();
        assertThat(found(new byte[10_240])).contains("tar archive");
    }

    static Stream<Arguments> dumps() {
        return Stream.of(
                Arguments.of(
                        "--\n-- PostgreSQL database dump\n--\n",
                        "--\n-- PostgreSQL database dump complete\n--\n\n\\unrestrict a\n"),
                Arguments.of(
                        "--\n-- PostgreSQL database cluster dump\n--\n-- PostgreSQL database dump complete\n",
                        "-- PostgreSQL database cluster dump complete\n"),
                Arguments.of("-- MySQL dump 10.13\n", "-- Dump completed on 2027-01-10\n"),
                Arguments.of(
                        "/*M!999999\\- enable the sandbox mode */ \n-- MariaDB dump 10.19\n", "-- Dump completed\n"),
                Arguments.of("PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;\n", "COMMIT;\n"),
                Arguments.of("\3757zXZ\0", "\0\4YZ"));
    }

    @ParameterizedTest
    @MethodSource("dumps")
    void a_dump_needs_its_last_line_even_inside_a_whole_archive(String start, String end) throws IOException {
        assertThat(found(bytesOf(start + ROWS + end))).isEmpty();
        assertThat(found(bytesOf(start + ROWS))).isPresent();
        assertThat(found(compressed("gz", bytesOf(start + ROWS)))).isPresent();
    }

    @Test
    void a_format_is_known_without_its_suffix_and_an_unknown_one_passes() throws IOException {
        assertThat(found(bytesOf("PK\3\4" + ROWS))).isPresent();
        for (byte[] bytes : List.of(new byte[0], new byte[2 << 20], bytesOf(ROWS), bytesOf("BZh is no archive")))
            assertThat(found(bytes)).isEmpty();
    }
}
