package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Fingerprint;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.model.PeerKey;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.tracker.PeerInfo;
import dev.fileswarm.agent.transfer.KnownPeers;
import dev.fileswarm.agent.transport.PeerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "fingerprint",
        description = "Show the fingerprint of your key or a peer's",
        footer = {
            "",
            "Compare fingerprints over another channel to verify a peer. The first key seen for a name is pinned; if the",
            "tracker later reports a different one, the command exits with status 6.",
            "",
            "Examples:",
            "  fileswarm fingerprint        your own",
            "  fileswarm fingerprint bob    the one that bob should have"
        })
public final class FingerprintCommand extends Command {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The peer. Default: you.")
    String name;

    @Override
    protected ExitStatus run() throws IOException {
        if (name == null) return showOwn();
        PeerInfo peer = member().read(tracker -> tracker.peer(Names.parse(name)));
        if (peer.key() == null) {
            throw CommandFailure.notFound(
                    "no-key", peer.name() + " has no key", "only peers with a key have a fingerprint");
        }
        Optional<PeerKey> pinned = pinned(peer.name());
        if (pinned.isPresent() && !pinned.get().equals(peer.key())) throw changed(peer, pinned.get());
        show(peer.name().value(), peer.key(), pinned.isPresent());
        return ExitStatus.OK;
    }

    private ExitStatus showOwn() throws IOException {
        if (!Files.exists(home().keyFile())) {
            throw CommandFailure.notFound("no-key", "you have no key yet", "create one: fileswarm register NAME");
        }
        PeerKey own = PeerIdentity.loadOrCreate(home().keyFile()).key();
        show(member().name().map(PeerName::value).orElse("(no name yet)"), own, true);
        return ExitStatus.OK;
    }

    private Optional<PeerKey> pinned(PeerName peer) throws IOException {
        Optional<String> trackerId = home().trackerId();
        if (trackerId.isEmpty()) return Optional.empty();
        return new KnownPeers(home().knownPeersFile()).keyOf(trackerId.get(), peer);
    }

    private void show(String who, PeerKey key, boolean known) {
        output().line(who + "  " + Fingerprint.of(key)
                + (known ? "" : output().wording("  (not pinned yet)", "  (not met yet)")));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", who);
        fields.put("fingerprint", Fingerprint.of(key));
        fields.put("key", key);
        fields.put("known", known);
        output().result(fields);
    }

    private CommandFailure changed(PeerInfo peer, PeerKey pinned) {
        return new CommandFailure(
                ExitStatus.INTEGRITY,
                "key-changed",
                "the key of " + peer.name() + " has changed from " + Fingerprint.of(pinned) + " to "
                        + Fingerprint.of(peer.key()),
                "the name has a new owner, or someone is impersonating this peer",
                "compare fingerprints with " + peer.name()
                        + " over another channel; if they match, delete the peer's line from "
                        + home().knownPeersFile());
    }
}
