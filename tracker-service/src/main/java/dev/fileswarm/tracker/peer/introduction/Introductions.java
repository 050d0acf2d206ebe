package dev.fileswarm.tracker.peer.introduction;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Connectivity;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.PeerView;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.peer.signing.Credentials;
import dev.fileswarm.tracker.peer.signing.Text;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.util.List;
import java.util.Optional;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Lets two peers find and trust each other; what they say then goes past the tracker. */
@Component
public class Introductions {
    private final Peers peers;
    private final Blocks blocks;
    private final Connectivity connectivity;
    private final Credentials credentials;
    private final ApplicationEventPublisher events;

    Introductions(
            Peers peers,
            Blocks blocks,
            Connectivity connectivity,
            Credentials credentials,
            ApplicationEventPublisher events) {
        this.peers = peers;
        this.blocks = blocks;
        this.connectivity = connectivity;
        this.credentials = credentials;
        this.events = events;
    }

    IntroductionController.IntroductionView introduce(Caller caller, PeerName to) {
        PeerInfo me = peers.keyHolder(caller);
        if (me.name().equals(to))
            throw new ProblemException(ErrorCode.YOURSELF, "You cannot open a private link to yourself.");
        PeerInfo other = peers.known(to);
        // Before anything else is said of the other: to the blocked one it is the same whether it is online or not.
        if (blocks.sightOf(me.name()).isHidden(other))
            throw new ProblemException(
                    ErrorCode.BLOCKED, "'" + other.name() + "' does not accept private links from you.");
        if (!other.hasKey())
            throw new ProblemException(
                    ErrorCode.NO_KEY,
                    "'" + other.name()
                            + "' was registered without a key and cannot use private links. Send a message instead.");
        if (!other.online())
            throw new ProblemException(
                    ErrorCode.PEER_OFFLINE,
                    "'" + other.name() + "' is offline. Send a message instead; it will be delivered later.");
        events.publishEvent(new PeerEvent.Introduced(other.name(), me.name()));
        if (connectivity.mayBeClosed(other.name()))
            events.publishEvent(new PeerEvent.DialBack(me.name(), List.of(other.name())));
        return view(other, connectivity.seenBy(caller));
    }

    /** What the other side of an introduction is told; empty when the name was given up since. */
    public Optional<IntroducedView> toldOf(PeerName name) {
        return peers.find(name).filter(PeerInfo::hasKey).map(peer -> {
            Credentials.Issued credential = credentials.issue(peer.name(), Text.bytes(peer.key()));
            return new IntroducedView(PeerView.of(peer, true), credential.text(), credential.expiresAt());
        });
    }

    private IntroductionController.IntroductionView view(PeerInfo peer, Connectivity.View view) {
        Credentials.Issued credential = credentials.issue(peer.name(), Text.bytes(peer.key()));
        return new IntroductionController.IntroductionView(
                PeerView.of(peer, view, true), credential.text(), credential.expiresAt());
    }
}
