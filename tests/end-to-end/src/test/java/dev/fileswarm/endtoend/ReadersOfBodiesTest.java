package dev.fileswarm.endtoend;

import java.io.IOException;
import java.nio.file.Files;

class ReadersOfBodiesTest extends VersionReadersContract {
    @Override
    void publishSecond() throws IOException {
        Files.createFile(source.resolve("second.txt"));
        anna.run("push", source.toString(), "--snapshot").expect(0);
    }

    @Override
    String treeIdEnding() {
        return "[0-9]";
    }
}
