package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.SyncsService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sync's state is true whatever fails, and a sync delays only itself. */
@Tag("slow")
@Tag("sync")
class SyncLifeTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");

    private void shareWithBen() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
    }

    private static boolean succeeds(String... command) throws Exception {
        return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    }

    @Test
    void a_sync_that_is_repeated_while_the_home_is_full_goes_on_when_there_is_room() throws Exception {
        Path home = Files.createDirectories(agents.home("ben"));
        try (SmallDisk _ = SmallDisk.mount(home, 32 << 10)) {
            shareWithBen();
            SmallDisk.fill(home.resolve("ballast"));
            Throwable _ = catchThrowable(() -> trees("ben").sync(joining("ben", false), NOBODY));
            Files.delete(home.resolve("ballast"));

            save("ben", "a.txt", "after the full disk");

            awaitFile("anna", "a.txt", "after the full disk");
            agents.stop("ben");
        }
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void a_push_right_after_a_save_publishes_the_file_that_it_allows() throws Exception {
        share(List.of(), List.of());
        for (int delayMillis = 0; delayMillis < 20; delayMillis++) {
            String name = "diary-" + delayMillis;
            Path draft = Files.writeString(folder.resolve(name), name);
            Files.move(
                    Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-------")),
                    docs.resolve(name));
            Thread.sleep(delayMillis); // so that some pushes begin while the file is being read
            PushRequest push = PushRequest.of(docs, PushTarget.parse("docs"))
                    .allowed(List.of(name))
                    .build();
            assertThat(anna().push(push, NOBODY).version().files()).isEqualTo(4 + delayMillis);
        }
    }

    /** Otherwise a second restore would publish the outdated file as a conflict copy. */
    @Test
    void a_file_counts_as_outdated_as_soon_as_history_has_it() throws Exception {
        shareWithBen();
        SyncParts parts =
                AgentInternals.of(agents.agent("ben")).watches().syncs().parts();
        SyncSources sources = new SyncSources(parts, Reference.parse(DOCS).artifact(), SyncTiming.STANDARD, null, null);
        ContentId first = new StreamHasher().hash(docs.resolve("a.txt"));
        assertThat(sources.isFormer("a.txt", first)).isFalse();

        save("anna", "a.txt", "second");
        awaitFile("ben", "a.txt", "second");
        awaitEqual(PAIR);

        assertThat(sources.isFormer("a.txt", first)).isTrue();
    }

    @Test
    void an_answer_about_a_disk_that_does_not_wait_is_told_so() throws Exception {
        share(List.of(), List.of());
        List<AgentEvent> events = new ArrayList<>();
        anna().push(
                        PushRequest.of(docs, PushTarget.parse("docs"))
                                .allowed(List.of("disk:typo"))
                                .build(),
                        events::add);
        assertThat(events)
                .anyMatch(event -> event instanceof AgentEvent.Warning warning
                        && warning.text().startsWith("no disk at \"typo\""));
    }

    @Test
    void a_resume_during_a_withdrawal_brings_nothing_back() throws Exception {
        shareWithBen();
        String path = folderOf("ben").toRealPath().toString();
        agents.agent("ben").syncs().setPaused(path, true);
        CompletableFuture<Throwable> resuming = new CompletableFuture<>();
        SyncsService syncs = agents.agent("ben").syncs();
        agents.tracker.beforeAnswering = request -> {
            if (request.getMethod().equals("DELETE") && request.getTarget().contains("/syncs/"))
                resuming.complete(catchThrowable(() -> syncs.setPaused(path, false)));
        };

        AgentInternals.of(agents.agent("ben")).watches().syncs().withdraw(List.of(path));

        assertThat(resuming.get()).isInstanceOf(AgentException.class);
        agents.stop("ben");
        assertThat(trees("ben").watches()).isEmpty();
    }

    @Test
    void saves_travel_while_the_tracker_does_not_answer_the_members_reports() throws Exception {
        shareWithBen();
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        agents.tracker.beforeAnswering = request -> {
            if (!request.getTarget().contains("/syncs/")) return;
            asked.complete(null);
            released.join();
        };
        try {
            save("anna", "a.txt", "first");
            asked.get();
            save("anna", "a.txt", "second");
            awaitFile("ben", "a.txt", "second");
        } finally {
            released.complete(null);
        }
    }

    @Test
    void other_folders_are_pushed_and_fetched_while_a_synced_folders_disk_hangs() throws Exception {
        String image = folder.resolve("disk.img").toString();
        String disk = Files.createDirectory(folder.resolve("disk")).toRealPath().toString();
        assumeTrue(
                succeeds(
                        "sh",
                        "-c",
                        "PATH=$PATH:/sbin; mkfs.ext4 -q \"$0\" 64M && mount -o loop \"$0\" \"$1\"",
                        image,
                        disk),
                "skipped: a loop device needs root on Linux");
        try {
            share(List.of("ben"), List.of());
            trees("ben")
                    .sync(new SyncRequest(disk + "/docs", PushTarget.parse(DOCS), List.of(), List.of(), false), NOBODY);
            long before = statusOf("anna").version();
            Path other = Files.createDirectory(folder.resolve("other"));
            Files.writeString(other.resolve("c.txt"), "sea");
            assertThat(succeeds("fsfreeze", "--freeze", disk)).isTrue();
            try {
                Files.delete(docs.resolve("a.txt"));
                await().until(() -> statusOf("anna"), status -> status.version() > before);
                await().until(() -> statusOf("ben"), status -> status.state() == State.PENDING);

                Future<Path> commands = Executors.newVirtualThreadPerTaskExecutor()
                        .submit(() -> {
                            ArtifactVersion version = trees("ben")
                                    .push(
                                            PushRequest.of(other, PushTarget.parse("other"))
                                                    .build(),
                                            NOBODY)
                                    .version();
                            agents.agent("ben").fetch(TreeAgents.request(version, folder.resolve("got")), NOBODY);
                            return folder.resolve("got/c.txt");
                        });

                await().until(commands::isDone);
                assertThat(commands.get()).hasContent("sea");
                assertThat(statusOf("ben").state()).isEqualTo(State.PENDING);
            } finally {
                succeeds("fsfreeze", "--unfreeze", disk);
            }
            await().until(() -> Files.notExists(Path.of(disk, "docs/a.txt")));
        } finally {
            agents.stop("ben");
            succeeds("umount", "-l", disk);
        }
    }
}
