package dev.fileswarm.agent.swarm.library;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.TestParts;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartFileSourceTest {
    @Test
    void a_read_that_the_end_of_the_download_overtakes_is_to_be_repeated(@TempDir Path folder) throws Exception {
        TestContent content = TestContent.standard(100);
        BlockRun block = content.wholeOf(new ChunkIndex(0));
        ContentSource source;
        try (PartFile part = TestParts.open(folder, "film.mkv", content.id())) {
            source = new PartFileSource(part);
            part.manifest(content.manifest());
            part.accept(block, content.slice(block));
            part.finish(false);
        }

        assertThatThrownBy(() -> source.read(block, ByteBuffer.allocate(100))).isInstanceOf(FileInDoubtException.class);
        assertThatThrownBy(() -> source.blockHashes(block.chunk(), 0, 1)).isInstanceOf(FileInDoubtException.class);
    }
}
