package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class IncompleteFilesTest {
    @TempDir
    Path folder;

    static Stream<Arguments> wholeFiles() throws IOException {
        byte[] json = ascii(
                "{\"__metadata__\":{},\"a\":{\"data_offsets\":[0,8]},\"b\":{\"shape\":[6],\"data_offsets\":[8,32]}} ");
        ByteBuffer tensors = buffer().putLong(json.length).put(json);
        ByteBuffer gguf = buffer().put(ascii("GGUF")).putInt(3).putLong(1).putLong(2);
        gguf.putLong(1).put(ascii("n")).putInt(4).putInt(7);
        gguf.putLong(1)
                .put(ascii("v"))
                .putInt(9)
                .putInt(8)
                .putLong(1)
                .putLong(2)
                .put(ascii("hi"));
        gguf.putLong(1)
                .put(ascii("t"))
                .putInt(2)
                .putLong(2)
                .putLong(4)
                .putInt(0)
                .putLong(0);
        gguf.position(128); // tensors start at a multiple of 32
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("data.pkl"));
        }
        return Stream.of(
                Arguments.of("model.safetensors", withData(tensors)),
                Arguments.of("model.gguf", withData(gguf)),
                Arguments.of("model.pt", zip.toByteArray()),
                Arguments.of("train.parquet", ascii("PAR1" + "rows".repeat(20) + "PAR1")));
    }

    @ParameterizedTest
    @MethodSource("wholeFiles")
    void a_file_is_reported_until_it_is_whole(String name, byte[] whole) throws Exception {
        for (int length : new int[] {0, 12, whole.length / 2, whole.length - 20}) {
            Files.write(folder.resolve(name), Arrays.copyOf(whole, length));
            assertThat(found()).as("%d bytes", length).containsExactly(name);
        }
        Files.write(folder.resolve(name), whole);
        assertThat(found()).isEmpty();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void weights_that_are_open_for_writing_are_reported_but_a_log_is_not() throws Exception {
        Path preallocated = Files.write(folder.resolve("model.onnx"), new byte[100]);

        try (PausedWriter _ = new PausedWriter(preallocated);
                PausedWriter _ = new PausedWriter(folder.resolve("train.log"))) {
            assertThat(found()).containsExactly("model.onnx");
        }
        assertThat(found()).isEmpty();
    }

    /** The sizes are those of 256 elements. */
    @ParameterizedTest
    @CsvSource({"0, 1024, 32", "2, 144, 64", "10, 84, 32", "14, 210, 8", "23, 136, 32", "39, 136, 32", "41, 36, 32"})
    void a_gguf_file_that_lacks_one_byte_is_reported(int type, int tensorBytes, int alignment) throws Exception {
        ByteBuffer gguf = buffer().put(ascii("GGUF")).putInt(3).putLong(1).putLong(1);
        gguf.putLong(17).put(ascii("general.alignment")).putInt(4).putInt(alignment);
        gguf.putLong(1).put(ascii("t")).putInt(1).putLong(256).putInt(type).putLong(0);
        int sizeBytes = Math.ceilDiv(gguf.position(), alignment) * alignment + tensorBytes;

        Files.write(folder.resolve("model.gguf"), Arrays.copyOf(withData(gguf), sizeBytes - 1));
        assertThat(found()).containsExactly("model.gguf");
        Files.write(folder.resolve("model.gguf"), Arrays.copyOf(withData(gguf), sizeBytes));
        assertThat(found()).isEmpty();
    }

    @Test
    void pointers_and_downloads_are_reported_but_unknown_formats_are_not() throws Exception {
        new TestTree()
                .file("blob.incomplete", "x")
                .file("clone.safetensors", "version https://git-lfs.github.com/spec/v1\n")
                .file("easy-install.pth", "")
                .file("encrypted.safetensors", "abcdefgh{ijk")
                .writeFolder(folder);

        assertThat(found()).containsExactly("blob.incomplete", "clone.safetensors");
    }

    private List<String> found() throws Exception {
        return TreeScanner.dryRun(folder, ScanOptions.DEFAULT, _ -> {})
                .incomplete()
                .paths();
    }

    private static byte[] withData(ByteBuffer header) {
        byte[] file = new byte[header.position() + 32];
        header.get(0, file);
        return file;
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
