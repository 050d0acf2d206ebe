package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example's callback against a real agent, from a stand-in for the Trainer. */
@Tag("slow")
@Tag("artifacts")
class TrainerCallbackTest {
    private static final Path TRAINER =
            Fileswarm.CHECKOUT.resolve("tests/end-to-end/src/test/resources/stand_in_trainer.py");
    private static final String WEIGHTS = "pytorch_model.bin";

    @TempDir
    Path folder;

    @Test
    void checkpoints_are_published_as_patches_without_training_state_or_waiting() throws IOException {
        try (Network network = Network.start(folder)) {
            network.peers("anna", "web");
            Fileswarm anna = network.home("anna");
            Path output = network.folder("output");

            Fileswarm.Result training = anna.asProcess()
                    .with("PYTHONPATH", Fileswarm.CHECKOUT.resolve("examples").toString())
                    .through("python3", "-B", TRAINER.toString(), output.toString())
                    .run()
                    .expect(0);

            assertThat(training.err()).containsOnlyOnce("training continues").contains("checkpoint-2 failed");
            assertThat(training.out()).contains("\"patch\":{\"base\":1,", "\"patch\":{\"base\":2,");
            assertThat(training.out()).contains("a job passes anna/model --exclude");
            assertThat(anna.run("versions", "model").expect(0).out())
                    .contains("step 3", "step 4")
                    .doesNotContain("step 1", "step 5");

            Path last = Files.move(output.resolve("checkpoint-4"), folder.resolve("moved"));
            Path into = network.folder("into");
            network.home("web")
                    .run("get", "anna/model", "--into", into.toString())
                    .expect(0);
            Path model = into.resolve("model");
            assertThat(model.toFile().list()).containsExactlyInAnyOrder("config.json", "tokenizer.json", WEIGHTS);
            assertThat(model.resolve(WEIGHTS)).hasSameBinaryContentAs(last.resolve(WEIGHTS));
        }
    }
}
