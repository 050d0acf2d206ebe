package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("tracker")
class StoreTest {
    @TempDir
    Path folder;

    @Test
    void the_store_that_one_tracker_left_serves_several() {
        Fileswarm host = Fileswarm.inProcess(folder.resolve("host"));
        Fileswarm anna = Fileswarm.inProcess(folder.resolve("anna"));
        try (Running tracker = tracker(host)) {
            anna.run("register", "anna", "--tracker", url(tracker)).expect(0);
        }
        try (Running store = host.asProcess().start("store", "--port", "0")) {
            String uri = store.await("store listening on (mongodb://\\S+)").group(1);
            String file = store.await("--mongodb-file (.+)").group(1);
            assertThat(uri).doesNotContain("@");
            assertThat(host.asProcess()
                            .run("tracker", "--port", "0", "--management-port", "0", "--mongodb", uri)
                            .expect(1)
                            .err())
                    .contains("--mongodb-file", "store.uri");
            try (Running one = tracker(host, "--mongodb-file", file);
                    Running other = tracker(
                            host,
                            "--mongodb-file",
                            file,
                            "--data",
                            folder.resolve("other").toString())) {
                for (Running tracker : new Running[] {one, other})
                    assertThat(anna.run("who", "anna", "--tracker", url(tracker))
                                    .status())
                            .isZero();
            }
        }
    }

    private static Running tracker(Fileswarm host, String... options) {
        String[] command = {"tracker", "--port", "0", "--management-port", "0"};
        return host.start(Stream.concat(Stream.of(command), Stream.of(options)).toArray(String[]::new));
    }

    private static String url(Running tracker) {
        return tracker.await("tracker listening on (http\\S+)").group(1);
    }
}
