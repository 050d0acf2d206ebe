package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Tokens;
import dev.fileswarm.tracker.peer.member.KeyChanges;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.stereotype.Component;

/** Lets Spring Security ask {@link Tokens} who is calling. */
@Component
public class TokenIntrospector implements OpaqueTokenIntrospector {
    static final String CALLER = "caller";
    static final String TOKEN = "token";

    /** The name that the token spoke for until it was ended; such a principal has no {@link #CALLER}. */
    static final String LEFT = "left";

    private final Tokens tokens;
    private final KeyChanges keyChanges;
    private final Peers peers;

    TokenIntrospector(Tokens tokens, KeyChanges keyChanges, Peers peers) {
        this.peers = peers;
        this.tokens = tokens;
        this.keyChanges = keyChanges;
    }

    @Override
    public OAuth2AuthenticatedPrincipal introspect(String token) {
        return introspect(token, _ -> {});
    }

    /** Also refuses the session of an agent that is too old. It may still read, and so learns nothing false about its private artifacts. */
    public OAuth2AuthenticatedPrincipal introspectForWriting(String token) {
        return introspect(token, peers::refuseOldAgent);
    }

    private OAuth2AuthenticatedPrincipal introspect(String token, Consumer<PeerName> check) {
        try {
            Caller caller = tokens.callerOf(token);
            caller.peer().ifPresent(check);
            String name = caller.peer().map(Object::toString).orElse("operator");
            String role = caller.operator() ? "ROLE_OPERATOR" : "ROLE_PEER";
            return new DefaultOAuth2AuthenticatedPrincipal(
                    name, Map.of(CALLER, caller, TOKEN, token), List.of(new SimpleGrantedAuthority(role)));
        } catch (ProblemException problem) {
            throw new InvalidBearerTokenException(problem.getMessage(), problem);
        }
    }

    /**
     * Also knows tokens that were ended, for the requests that end them: whoever did not hear the answer asks again. To
     * everything that takes a {@link Caller} they are a stranger's.
     */
    public OAuth2AuthenticatedPrincipal introspectForEnding(String token) {
        return tokens.endedTokenOf(token)
                .map(name -> (OAuth2AuthenticatedPrincipal) new DefaultOAuth2AuthenticatedPrincipal(
                        name.toString(), Map.of(LEFT, name), List.of(new SimpleGrantedAuthority("ROLE_LEFT"))))
                .orElseGet(() -> introspect(token));
    }

    /**
     * Also accepts the secret of an invitation that replaces the owner's key, which then sees what the operator sees.
     * Only for requests that read nothing but that owner's records.
     */
    public OAuth2AuthenticatedPrincipal introspectForReview(String token, String owner) {
        if (!keyChanges.permits(token, owner)) return introspect(token);
        return new DefaultOAuth2AuthenticatedPrincipal(
                owner, Map.of(CALLER, Caller.OPERATOR), List.of(new SimpleGrantedAuthority("ROLE_REVIEWER")));
    }
}
