package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.artifact.KeyChains;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.home.ConfiguredFingerprints;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "fingerprint",
        description = "Show the fingerprint of your key or a machine's",
        footer = {
            "",
            "Compare fingerprints over another channel. The first key seen for an artifact's owner or a chat partner is pinned;",
            "if the tracker later reports a different one, the status is 6 until you accept it.",
            "",
            "Examples:",
            "  fileswarm fingerprint        your own",
            "  fileswarm fingerprint bob    the one that bob should have",
            "  fileswarm fingerprint bob --accept 3f2a 91c0 77de 0b14 a5e8 6c39 d201 48bf"
        })
public final class FingerprintCommand extends Command {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The machine. Default: you.")
    String name;

    @Option(
            names = "--accept",
            arity = "1..8",
            paramLabel = "FINGERPRINT",
            hideParamSyntax = true,
            description = "Pin NAME's current key, if it has this fingerprint.")
    List<String> accepted;

    @Override
    protected ExitStatus run() throws IOException {
        if (name == null && accepted != null)
            throw CommandFailure.usage(
                    "--accept needs a name before it", Advice.ofCommand("fingerprint NAME --accept FINGERPRINT"));
        if (name == null) return showOwn();
        PeerInfo peer = member().read(tracker -> tracker.peer(Names.parse(name)));
        if (peer.key() == null) {
            throw new CommandFailure(
                    ErrorCode.NO_KEY, peer.name() + " has no key", "only machines with a key have a fingerprint");
        }
        if (accepted != null) accept(peer, parse(String.join(" ", accepted)));
        Optional<PeerKey> pinned = pinned(peer.name());
        if (pinned.isPresent() && !pinned.get().equals(peer.key()) && !isSuccessor(peer, pinned.get()))
            throw changed(peer, pinned.get());
        show(peer.name().value(), peer.key(), pinned.isPresent());
        return ExitStatus.OK;
    }

    private static String parse(String text) {
        return Fingerprint.parse(text)
                .orElseThrow(() -> CommandFailure.usage(
                        "invalid fingerprint \"" + Printable.excerpt(text) + "\"",
                        "give all eight groups of four hex digits"));
    }

    private void accept(PeerInfo peer, String fingerprint) throws IOException {
        if (!fingerprint.equals(Fingerprint.of(peer.key()))) {
            throw new CommandFailure(
                    ErrorCode.KEY_CHANGED,
                    "the tracker's key for " + peer.name() + " does not have the fingerprint " + fingerprint,
                    "the fingerprint is mistyped, or another machine has taken the name",
                    KnownPeers.howToAccept(peer.name()));
        }
        requireSettingsAllow(peer.name(), fingerprint);
        String trackerId =
                home().trackerId().orElse(invocation().tracker().info().trackerId());
        new KnownPeers(home().file(HomeFile.KNOWN_PEERS)).accept(trackerId, peer.name(), peer.key());
        output().note("accepted this key for " + peer.name() + "'s artifacts and private chat");
    }

    /** The agent would discard such a pin, and start again from the key in the settings, which may have been replaced. */
    private void requireSettingsAllow(PeerName owner, String fingerprint) {
        if (ConfiguredFingerprints.read(config())
                .getOrDefault(owner, fingerprint)
                .equals(fingerprint)) return;
        throw new CommandFailure(
                ErrorCode.KEY_CHANGED,
                "the setting \"fingerprints\" names another key for " + owner,
                "that setting overrides --accept",
                "put the new fingerprint into " + home().file(HomeFile.CONFIG) + ", and restart the agent");
    }

    private ExitStatus showOwn() throws IOException {
        if (!Files.exists(home().file(HomeFile.KEY))) {
            throw new CommandFailure(
                    ErrorCode.NO_KEY,
                    "you have no key yet",
                    Advice.of("create one: ").command("register NAME"));
        }
        PeerKey own = PeerIdentity.loadOrCreate(home().file(HomeFile.KEY)).key();
        show(member().name().map(PeerName::value).orElse("(no name yet)"), own, true);
        return ExitStatus.OK;
    }

    private Optional<PeerKey> pinned(PeerName peer) throws IOException {
        Optional<String> trackerId = home().trackerId();
        if (trackerId.isEmpty()) return Optional.empty();
        return new KnownPeers(home().file(HomeFile.KNOWN_PEERS)).keyOf(trackerId.get(), peer);
    }

    private boolean isSuccessor(PeerInfo peer, PeerKey pinned) throws IOException {
        String trackerId = home().trackerId().orElseThrow();
        return member().read(tracker -> KeyChains.isSuccessor(tracker, trackerId, peer, pinned.toString()));
    }

    private void show(String who, PeerKey key, boolean known) {
        output().line(who + "  " + Fingerprint.of(key) + (known ? "" : "  (not pinned yet)"));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", who);
        fields.put("fingerprint", Fingerprint.of(key));
        fields.put("key", key);
        fields.put("known", known);
        output().result(fields);
    }

    private CommandFailure changed(PeerInfo peer, PeerKey pinned) {
        return new CommandFailure(
                ErrorCode.KEY_CHANGED,
                "the key of " + peer.name() + " has changed from " + Fingerprint.of(pinned) + " to "
                        + Fingerprint.of(peer.key()),
                "the name has a new owner, or someone is impersonating that machine",
                KnownPeers.howToAccept(peer.name()));
    }
}
