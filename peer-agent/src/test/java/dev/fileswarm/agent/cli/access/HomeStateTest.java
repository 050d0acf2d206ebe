package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.service.DownloadStatus;
import dev.fileswarm.agent.sharing.download.job.StoredDownloads;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class HomeStateTest {
    @TempDir
    Path folder;

    @Test
    void a_store_that_an_agent_still_holds_is_read_once_it_is_free() throws Exception {
        Home home = Home.choose(new CommandLineRunner(folder).surroundings(), null, null);
        AtomicInteger attempts = new AtomicInteger();

        Catalogue held = Catalogue.open(home.storeFolder());
        try {
            List<DownloadStatus> downloads =
                    HomeState.read(home, agent -> agent.downloads().list(), store -> {
                        if (attempts.incrementAndGet() == 2) held.close();
                        return StoredDownloads.read(store);
                    });

            assertThat(downloads).isEmpty();
            assertThat(attempts).hasValue(2);
        } finally {
            held.close();
        }
    }
}
