package dev.fileswarm.agent.service.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedLossTest {
    /** Takes words of the form {@code PATH=BYTES}. */
    private static Stream<TreeEntry.File> filesOf(String words) {
        return Stream.of(words.split(" "))
                .map(word -> word.split("="))
                .map(parts -> new TreeEntry.File(
                        parts[0],
                        false,
                        new ContentId(MerkleTree.emptyRoot(), ChunkLayout.standard(Long.parseLong(parts[1]))),
                        0,
                        0));
    }

    @ParameterizedTest
    @CsvSource({
        "m-q8.gguf=900,                                    m-q2.gguf=300,         0, 600",
        "yolo-x.pt=900,                                    yolo-n.pt=100,         0, 800",
        "1/model.safetensors=100 1/optimizer.bin=200 1/rng_state.pth=1, pytorch_model.bin=100, 2, 201",
        "x.onnx=100 a.csv=900 train.bin=900 cells.h5=900,  x.onnx=100,            0, 0",
        "model.pt=100 data/0.pt=900 data/1.pt=900,         model.pt=100,          0, 0",
        "old.gguf=900,                                     notes.txt=900,         0, 0",
        "model.gguf=900000,                                model.gguf=200,        0, 0"
    })
    void only_weights_and_optimizer_files_give_way_to_new_weights(
            String removed, String added, long files, long bytes) {
        assertThat(ExpectedLoss.ofWeights(() -> Stream.concat(
                        filesOf(removed).map(file -> new EntryPair(file, null)),
                        filesOf(added).map(file -> new EntryPair(null, file)))))
                .isEqualTo(new ExpectedLoss(files, bytes));
    }
}
