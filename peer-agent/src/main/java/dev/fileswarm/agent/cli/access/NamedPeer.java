package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.NearestWord;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** A peer that somebody has named: whether there is one is told at once, and not after a wait for it. */
public final class NamedPeer {
    private NamedPeer() {}

    /** Fails where the tracker knows no such peer, with the nearest name; whether there is one while it is away, nobody knows. */
    public static void require(Invocation invocation, PeerName name) throws IOException {
        try {
            find(invocation, name);
        } catch (TrackerException e) {
            if (!e.isPassing()) throw e;
            // what is asked next says so, or does without
        }
    }

    /** What the tracker knows of the peer; a failure with the nearest name where it knows none. */
    public static PeerInfo find(Invocation invocation, PeerName name) throws IOException {
        try {
            return invocation.member().read(tracker -> tracker.peer(name));
        } catch (TrackerProblemException e) {
            if (!e.is(ProblemCode.UNKNOWN_PEER)) throw e;
            throw unknown(invocation, name);
        }
    }

    /** For talking with a peer. Where no agent runs, none is started for one that there is not. */
    public static PeopleService people(Invocation invocation, String name) throws IOException, InterruptedException {
        if (!invocation.agent().isRunning()) {
            invocation.member().requireName();
            SignedOut.refuse(invocation);
            require(invocation, Names.parse(name));
        }
        return invocation.agent().start().people();
    }

    private static CommandFailure unknown(Invocation invocation, PeerName name) throws IOException {
        Page<PeerInfo> known = invocation.member().read(tracker -> tracker.peers(null, null, null, Page.MAX_LIMIT));
        List<String> names = known.items().stream()
                .map(peer -> peer.name().value().toLowerCase(Locale.ROOT))
                .toList();
        String nearest = NearestWord.to(name.value(), names);
        return new CommandFailure(
                ErrorCode.UNKNOWN_PEER,
                "unknown machine \"" + name + "\"",
                nearest == null ? Advice.ofCommand("who") : Advice.didYouMean(nearest));
    }
}
