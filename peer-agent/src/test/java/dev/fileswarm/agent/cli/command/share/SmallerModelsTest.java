package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** New weights excuse the loss of other weights, and of nothing else. */
@Tag("slow")
@Tag("artifacts")
class SmallerModelsTest extends TwoWritersFixture {
    @Test
    void new_weights_do_not_excuse_the_loss_of_data() throws Exception {
        shell("cd annas; mkdir data; for n in $(seq 50); do echo $n > data/$n.csv; done; echo one > x.onnx");
        ok(push(anna, annas));

        shell("cd annas; rm -r data; echo two > x.onnx");

        assertThat(failed(push(anna, annas))).contains("most files are gone");
        assertThat(failed(push(anna, copy(annas, folder.resolve("build"))))).contains("most files are gone");
    }

    @Test
    void a_smaller_checkpoint_may_come_from_another_folder() throws Exception {
        shell("cp -R annas next; seq 50000 > annas/optimizer.pt; seq 9000 > annas/model.pt; seq 9001 > next/model.pt");
        ok(push(anna, annas));

        ok(push(anna, folder.resolve("next"), "--dry-run"));
        ok(push(anna, folder.resolve("next")));
    }

    @Test
    void a_smaller_quantization_replaces_a_single_file() throws Exception {
        shell("seq 50000 > q8.gguf; seq 9000 > q2.gguf");
        ok(anna.run("push", folder.resolve("q8.gguf").toString(), "model" + count));

        ok(anna.run("push", folder.resolve("q2.gguf").toString(), "model" + count));
    }

    @Test
    void a_watch_follows_a_smaller_quantization() throws Exception {
        shell("seq 50000 > annas/model.gguf");
        ok(push(anna, annas, "--watch"));

        shell("seq 9000 > draft; mv draft annas/model.gguf");
        await().until(() -> latest() == 3);
        shell("echo later > draft; mv draft annas/plan");

        await().until(() -> latest() == 4);
        ok(anna.run("withdraw", annas.toString()));
    }
}
