package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.sharing.download.job.StoredDownloads;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class AgentClientTest {
    @TempDir
    Path folder;

    @Test
    void a_store_that_an_agent_still_holds_is_read_once_it_is_free() throws Exception {
        Invocation invocation = new Invocation(new CommandLineRunner(folder).surroundings(), new GlobalOptions());
        AtomicInteger attempts = new AtomicInteger();

        Catalogue held = Catalogue.open(invocation.home().file(HomeFile.STORE));
        try {
            List<DownloadStatus> downloads = invocation
                    .agent()
                    .read(agent -> agent.downloads().list(), store -> {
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
