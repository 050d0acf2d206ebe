package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.UnusableFileException;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Opens what an agent needs from its home, to find out whether one could start, without going online. */
@NullMarked
public final class StartCheck {
    private StartCheck() {}

    /** Fails as the start of an agent would. Creates neither a key nor a store. */
    public static void checkFiles(AgentSettings settings, boolean isAgentRunning) throws IOException, AgentException {
        if (Files.exists(settings.file(HomeFile.KEY))) PeerIdentity.loadOrCreate(settings.file(HomeFile.KEY));
        Optional<KnownCluster> cluster = KnownCluster.read(settings.file(HomeFile.CLUSTER));
        UnusableFileException.refuseFolder(settings.file(HomeFile.KNOWN_PEERS));
        if (cluster.isPresent())
            new KnownPeers(settings.file(HomeFile.KNOWN_PEERS))
                    .keyOf(cluster.get().trackerId(), settings.name());
        if (isAgentRunning) return;
        Optional<HomeLock> lock = HomeLock.tryLock(settings.file(HomeFile.AGENT_LOCK));
        if (lock.isEmpty()) return; // a download has the store open
        try (HomeLock _ = lock.get()) {
            if (Files.exists(settings.file(HomeFile.STORE)))
                Catalogue.open(settings.file(HomeFile.STORE)).close();
        }
    }
}
