package dev.fileswarm.agent.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.TagStatus;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class FolderSurveyTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void a_folder_that_fails_or_hangs_costs_only_its_own_count() throws InterruptedException {
        List<String> paths = List.of("/missing/denied", "/missing/hanging", "/missing/intact");
        HandSetClock clock = new HandSetClock();
        CompletableFuture<Thread> intactWalker = new CompletableFuture<>();
        FolderSurvey.Edits edits = folder -> {
            if (folder.path().endsWith("denied")) throw new AccessDeniedException(folder.path());
            if (folder.path().endsWith("hanging")) new CountDownLatch(1).await();
            intactWalker.complete(Thread.currentThread());
            return new TreeChanges.Builder().build();
        };
        TagStatus hidden = new TagStatus(null, List.of("anna"), null);
        // The survey looks up the tags while the walks run. Their time ends once the intact folder's thread is idle
        // again.
        FolderSurvey.Tags tags = (_, _, _) -> {
            await().until(intactWalker.join()::getState, Thread.State.WAITING::equals);
            clock.advance(LIMIT);
            return hidden;
        };
        List<FolderStatus.Part> parts =
                List.of(new FolderStatus.Part(1, TestIds.tree("tree"), "", List.of(), List.of()));

        List<ServedFolder> folders = new FolderSurvey(tags, edits, LIMIT, clock)
                .of(
                        paths.stream()
                                .map(path -> new ServedTree(
                                        Reference.parse("anna/docs:v1"),
                                        "downloaded",
                                        TestIds.content("body"),
                                        path,
                                        /* isComplete= */ true,
                                        /* isFile= */ false))
                                .toList(),
                        paths.stream()
                                .map(path -> new FolderStatus(
                                        path,
                                        ArtifactId.parse("anna/docs"),
                                        "latest",
                                        parts,
                                        /* isPrivate= */ false,
                                        null))
                                .toList());

        assertThat(folders).extracting(ServedFolder::edited).containsExactly(null, null, 0L);
        assertThat(folders).extracting(ServedFolder::isPrivate).containsOnlyNulls();
    }
}
