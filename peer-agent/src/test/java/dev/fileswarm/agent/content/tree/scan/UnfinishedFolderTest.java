package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.review.Review;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings about a folder whose writer has not finished. */
class UnfinishedFolderTest extends ScanFixture {
    @ParameterizedTest
    @CsvSource({
        "model-00001-of-00002.safetensors, model-00002-of-00002.safetensors",
        "model-00002-of-00002.fp16.safetensors, model-00001-of-00002.fp16.safetensors",
        "model-00001-of-000002.safetensors, model-00002-of-000002.safetensors",
        "model-1-of-2.safetensors, model-2-of-2.safetensors",
        "flax_model-00001-of-00002.msgpack, flax_model-00002-of-00002.msgpack",
        "q4-00001-of-00002.gguf, q4-00002-of-00002.gguf",
        "q8.gguf.part1of2, q8.gguf.part2of2",
        "variables.data-00000-of-00002, variables.data-00001-of-00002",
        "variables.data-00001-of-00002, variables.data-00000-of-00002",
        "data-00001-of-00002.arrow, data-00000-of-00002.arrow"
    })
    @Needs(Ability.SYMBOLIC_LINKS)
    void a_missing_shard_is_named_until_it_is_there(String present, String missing) throws Exception {
        new TestTree().file(present, "x").writeFolder(source);
        assertThat(warnings(scan())).singleElement().asString().contains("missing: " + missing + ";");

        Files.createSymbolicLink(source.resolve(missing), Path.of(present));
        assertThat(warnings(scan())).isEmpty();
    }

    @Test
    void an_index_names_its_shards_unless_it_is_of_a_format_that_was_left_out() throws Exception {
        new TestTree()
                .file("model.safetensors.index.json", """
        {"metadata": {"a": "b"}, "weight_map": {"x": "a.safetensors", "y": "b.safetensors"}}""")
                .file("pytorch_model.bin.index.json", """
        {"weight_map": {"x": "a.bin"}}""")
                .writeFolder(source);
        assertThat(warnings(scan())).singleElement().asString().contains("a.safetensors", "a.bin");

        Files.writeString(source.resolve("a.safetensors"), "x");
        assertThat(warnings(scan())).singleElement().asString().contains("missing: b.safetensors;");
    }

    @ParameterizedTest
    @CsvSource({
        "ln -s gone, model-00002-of-00002.bin",
        "touch, model-00002-of-00002.bin",
        "printf '{' >, model.safetensors.index.json",
        "touch, pytorch_model.bin.index.json"
    })
    @Needs(Ability.POSIX_PROGRAMS)
    void a_shard_or_an_index_that_cannot_be_loaded_is_named(String command, String path) throws Exception {
        new TestTree()
                .file("model-00001-of-00002.bin", "x")
                .file("model-00002-of-00002.bin", "x")
                .writeFolder(source);
        shell("rm -f " + path + "; " + command + " " + path);

        assertThat(warnings(scan())).singleElement().asString().contains(path);
    }

    @Test
    void similar_names_and_other_indexes_cause_no_warning() throws Exception {
        new TestTree()
                .file("broken.index.json", "{\"weight_map\": [")
                .file("page-1-of-3.jpg", "x")
                .file("fold_1_of_5.pt", "x")
                .file("scan-00007-of-00002.bin", "x")
                .file("train-00000-of-00002-0123456789abcdef.parquet", "x")
                .file("train-00001-of-00002-fedcba9876543210.parquet", "x")
                .writeFolder(source);

        assertThat(warnings(scan())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "touch tokenizer.json, tokenizer.json",
        "touch empty/late, empty/late",
        "mkdir late, late",
        "ln -s weights late, late",
        "ln -sfn empty link, link",
        "rm link, link",
        "rmdir empty, empty"
    })
    void a_path_that_changes_during_the_scan_is_named(String command, String path) throws Exception {
        assertThat(warnings(scanDuring(command))).singleElement().asString().contains(": " + path + ";");
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void an_index_outranks_the_total_in_the_names_of_its_own_shards() throws Exception {
        new TestTree()
                .file("a-00001-of-00004.safetensors", "x")
                .file("b-00001-of-00002.safetensors", "x")
                .file("model.safetensors.index.json", """
                        {"weight_map": {"x": "a-00001-of-00004.safetensors", "y": "a-00002-of-00004.safetensors"}}""")
                .writeFolder(source);
        assertThat(scan().summary().missingShards().paths())
                .containsExactly("a-00002-of-00004.safetensors", "b-00002-of-00002.safetensors");

        shell("echo x | tee a-00002-of-00004.safetensors >b-00002-of-00002.safetensors");
        assertThat(warnings(scan())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        ".nfs000123, 0",
        ".nfs00000000012c4a7f00000003, 0",
        ".fuse_hidden0001, 0",
        ".smbdeleteAAA1f4.4, 0",
        ".__smb001A, 0",
        ".__afs3F2A, 0",
        ".nfsrc, 1",
        ".nfsd, 1"
    })
    void deleted_files_that_are_still_open_are_left_out(String name, int files) throws Exception {
        new TestTree().file(name, "x").writeFolder(source);

        assertThat(scan().summary().fileCount()).isEqualTo(files);
    }

    @Test
    void excluded_and_temporary_files_may_appear() throws Exception {
        assertThat(warnings(scanDuring("touch train.log gone && rm gone"))).isEmpty();
    }

    private ScanResult scanDuring(String command) throws Exception {
        new TestTree()
                .folder("empty")
                .link("link", "weights")
                .file("weights", "x")
                .writeFolder(source);
        return scan(ScanOptions.DEFAULT.withExcludes(List.of("*.log")).withObserver(new ScanObserver() {
            @Override
            public void begin(TreeIndex draft, BlockReader body) throws IOException, InterruptedException {
                shell(command);
            }
        }));
    }

    private List<String> warnings(ScanResult scan) {
        Review review = new Review(List.of());
        review.addFiles(scan.summary(), /* isPrivate= */ false);
        return review.findings().stream()
                .map(finding -> finding.text() + "; " + finding.remedy())
                .toList();
    }
}
