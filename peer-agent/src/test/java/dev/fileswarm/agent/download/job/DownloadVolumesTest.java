package dev.fileswarm.agent.download.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.app.daemon.ProviderAndAgent;
import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Downloads onto file systems that lack something. */
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class DownloadVolumesTest extends ProviderAndAgent {
    private FetchRequest request(Path target, List<Integer> chunks) {
        FetchTarget destination = new FetchTarget(
                target.getParent().toString(), target.getFileName().toString(), false, new Umask(0077), null);
        FetchOptions options = FetchOptions.givingUpAfter(20);
        return chunks == null
                ? new FetchRequest.File(wanted.content(), destination, options)
                : new FetchRequest.Chunks(wanted.content(), chunks, destination, options);
    }

    private void downloadInTwoRuns(Path target) throws Exception {
        provider = open("provider");
        long firstBytes = agent.fetch(request(target, List.of(0)), NOBODY).bytes();
        restart();
        long restBytes = agent.fetch(request(target, null), NOBODY).bytes();

        assertThat(firstBytes + restBytes).isEqualTo(Files.size(file));
        assertThat(target).hasSameBinaryContentAs(file);
        assertThat(target.getParent()).isDirectoryNotContaining("glob:**.part*");
    }

    @Test
    void space_that_exfat_has_already_allocated_is_not_needed_twice() throws Exception {
        try (FuseVolume exfat = FuseVolume.exfat(folder, 8)) {
            int spareBytes = 100_000;
            long freeBytes = Files.getFileStore(exfat.root()).getUsableSpace();
            Files.write(exfat.root().resolve("filler"), new byte[(int) (freeBytes - Files.size(file) - spareBytes)]);

            downloadInTwoRuns(exfat.root().resolve("film.mkv"));
        }
    }

    @Test
    void a_character_that_exfat_forbids_is_named_while_no_source_is_online() throws Exception {
        try (FuseVolume exfat = FuseVolume.exfat(folder, 8)) {
            assertThatThrownBy(() -> agent.fetch(request(exfat.root().resolve("12:30.mkv"), null), NOBODY))
                    .isInstanceOfSatisfying(
                            AgentException.class, e -> assertThat(e.code()).isEqualTo("name-refused"))
                    .hasMessageContaining("does not allow ':' in names");
            assertThatThrownBy(() -> new Volume(exfat.root()).requireSymbolicLinks("latest"))
                    .hasMessageContaining("does not support symbolic links");
            exfat.awaitEmpty();
        }
    }

    @Test
    void a_download_resumes_on_a_volume_without_shared_mappings() throws Exception {
        try (FuseVolume volume = FuseVolume.withoutMmap(folder)) {
            downloadInTwoRuns(volume.root().resolve("film.mkv"));
        }
    }
}
