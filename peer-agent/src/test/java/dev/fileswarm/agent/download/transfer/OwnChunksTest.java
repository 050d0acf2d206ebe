package dev.fileswarm.agent.download.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.TestParts;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.NoAnnouncements;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnChunksTest {
    private final TestContent content = TestContent.standard(300_000);
    private final Library library = new Library(new NoAnnouncements());

    @TempDir
    Path folder;

    @Test
    void a_chunk_whose_source_ends_as_the_copy_begins_is_left_to_the_peers() throws Exception {
        try (PartFile ending = partWith("ending", 0);
                PartFile staying = partWith("staying", 1);
                PartFile part = partWith("new")) {
            library.add(Provider.of(ending));
            library.add(Provider.of(staying));
            ChunkSet all = ChunkSet.all(content.id().layout().chunkCount());

            new OwnChunks(library, part, all, new DownloadTarget.InPlace())
                    .copy(_ -> library.remove(Provider.of(ending)));

            assertThat(part.held().indexes()).containsExactly(1);
        }
    }

    private PartFile partWith(String name, int... chunks) throws IOException {
        PartFile part = TestParts.open(folder, name, content.id());
        part.manifest(content.manifest());
        for (int chunk : chunks) {
            BlockRun blocks = content.wholeOf(new ChunkIndex(chunk));
            part.accept(blocks, content.slice(blocks));
        }
        return part;
    }
}
