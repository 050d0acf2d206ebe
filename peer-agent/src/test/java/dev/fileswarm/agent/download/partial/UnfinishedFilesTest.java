package dev.fileswarm.agent.download.partial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.serve.Heard;
import dev.fileswarm.agent.swarm.serve.SharedFiles;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class UnfinishedFilesTest {
    private static final String NAME = "film.mkv";

    /** A hole takes no room on the disk, and minutes to hash. */
    private static final ContentId HUGE =
            new ContentId(ContentId.parse("ab".repeat(32) + "-1").root(), ChunkLayout.ofChunkCount(256L << 30, 1));

    private final TestContent content = TestContent.standard(50_000);
    private final List<Check> checks = new ArrayList<>();

    @TempDir
    private Path folder;

    @TempDir
    private Path home;

    private Catalogue catalogue;
    private Library library;
    private SharedFiles sharedFiles;
    private UnfinishedFiles unfinished;

    @BeforeEach
    void open() throws Exception {
        catalogue = Catalogue.open(home);
        Heard heard = new Heard();
        library = heard.library;
        sharedFiles = heard.open(catalogue);
        unfinished = new UnfinishedFiles(library, sharedFiles);
    }

    @AfterEach
    void close() throws Exception {
        checks.forEach(check -> check.isGivenUp = true);
        unfinished.close();
        sharedFiles.close();
        catalogue.close();
    }

    @Test
    @Needs(Ability.REPLACING_OPEN_FILES)
    void a_file_that_has_its_name_and_could_not_be_shared_is_begun_anew_once_it_is_deleted() throws Exception {
        PartFile part = fetch();
        Files.delete(part.finalPath());

        assertThatThrownBy(() -> unfinished.finished(part, NAME)).isInstanceOf(IOException.class);
        unfinished.release(part);

        assertThat(library.find(content.id(), Scope.PUBLIC)).isEmpty();
        assertThat(fetch().finalPath()).hasBinaryContent(content.bytes());
    }

    @Test
    void a_file_whose_download_was_cancelled_when_it_had_its_name_is_begun_anew_once_it_is_deleted() throws Exception {
        PartFile part = fetch();
        unfinished.release(part);
        Files.delete(part.finalPath());

        assertThat(fetch().finalPath()).hasBinaryContent(content.bytes());
    }

    @Test
    void files_are_checked_one_after_the_other() throws Exception {
        Check first = new Check("first.mkv", false);
        await().until(() -> first.bytes > 0);
        Check second = new Check("second.mkv", false);
        await().until(() -> second.isWaiting);
        assertThat(second.bytes).isZero();

        first.isGivenUp = true;

        await().until(() -> second.bytes > 0);
    }

    @Test
    void a_file_that_somebody_waits_for_is_checked_before_others() throws Exception {
        Check left = new Check("left.mkv", false);
        await().until(() -> left.bytes > 0);

        Check awaited = new Check("awaited.mkv", true);
        await().until(() -> awaited.bytes > 0 && left.isWaiting);

        awaited.isGivenUp = true;
        await().until(() -> !left.isWaiting);
    }

    @Test
    void a_file_that_somebody_begins_to_wait_for_is_checked_before_others() throws Exception {
        Check left = new Check("left.mkv", false);
        await().until(() -> left.bytes > 0);
        Check asked = new Check("asked.mkv", false);
        await().until(() -> asked.isWaiting);

        unfinished.awaited(asked.request);

        await().until(() -> asked.bytes > 0 && left.isWaiting);
    }

    @Test
    @Timeout(60)
    void a_download_whose_disk_failed_for_a_moment_goes_on_when_it_is_asked_for_again() throws Exception {
        TestContent film = TestContent.standard(600_000);
        FetchRequest request = FetchRequest.whole(film.id(), folder, NAME);
        PartFile part = unfinished.open(request, PartOpener.ofFile(request), true, event -> {});
        part.manifest(film.manifest());
        Path away = Files.move(part.partPath(), folder.resolve("away"));
        await().until(() -> isRefused(part, film));
        Files.write(away, new byte[300_000], StandardOpenOption.WRITE); // it had not kept what came
        Files.move(away, part.partPath());
        unfinished.release(part);

        PartFile again = unfinished.open(request, PartOpener.ofFile(request), true, event -> {});

        for (int chunk = 0; chunk < 3; chunk++) accept(again, film, chunk);
        assertThat(again.finish(false)).hasBinaryContent(film.bytes());
        unfinished.release(again);
    }

    private static boolean isRefused(PartFile part, TestContent content) {
        try {
            accept(part, content, 0);
            return false;
        } catch (StoreException e) {
            return true;
        }
    }

    private static void accept(PartFile part, TestContent content, int chunk) throws StoreException {
        BlockRun whole = content.wholeOf(new ChunkIndex(chunk));
        part.accept(whole, content.slice(whole));
    }

    /** The check of an unfinished file that is given up before its end. */
    private final class Check {
        final FetchRequest request;
        volatile boolean isWaiting;
        volatile boolean isGivenUp;
        volatile long bytes = -1;

        Check(String name, boolean isAwaited) throws IOException {
            leaveUnfinished(name);
            request = FetchRequest.whole(HUGE, folder, name);
            checks.add(this);
            Thread.ofVirtual().start(() -> {
                try {
                    unfinished.open(request, PartOpener.ofFile(request), isAwaited, this::hear);
                } catch (StoreException | AgentException | InterruptedException e) {
                    throw new AssertionError(e);
                } catch (CancellationException e) {
                    // given up
                }
            });
        }

        private void hear(AgentEvent event) {
            if (isGivenUp) throw new CancellationException();
            long checked = ((AgentEvent.Hashing) event).bytes();
            isWaiting = checked == bytes;
            bytes = checked;
        }
    }

    private void leaveUnfinished(String name) throws IOException {
        Path path = folder.resolve("." + name + "." + HUGE.shortForm() + ".part");
        try (RandomAccessFile hole = new RandomAccessFile(path.toFile(), "rw")) {
            hole.setLength(HUGE.sizeBytes());
        }
    }

    private PartFile fetch() throws Exception {
        FetchRequest request = new FetchRequest.File(
                content.id().toString(), new FetchTarget(folder, NAME, false), FetchOptions.DEFAULT);
        PartFile part = unfinished.open(request, PartOpener.ofFile(request), true, event -> {});
        BlockRun whole = content.wholeOf(new ChunkIndex(0));
        part.accept(whole, content.slice(whole));
        part.finish(false);
        return part;
    }
}
