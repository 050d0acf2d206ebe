package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.Tokens;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/**
 * Lets the start of the tracker make a token an operator's, which it is for as long as the tracker runs: one that leaked
 * ends with the file that it was in.
 */
@Component
public class Operators {
    private final Tokens tokens;
    private final Set<String> admitted = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> shared = Optional.empty();

    Operators(Tokens tokens) {
        this.tokens = tokens;
    }

    public void admit(String token) {
        tokens.admitOperator(token);
        admitted.add(token);
    }

    /** Admits a token that all trackers are given. The former one ends at once, also at trackers that still run with it. */
    public void admitShared(String token) {
        tokens.replaceSharedOperator(token);
        shared = Optional.of(token);
    }

    /** Identifies a token without revealing it. */
    public static String idOf(String token) {
        return Tokens.sessionOf(token).id();
    }

    /** Ends a former token at once, at all trackers. */
    public void revoke(String tokenId) {
        tokens.revokeOperator(tokenId);
    }

    void renew() {
        shared.ifPresent(tokens::renewSharedOperator);
        admitted.forEach(tokens::admitOperator);
    }
}
