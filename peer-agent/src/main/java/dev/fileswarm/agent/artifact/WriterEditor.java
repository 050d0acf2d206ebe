package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.WriterChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds and removes the writers of this peer's artifacts. Thread-safe.
 *
 * <p>A list is signed and sent even if nothing changes, which repairs a tracker that was restored from a backup.
 */
final class WriterEditor {
    private final ArtifactClient tracker;
    private final PeerName self;
    private final Signer signer;
    private final Signatures signatures;
    private final WriterLists lists;
    private final Clock clock;

    WriterEditor(
            ArtifactClient tracker,
            PeerName self,
            Signer signer,
            Signatures signatures,
            WriterLists lists,
            Clock clock) {
        this.tracker = tracker;
        this.self = self;
        this.signer = signer;
        this.signatures = signatures;
        this.lists = lists;
        this.clock = clock;
    }

    /**
     * Lists a peer with this key. Any other key of that name is removed.
     *
     * @param sharesHistory whether it may fetch the former files of versions from before it was added
     */
    synchronized WriterChange add(ArtifactName name, PeerName peer, PeerKey key, boolean sharesHistory)
            throws AgentException, IOException {
        WriterLists.Verified current = lists.current(self, name);
        ArtifactClient.Sequence last = tracker.sequence(self, name);
        ArtifactWriter listed = current.named(peer.value()).stream()
                .filter(writer -> !writer.removed() && writer.key().equals(key.toString()))
                .findFirst()
                .orElse(null);
        Long firstNumber = last.lastNumber() == 0 ? null : Long.valueOf(last.lastNumber());
        if (listed != null) firstNumber = listed.firstNumber();
        ArtifactWriter added =
                new ArtifactWriter(peer.value(), key.toString(), null, null, sharesHistory ? null : firstNumber);
        List<ArtifactWriter> writers = new ArrayList<>(without(peer, current, last));
        writers.removeIf(writer -> isNamed(writer, peer) && writer.key().equals(added.key()));
        writers.add(added);
        store(name, current, writers);
        return new WriterChange(added, listed == null);
    }

    synchronized WriterChange remove(ArtifactName name, PeerName peer) throws AgentException, IOException {
        WriterLists.Verified current = lists.current(self, name);
        if (current.named(peer.value()).isEmpty()) {
            throw ErrorCode.WRITER_NOT_FOUND.exception(
                    peer + " is not a writer of " + self + "/" + name,
                    Advice.of("list the writers: ").command("writers " + ShellWord.of(name)));
        }
        List<ArtifactWriter> writers = without(peer, current, tracker.sequence(self, name));
        store(name, current, writers);
        ArtifactWriter removed = writers.stream()
                .filter(writer -> isNamed(writer, peer))
                .toList()
                .getLast();
        return new WriterChange(removed, !writers.equals(current.writers()));
    }

    /** Sends the newest list that this peer knows, if there is one. */
    synchronized void resend(ArtifactName name) throws AgentException, IOException {
        WriterLists.Verified current = lists.current(self, name);
        if (current.counter() > 0) store(name, current, current.writers());
    }

    /** The list with the peer limited to what the artifact has now, so that its earlier versions stay valid. */
    private static List<ArtifactWriter> without(
            PeerName peer, WriterLists.Verified list, ArtifactClient.Sequence last) {
        return list.writers().stream()
                .map(writer -> isNamed(writer, peer) && !writer.removed()
                        ? new ArtifactWriter(
                                writer.name(),
                                writer.key(),
                                last.lastNumber(),
                                last.lastCounter(),
                                writer.firstNumber())
                        : writer)
                .toList();
    }

    private void store(ArtifactName name, WriterLists.Verified current, List<ArtifactWriter> writers)
            throws TrackerException {
        long counter =
                Math.max(current.counter() + 1, tracker.signingTime(clock.now()).toEpochMilli());
        List<SignedWriters.Writer> entries = writers.stream()
                .map(writer -> new SignedWriters.Writer(
                        new PeerName(writer.name()),
                        PeerKey.parse(writer.key()),
                        writer.lastNumber(),
                        writer.lastCounter(),
                        writer.firstNumber()))
                .toList();
        SignedWriters list = signatures.sign(new SignedWriters(self, signer.key(), name, counter, entries, ""), signer);
        tracker.setWriters(list);
        lists.record(list);
    }

    private static boolean isNamed(ArtifactWriter writer, PeerName peer) {
        return writer.name().equalsIgnoreCase(peer.value());
    }
}
