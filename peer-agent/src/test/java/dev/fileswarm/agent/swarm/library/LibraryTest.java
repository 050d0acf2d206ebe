package dev.fileswarm.agent.swarm.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.TestParts;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryTest {
    private static final ChunkIndex FIRST = new ChunkIndex(0);
    private static final ChunkIndex SECOND = new ChunkIndex(1);

    private final TestContent content = TestContent.standard(300_000);
    private final List<String> announced = new ArrayList<>();
    private final Library library = new Library(new Library.Announcements() {
        @Override
        public void held(ContentId id, ChunkSet chunks) {
            announced.add("held " + chunks.indexes().boxed().toList());
        }

        @Override
        public void progressed(ContentId id, ChunkSet chunks) {
            announced.add("progressed " + chunks.indexes().boxed().toList());
        }

        @Override
        public void verified(ContentId id, Scope scope, ChunkIndex chunk) {
            announced.add("verified " + chunk.value());
        }

        @Override
        public void gone(ContentId id) {
            announced.add("gone");
        }
    });

    @TempDir
    Path folder;

    @Test
    void providers_of_one_content_are_announced_and_read_together() throws Exception {
        try (PartFile one = partWith("one", FIRST);
                PartFile other = partWith("other", SECOND)) {
            Library.Registration first = library.serve(Provider.of(one));
            Library.Registration second = library.serve(Provider.of(other));
            BlockRun run = new BlockRun(SECOND, 0, 1);
            ByteBuffer read = ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES);

            library.find(content.id(), Scope.PUBLIC).orElseThrow().read(run, read);
            library.announceProgress(content.id(), one.held());
            first.close();
            second.close();

            assertThat(read.flip()).isEqualTo(content.slice(run));
        }
        assertThat(announced).containsExactly("held [0]", "held [0, 1]", "progressed [0, 1]", "held [1]", "gone");
        assertThat(library.find(content.id(), Scope.PUBLIC)).isEmpty();
    }

    @Test
    void every_lookup_hides_the_providers_of_other_scopes() throws Exception {
        Scope readers = new Scope("a".repeat(32));
        try (PartFile one = partWith("one", FIRST);
                PartFile other = partWith("other", SECOND)) {
            Provider open = Provider.of(one);
            Provider secret = new Provider(Provider.of(other).source(), Provider.Reason.DOWNLOAD, readers);
            library.add(open);
            library.add(secret);

            assertThat(library.providers(content.id(), readers)).containsExactly(open, secret);
            assertThat(library.sources(Provider.Reason.DOWNLOAD, ContentSource.class, readers))
                    .containsExactly(open.source(), secret.source());
            for (Scope outsiders : List.of(Scope.PUBLIC, new Scope("b".repeat(32)))) {
                assertThat(library.providers(content.id(), outsiders)).containsExactly(open);
                assertThat(library.sources(Provider.Reason.DOWNLOAD, ContentSource.class, outsiders))
                        .containsExactly(open.source());
                assertThat(library.find(content.id(), outsiders)).contains(open.source());
            }
        }
    }

    @Test
    void a_watcher_hears_of_its_content_until_it_leaves() {
        AtomicInteger changes = new AtomicInteger();
        try (Library.Registration _ = library.watch(content.id(), changes::incrementAndGet)) {
            library.verified(content.id(), Scope.PUBLIC, FIRST);
            library.announce(content.id());
            library.announce(TestContent.standard(5).id());
        }
        library.announce(content.id());

        assertThat(changes).hasValue(2);
    }

    @Test
    void a_file_is_read_only_if_its_attributes_leave_a_doubt() throws Exception {
        Path file = content.writeTo(folder.resolve("file"));
        FileStamp recorded = FileStamp.of(file);
        assertThat(FileCheck.of(file, recorded).verdict()).isEqualTo(FileCheck.Verdict.UNCHANGED);

        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        assertThat(FileCheck.of(file, recorded).verdict()).isEqualTo(FileCheck.Verdict.TOUCHED);
        assertThat(FileCheck.rehash(file, content.id())).contains(FileStamp.of(file));

        Files.write(file, new byte[300_000]);
        assertThat(FileCheck.rehash(file, content.id())).isEmpty();

        Files.write(file, new byte[1]);
        assertThat(FileCheck.of(file, recorded).verdict()).isEqualTo(FileCheck.Verdict.CHANGED);

        Files.delete(file);
        assertThat(FileCheck.of(file, recorded).verdict()).isEqualTo(FileCheck.Verdict.MISSING);
    }

    private PartFile partWith(String name, ChunkIndex chunk) throws IOException {
        PartFile part = TestParts.open(folder, name, content.id());
        part.manifest(content.manifest());
        part.accept(content.wholeOf(chunk), content.slice(content.wholeOf(chunk)));
        return part;
    }
}
