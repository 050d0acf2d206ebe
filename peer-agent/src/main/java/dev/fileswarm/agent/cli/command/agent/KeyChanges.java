package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.artifact.KeyChains;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Finds the pinned names that have a new key. */
@NullMarked
final class KeyChanges {
    static final String ABOUT = "keys";

    private final Invocation invocation;

    KeyChanges(Invocation invocation) {
        this.invocation = invocation;
    }

    /** Empty if nothing needs attention. */
    List<Finding> findings(String trackerId) throws IOException {
        List<Finding> findings = new ArrayList<>();
        Map<String, String> pins = new KnownPeers(invocation.home().file(HomeFile.KNOWN_PEERS)).all(trackerId);
        if (pins.isEmpty()) return findings;
        for (PeerInfo peer : invocation
                .member()
                .read(tracker -> Page.all(after -> tracker.peers(null, null, after, Page.MAX_LIMIT)))) {
            String pinned = pins.get(peer.name().value());
            if (pinned != null
                    && peer.key() != null
                    && !pinned.equals(peer.key().toString())
                    && !invocation.member().read(tracker -> KeyChains.isSuccessor(tracker, trackerId, peer, pinned)))
                findings.add(changedKey(peer.name()));
        }
        return findings;
    }

    private Finding changedKey(PeerName name) throws IOException {
        String found = name + " has another key than the one pinned here";
        return ownsArtifacts(name)
                ? Finding.wrong(
                        ABOUT,
                        found,
                        "this machine refuses its artifacts and private chat",
                        KnownPeers.howToAccept(name))
                : Finding.caution(
                        ABOUT,
                        found,
                        "transfers work, but this machine refuses its private chat and any artifact that it pushes",
                        KnownPeers.howToAccept(name));
    }

    private boolean ownsArtifacts(PeerName name) throws IOException {
        return !invocation
                .member()
                .read(tracker -> tracker.artifacts().latest(null, name, 1))
                .isEmpty();
    }
}
