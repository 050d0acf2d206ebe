package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.peer.transfer.PeerPool;
import dev.fileswarm.agent.peer.transfer.PeerUnavailableException;
import dev.fileswarm.agent.peer.transfer.RemotePeer;

/** Reaches sources through the pool of links. */
public final class PoolDialer implements PeerDialer {
    private final PeerPool pool;

    public PoolDialer(PeerPool pool) {
        this.pool = pool;
    }

    @Override
    public RemotePeer dial(Source source) throws DialFailedException, InterruptedException {
        try {
            return pool.connect(source.name(), source.key(), source.addresses());
        } catch (PeerUnavailableException e) {
            throw new DialFailedException(kindOf(e), e.getMessage());
        }
    }

    private static DialFailedException.Kind kindOf(PeerUnavailableException e) {
        return switch (e.reason()) {
            case CREDENTIAL -> DialFailedException.Kind.CREDENTIAL;
            case BLOCKED, VERSION, KEY_CHANGED -> DialFailedException.Kind.REFUSED;
            case TOO_MANY_LINKS -> DialFailedException.Kind.FULL;
            case DONE, SHUTTING_DOWN, PROTOCOL_ERROR, TIMED_OUT, FLOODING, DUPLICATE, LOST ->
                DialFailedException.Kind.UNREACHABLE;
        };
    }
}
