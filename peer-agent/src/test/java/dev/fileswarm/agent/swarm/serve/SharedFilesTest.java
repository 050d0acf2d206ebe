package dev.fileswarm.agent.swarm.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.store.TestParts;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.peer.transfer.FileChangedException;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnDisk;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.agent.swarm.serve.SharedFilesListener.Reason;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SharedFilesTest {
    private static final ChunkIndex FIRST = new ChunkIndex(0);
    private static final ChunkIndex SECOND = new ChunkIndex(1);

    private final TestContent content = TestContent.standard(300_000);
    private final Heard heard = new Heard();

    @TempDir
    private Path folder;

    @TempDir
    private Path home;

    private Catalogue catalogue;
    private SharedFiles sharedFiles;
    private Path file;

    @BeforeEach
    void writeAndOpen() throws Exception {
        file = content.writeTo(folder.resolve("film.mkv"));
        open();
    }

    private void open() throws Exception {
        catalogue = Catalogue.open(home);
        sharedFiles = heard.open(catalogue);
    }

    @AfterEach
    void close() throws Exception {
        sharedFiles.close();
        catalogue.close();
    }

    @Test
    void a_shared_file_is_uploaded_from() throws Exception {
        SharedEntry entry = sharedFiles.add(file);

        assertThat(entry.content()).isEqualTo(content.id());
        assertThat(entry.name()).isEqualTo("film.mkv");
        assertThat(sharedFiles.list()).containsExactly(entry);
        assertThat(heard.take())
                .containsExactly("offered film.mkv " + content.id().shortForm());
        ContentSource source = find(content.id());
        assertThat(source.held().isComplete()).isTrue();
        requireServes(source);
        assertThat(heard.library.find(TestContent.standard(5).id(), Scope.PUBLIC))
                .isEmpty();
    }

    @Test
    void a_reader_that_still_has_a_withdrawn_source_is_told_so() throws Exception {
        sharedFiles.add(file);
        ContentSource source = find(content.id());
        Files.writeString(file, "changed");
        sharedFiles.recheck();

        assertThatThrownBy(() -> source.chunkHashes(0, 1)).isInstanceOf(ChunkWithdrawnException.class);
    }

    @Test
    void the_periodic_check_lets_a_disk_be_unmounted() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        try (SmallDisk _ = SmallDisk.mount(disk, 1_000)) {
            SmallDisk.mount(disk, 1_000); // on top, so that one is left to close
            sharedFiles.add(content.writeTo(disk.resolve("film.mkv")));
            requireServes(find(content.id()));
            ProcessBuilder umount = new ProcessBuilder("umount", disk.toString());
            assertThat(umount.start().waitFor()).isNotZero();

            sharedFiles.recheck();

            await().until(() -> umount.start().waitFor() == 0); // a process that is just starting has every descriptor
        }
    }

    private void requireServes(ContentSource source) throws IOException {
        BlockRun run = new BlockRun(SECOND, 1, 2);
        ByteBuffer read = ByteBuffer.allocate((int) content.layout().lengthOf(run));
        source.read(run, read);
        assertThat(read.flip()).isEqualTo(content.slice(run));
        assertThat(source.chunkHashes(0, 2)).isEqualTo(content.chunkHashes());
        assertThat(source.blockHashes(FIRST, 2, 3)).isEqualTo(Arrays.copyOfRange(content.blockHashes(FIRST), 64, 160));
    }

    @Test
    void sharing_it_again_changes_nothing_and_hashes_nothing() throws Exception {
        AtomicInteger hashed = new AtomicInteger();
        HashProgress counting = (done, total) -> hashed.incrementAndGet();
        SharedEntry entry = sharedFiles.add(file, "film.mkv", ChunkLayout::standard, false, counting);
        assertThat(hashed).hasValueGreaterThan(0);
        heard.take();
        hashed.set(0);

        assertThat(sharedFiles.add(file, "film.mkv", ChunkLayout::standard, false, counting))
                .isEqualTo(entry);
        assertThat(heard.take()).isEmpty();

        SharedEntry renamed = sharedFiles.add(file, "other.mkv", ChunkLayout::standard, false, counting);
        assertThat(renamed.content()).isEqualTo(entry.content());
        assertThat(hashed).hasValue(0);
        assertThat(heard.take())
                .containsExactly(
                        "offered other.mkv " + content.id().shortForm(),
                        "withdrawn film.mkv " + content.id().shortForm() + " REPLACED");
    }

    @Test
    void it_is_recognised_in_a_later_run_and_served_at_once() throws Exception {
        SharedEntry entry = sharedFiles.add(file);
        close();
        open();
        requireServes(find(content.id()));
        AtomicInteger hashed = new AtomicInteger();
        assertThat(sharedFiles.add(
                        file, "film.mkv", ChunkLayout::standard, false, (done, total) -> hashed.incrementAndGet()))
                .isEqualTo(entry);
        assertThat(hashed).hasValue(0);
    }

    @Test
    @Needs(Ability.WRITEBACK_CONTROL)
    void a_write_through_a_mapping_ends_the_serving_of_the_former_content(@TempDir(factory = OnDisk.class) Path onDisk)
            throws Exception {
        Path mapped = Files.write(onDisk.resolve("weights"), new byte[100_000]);
        try (FileChannel channel = FileChannel.open(mapped, StandardOpenOption.READ, StandardOpenOption.WRITE);
                Arena arena = Arena.ofConfined()) {
            MemorySegment weights = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size(), arena);
            weights.fill((byte) 1);
            SharedEntry former = sharedFiles.add(mapped);
            ContentSource source = find(former.content());

            weights.fill((byte) 2);

            assertThatThrownBy(() -> source.blockHashes(FIRST, 0, 1)).isInstanceOf(FileInDoubtException.class);
            assertThat(sharedFiles.add(mapped).content()).isNotEqualTo(former.content());
        }
    }

    @Test
    void another_layout_is_another_content_and_takes_its_place() throws Exception {
        sharedFiles.add(file);
        heard.take();
        SharedEntry entry = sharedFiles.add(
                file, "film.mkv", sizeBytes -> ChunkLayout.ofChunkCount(sizeBytes, 7), true, HashProgress.NONE);

        assertThat(entry.content().toString()).endsWith("-300000-n7");
        assertThat(entry.sha1()).isPresent();
        assertThat(heard.library.find(content.id(), Scope.PUBLIC)).isEmpty();
        assertThat(heard.take())
                .hasSize(3)
                .last()
                .isEqualTo("gone " + content.id().shortForm());
    }

    @Test
    void a_file_that_changed_is_refused_and_withdrawn() throws Exception {
        sharedFiles.add(file);
        heard.take();
        ContentSource source = find(content.id());
        Files.write(file, new byte[] {1}, StandardOpenOption.APPEND);

        assertThatThrownBy(() -> requireServes(source))
                .isInstanceOf(FileChangedException.class)
                .hasMessage("the file has changed since it was offered");
        assertThat(heard.library.find(content.id(), Scope.PUBLIC)).isEmpty();
        assertThat(sharedFiles.list()).isEmpty();
        assertThat(heard.take())
                .containsExactly(
                        "withdrawn film.mkv " + content.id().shortForm() + " CHANGED",
                        "gone " + content.id().shortForm());
        assertThatThrownBy(() -> source.blockHashes(FIRST, 0, 1)).isInstanceOf(FileChangedException.class);
        assertThat(heard.take()).isEmpty();
    }

    @Test
    @Timeout(60)
    void a_file_that_was_touched_is_read_again_before_it_is_served_on() throws Exception {
        sharedFiles.add(file);
        heard.take();
        ContentSource source = find(content.id());
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(100)));

        assertThatThrownBy(() -> requireServes(source)).isInstanceOf(FileInDoubtException.class);
        await().until(() -> serves(content.id()));

        assertThat(heard.take()).as("withdrawn").isEmpty();
        assertThat(sharedFiles.list())
                .singleElement()
                .satisfies(entry -> assertThat(entry.stamp()).isEqualTo(FileStamp.of(file)));
    }

    @Test
    @Timeout(60)
    void many_files_that_were_touched_are_found_by_one_look_at_all() throws Exception {
        for (int i = 0; i < 20; i++) sharedFiles.add(Files.write(folder.resolve("file" + i), new byte[] {(byte) i}));
        heard.take();
        for (SharedEntry entry : sharedFiles.list()) {
            Files.setLastModifiedTime(entry.path(), FileTime.from(Instant.now().minusSeconds(100)));
        }

        sharedFiles.recheck();

        await().until(() -> sharedFiles.list().stream().allMatch(entry -> serves(entry.content())));
        assertThat(heard.take()).isEmpty();
    }

    @Test
    @Timeout(60)
    void a_file_of_the_same_size_with_other_bytes_is_not_served_and_then_withdrawn() throws Exception {
        sharedFiles.add(file);
        heard.take();
        ContentSource source = find(content.id());
        byte[] bytes = Files.readAllBytes(file);
        bytes[123_456] ^= 1;
        Files.write(file, bytes);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(100)));

        assertThatThrownBy(() -> requireServes(source)).isInstanceOf(FileInDoubtException.class);

        heard.await("gone " + content.id().shortForm());
        assertThat(heard.take()).contains("withdrawn film.mkv " + content.id().shortForm() + " CHANGED");
        assertThat(sharedFiles.list()).isEmpty();
    }

    private boolean serves(ContentId id) {
        BlockRun run = new BlockRun(FIRST, 0, 1);
        try {
            find(id).read(run, ByteBuffer.allocate((int) id.layout().lengthOf(run)));
            return true;
        } catch (FileInDoubtException e) {
            return false;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_file_that_was_replaced_after_being_read_is_served_anew() throws Exception {
        sharedFiles.add(file);
        requireServes(find(content.id()));
        byte[] bytes = content.bytes().clone();
        for (int at = 0; at < bytes.length; at++) bytes[at] ^= 1;
        TestContent other = new TestContent(bytes, content.layout());
        Path replacement = other.writeTo(folder.resolve("new"));
        Files.move(replacement, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);

        assertThat(sharedFiles.add(file).content()).isEqualTo(other.id());
        ByteBuffer read = ByteBuffer.allocate(16_384);
        find(other.id()).read(new BlockRun(SECOND, 0, 1), read);
        assertThat(read.flip()).isEqualTo(other.slice(new BlockRun(SECOND, 0, 1)));
        assertThat(heard.library.find(content.id(), Scope.PUBLIC)).isEmpty();
    }

    @Test
    @Timeout(60)
    void a_file_whose_size_and_time_were_put_back_after_a_change_is_found_out_when_somebody_got_bad_bytes()
            throws Exception {
        SharedEntry entry = sharedFiles.add(file);
        ContentSource source = heard.library.find(content.id(), Scope.PUBLIC).orElseThrow();
        heard.take();
        FileTime time = Files.getLastModifiedTime(file);
        byte[] bytes = Files.readAllBytes(file);
        bytes[123_456] ^= 1;
        Files.write(file, bytes);
        Files.setLastModifiedTime(file, time);

        sharedFiles.recheck();
        assertThat(sharedFiles.list()).containsExactly(entry); // nothing to be seen from outside
        source.doubted();

        heard.await("gone " + content.id().shortForm());
        assertThat(heard.take()).contains("withdrawn film.mkv " + content.id().shortForm() + " CHANGED");
        assertThat(sharedFiles.list()).isEmpty();
    }

    @Test
    @Timeout(60)
    void a_false_alarm_costs_one_look_and_no_offer() throws Exception {
        SharedEntry entry = sharedFiles.add(file);
        AtomicInteger looks = new AtomicInteger();
        CountDownLatch looked = new CountDownLatch(1);
        AtomicLong nanos = new AtomicLong();
        DoubtedFiles doubted = new DoubtedFiles(
                (same, stamp) -> {
                    looks.incrementAndGet();
                    looked.countDown();
                },
                changed -> {
                    throw new AssertionError("not changed");
                },
                nanos::get);
        for (int i = 0; i < 100; i++) doubted.doubt(entry);
        looked.await();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(9));
        for (int i = 0; i < 100; i++) doubted.doubt(entry);
        assertThat(looks).hasValue(1);
        assertThat(sharedFiles.list()).containsExactly(entry);
    }

    @Test
    @Timeout(60)
    void a_touched_file_is_read_although_the_one_before_could_neither_be_read_nor_withdrawn() throws Exception {
        SharedEntry first = sharedFiles.add(file);
        SharedEntry second = sharedFiles.add(TestContent.standard(10).writeTo(folder.resolve("second")));
        Files.delete(first.path());
        Files.delete(second.path());
        CountDownLatch isSecondWithdrawn = new CountDownLatch(1);
        DoubtedFiles doubted = new DoubtedFiles(
                (same, stamp) -> {
                    throw new AssertionError("not read");
                },
                changed -> {
                    if (changed.equals(first)) throw new UncheckedIOException(new IOException("no room is left"));
                    isSecondWithdrawn.countDown();
                },
                System::nanoTime);

        doubted.touched(first);
        doubted.touched(second);

        isSecondWithdrawn.await();
    }

    @Test
    void a_deleted_file_is_found_by_a_look_at_all() throws Exception {
        sharedFiles.add(file);
        Path kept = TestContent.standard(10).writeTo(folder.resolve("kept"));
        sharedFiles.add(kept);
        heard.take();
        Files.delete(file);

        sharedFiles.recheck();

        assertThat(heard.take())
                .containsExactly(
                        "withdrawn film.mkv " + content.id().shortForm() + " DELETED",
                        "gone " + content.id().shortForm());
        assertThat(sharedFiles.list()).extracting(SharedEntry::name).containsExactly("kept");
    }

    @Test
    void a_file_that_was_away_with_its_disk_is_served_again_as_soon_as_it_is_back_as_it_was() throws Exception {
        SharedEntry entry = sharedFiles.add(file);
        moveAway();
        assertThat(sharedFiles.list()).isEmpty();
        assertThat(heard.library.find(content.id(), Scope.PUBLIC)).isEmpty();
        close();
        open();
        sharedFiles.recheck();
        assertThat(heard.take()).as("told once").isEmpty();
        assertThat(sharedFiles.list()).isEmpty();

        Files.move(home.resolve("away"), file);
        sharedFiles.recheck();

        assertThat(heard.take())
                .containsExactly("offered film.mkv " + content.id().shortForm());
        assertThat(sharedFiles.list()).containsExactly(entry);
        requireServes(find(content.id()));
    }

    /** Another machine may have touched it, or its disk tell all times otherwise, as FAT does in another time zone. */
    @Test
    @Timeout(60)
    void a_file_that_comes_back_with_another_time_is_read_and_served_again() throws Exception {
        sharedFiles.add(file);
        moveAway();
        Files.move(home.resolve("away"), file);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(3_600)));

        sharedFiles.recheck();

        await().until(() -> serves(content.id()));
    }

    @Test
    void a_file_that_was_away_is_known_to_whoever_shares_it_before_it_is_looked_for() throws Exception {
        SharedEntry entry = sharedFiles.add(file);
        moveAway();
        Files.move(home.resolve("away"), file);

        assertThat(sharedFiles.add(file, "film.mkv", ChunkLayout::standard, false, (done, total) -> {
                    throw new AssertionError("hashed again");
                }))
                .isEqualTo(entry);
        requireServes(find(content.id()));
    }

    @Test
    void what_is_withdrawn_while_it_is_away_or_comes_back_as_something_else_is_not_shared_again() throws Exception {
        sharedFiles.add(file);
        Path other = sharedFiles
                .add(TestContent.standard(10).writeTo(folder.resolve("other")))
                .path();
        moveAway();
        Files.delete(other);
        sharedFiles.recheck();
        assertThat(sharedFiles.listWithAway()).hasSize(2);
        sharedFiles.withdraw(file, Reason.WITHDRAWN);
        heard.take();

        Files.move(home.resolve("away"), file);
        TestContent.standard(20).writeTo(other);
        sharedFiles.recheck();

        assertThat(heard.take()).isEmpty();
        assertThat(sharedFiles.list()).isEmpty();
    }

    @Test
    void a_file_that_stays_away_is_forgotten_in_the_end() throws Exception {
        SharedEntry entry = sharedFiles.add(file);
        Files.delete(file);
        long monthAgo = System.currentTimeMillis() - Duration.ofDays(31).toMillis();
        catalogue.share(entry.awaySince(monthAgo), content.manifest());
        close();
        open();

        sharedFiles.recheck();

        assertThat(catalogue.shared()).isEmpty();
        assertThat(catalogue.manifest(content.id())).isEmpty();
    }

    /** As a look at all finds it while its disk is not there. */
    private void moveAway() throws IOException {
        Files.move(file, home.resolve("away"));
        heard.take();
        sharedFiles.recheck();
        assertThat(heard.take())
                .containsExactly(
                        "withdrawn film.mkv " + content.id().shortForm() + " DELETED",
                        "gone " + content.id().shortForm());
    }

    @Test
    void a_content_that_two_files_have_is_gone_with_the_second() throws Exception {
        sharedFiles.add(file);
        Path copy = content.writeTo(folder.resolve("copy.mkv"));
        sharedFiles.add(copy);
        heard.take();

        assertThat(sharedFiles.withdraw(file, Reason.WITHDRAWN)).isPresent();
        assertThat(heard.take())
                .containsExactly("withdrawn film.mkv " + content.id().shortForm() + " WITHDRAWN");
        requireServes(find(content.id()));
        assertThat(sharedFiles.withdraw(file, Reason.WITHDRAWN)).isEmpty();
        sharedFiles.withdraw(copy, Reason.WITHDRAWN);
        assertThat(heard.take()).endsWith("gone " + content.id().shortForm());
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void links_folders_and_missing_files_are_not_shared() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        assertThatThrownBy(() -> sharedFiles.add(link))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is a symbolic link");
        assertThatThrownBy(() -> sharedFiles.add(folder))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("not a regular file");
        assertThatThrownBy(() -> sharedFiles.add(folder.resolve("none")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no such file");
        assertThat(sharedFiles.list()).isEmpty();
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void one_file_has_one_path_whatever_leads_to_it() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("way"), folder);
        SharedEntry entry = sharedFiles.add(file);
        assertThat(sharedFiles.add(link.resolve("film.mkv"))).isEqualTo(entry);
        assertThat(sharedFiles.add(folder.resolve("../" + folder.getFileName() + "/film.mkv")))
                .isEqualTo(entry);
        assertThat(sharedFiles.withdraw(link.resolve("film.mkv"), Reason.WITHDRAWN))
                .contains(entry);
    }

    @Test
    void a_running_download_serves_what_it_holds_and_then_becomes_a_file_that_is_held_and_can_be_offered()
            throws Exception {
        Path target = Files.createDirectory(folder.resolve("in"));
        try (PartFile part = TestParts.open(target, "fetched.mkv", content.id())) {
            part.manifest(content.manifest());
            heard.library.add(Provider.of(part));
            ContentSource source = find(content.id());
            assertThat(source.held().isEmpty()).isTrue();
            part.accept(content.wholeOf(SECOND), content.slice(content.wholeOf(SECOND)));
            assertThat(source.held().indexes()).containsExactly(1);
            BlockRun run = new BlockRun(SECOND, 0, 1);
            ByteBuffer read = ByteBuffer.allocate(16_384);
            source.read(run, read);
            assertThat(read.flip()).isEqualTo(content.slice(run));

            part.accept(content.wholeOf(FIRST), content.slice(content.wholeOf(FIRST)));
            part.finish(false);
            sharedFiles.add(part, "fetched.mkv");
            heard.library.remove(Provider.of(part));
        }
        requireServes(find(content.id()));
        assertThat(heard.take())
                .containsExactly("held fetched.mkv " + content.id().shortForm());

        assertThat(sharedFiles.add(target.resolve("fetched.mkv")).isOffered()).isTrue();
        assertThat(heard.take())
                .containsExactly("offered fetched.mkv " + content.id().shortForm());
    }

    @Test
    void a_download_that_is_given_up_is_gone() throws Exception {
        try (PartFile part = TestParts.open(folder, "fetched.mkv", content.id())) {
            heard.library.add(Provider.of(part));
            heard.library.withdraw(Provider.of(part));
        }
        assertThat(heard.library.find(content.id(), Scope.PUBLIC)).isEmpty();
        assertThat(heard.take()).containsExactly("gone " + content.id().shortForm());
    }

    private ContentSource find(ContentId id) {
        return heard.library.find(id, Scope.PUBLIC).orElseThrow();
    }

    @Test
    void the_key_of_a_home_is_not_shared_even_by_its_own_path() throws Exception {
        Files.createFile(folder.resolve("config.toml"));
        Path key = Files.createFile(folder.resolve("key"));

        assertThatThrownBy(() -> sharedFiles.add(key)).hasMessageContaining("Fileswarm's private files");
        sharedFiles.add(file);
    }

    @Test
    void what_turns_out_to_be_a_key_of_a_home_is_shared_no_more_from_the_next_start_on() throws Exception {
        sharedFiles.add(Files.createFile(folder.resolve("key")));
        sharedFiles.add(file);
        Files.createFile(folder.resolve("config.toml"));
        close();
        open();

        assertThat(sharedFiles.list()).extracting(SharedEntry::name).containsExactly("film.mkv");
    }

    @Test
    void touched_files_are_still_read_after_an_error() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        DoubtedFiles doubted = new DoubtedFiles(
                (_, _) -> {
                    if (reads.incrementAndGet() == 1) throw new StackOverflowError();
                },
                _ -> {},
                System::nanoTime);

        doubted.touched(sharedFiles.add(file));
        doubted.touched(sharedFiles.add(TestContent.standard(10).writeTo(folder.resolve("second"))));

        await().until(() -> reads.get() == 2);
    }
}
