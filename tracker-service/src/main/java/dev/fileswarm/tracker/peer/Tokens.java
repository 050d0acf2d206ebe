package dev.fileswarm.tracker.peer;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.client.model.Filters;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.signing.Challenges;
import dev.fileswarm.tracker.peer.signing.Text;
import dev.fileswarm.tracker.peer.signing.UsedNonceDocument;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.store.Plain;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.stereotype.Component;

/** Gives out bearer tokens, tells whose they are, and takes them back. */
@Component
public class Tokens implements StoreIndexes {
    static final Duration LIFE = Duration.ofHours(24);

    /** An operator's ends that long after its tracker has ended. */
    static final Duration OPERATOR_LIFE = Duration.ofHours(1);

    /** How long an expired token still answers {@code token-expired} rather than {@code not-signed-in}. */
    static final Duration REMEMBERED = Duration.ofHours(24);

    /** Use prolongs a keyless name's token, and is written down at most this often. */
    private static final Duration USE_NOTED_EVERY = Duration.ofMinutes(10);

    /** The name in the document of an operator token that all trackers share. */
    private static final String SHARED = "(shared)";

    private static final int TOKEN_BYTES = 32;
    private static final int MAX_TOKEN_TEXT = 128;

    private final MongoOperations mongo;
    private final PeerStore peers;
    private final PeerMemory memory;
    private final Clock clock;

    /** The ids of the operator tokens that this tracker renews. They outlast a late renewal, as after a sleep or a store outage. */
    private final Set<String> ownOperators = ConcurrentHashMap.newKeySet();

    /** By their ids. */
    private final Remembered<String, Optional<TokenDocument>> tokens;

    Tokens(MongoOperations mongo, PeerStore peers, PeerMemory memory, Clock clock) {
        this.mongo = mongo;
        this.peers = peers;
        this.memory = memory;
        this.clock = clock;
        this.tokens = memory.remember(
                (id, token) -> new PeerName(token.orElseThrow().name()),
                token -> token.filter(this::speaksForAPeer).isPresent(),
                this::findAll);
    }

    public record Token(String text, Instant expiresAt) {}

    @Override
    public List<On> indexes() {
        return List.of(
                StoreIndexes.on("tokens", new Index("peer", Sort.Direction.ASC)),
                StoreIndexes.on("tokens", new Index("expiresAt", Sort.Direction.ASC)),
                StoreIndexes.on("usedNonces", new Index("expiresAt", Sort.Direction.ASC)));
    }

    public Token issue(PeerName name, boolean keyless) {
        String text = Text.of(Text.random(TOKEN_BYTES));
        Instant now = clock.instant();
        Instant expiresAt = now.plus(LIFE);
        mongo.insert(new TokenDocument(hash(text), name.lowerCase(), name.value(), keyless, now, expiresAt, null));
        return new Token(text, expiresAt);
    }

    /** Makes a token that somebody else chose an operator's, or lets it be one for longer. */
    public void admitOperator(String text) {
        Instant now = clock.instant();
        mongo.save(new TokenDocument(hash(text), null, null, false, now, now.plus(OPERATOR_LIFE), null));
        ownOperators.add(hash(text));
    }

    /** Admits the operator token that all trackers share, and ends the former one. */
    public void replaceSharedOperator(String text) {
        Instant now = clock.instant();
        mongo.save(new TokenDocument(hash(text), null, SHARED, false, now, now.plus(OPERATOR_LIFE), null));
        ownOperators.add(hash(text));
        mongo.remove(Query.query(where("name").is(SHARED).and("_id").ne(hash(text))), TokenDocument.class);
    }

    public void revokeOperator(String id) {
        mongo.remove(Query.query(where("_id").is(id)), TokenDocument.class);
    }

    /** Does nothing if another tracker has replaced the token. */
    public void renewSharedOperator(String text) {
        mongo.updateFirst(
                Query.query(where("_id").is(hash(text))),
                new Update().set("expiresAt", clock.instant().plus(OPERATOR_LIFE)),
                TokenDocument.class);
    }

    /** Whose token this is; throws {@code not-signed-in} or {@code token-expired}. */
    public Caller callerOf(String text) {
        if (text.length() > MAX_TOKEN_TEXT) throw notValid();
        TokenDocument token = tokens.recall(hash(text))
                .filter(found -> found.endedAt() == null)
                .orElseThrow(Tokens::notValid);
        Instant now = clock.instant();
        if (token.ofOperator()) return operator(token, now);
        if (!token.expiresAt().isAfter(now))
            throw new ProblemException(
                    ErrorCode.TOKEN_EXPIRED, "The token expired at " + token.expiresAt() + ". Sign in again.");
        if (token.keyless()) noteUse(token, now);
        return Caller.of(new PeerName(token.name()));
    }

    private Caller operator(TokenDocument token, Instant now) {
        if (ownOperators.contains(token.id())) return Caller.OPERATOR;
        if (token.expiresAt().isAfter(now)) return Caller.OPERATOR;
        throw new ProblemException(
                ErrorCode.NOT_SIGNED_IN,
                "This operator token has expired. Use the one in the file 'operator-token' in the data folder of a"
                        + " running tracker.");
    }

    public static CallerSession sessionOf(String text) {
        return new CallerSession(hash(text));
    }

    /** Whether the session's token still is good; asking counts as using it. */
    public boolean isValid(CallerSession session) {
        Optional<TokenDocument> token = tokens.ask(session.id()).filter(this::speaksForAPeer);
        token.filter(TokenDocument::keyless).ifPresent(used -> noteUse(used, clock.instant()));
        return token.isPresent();
    }

    private boolean speaksForAPeer(TokenDocument token) {
        return token.endedAt() == null
                && !token.ofOperator()
                && token.expiresAt().isAfter(clock.instant());
    }

    /** Whose token this was until it was ended; empty while it is valid, and for what never was a token. */
    public Optional<PeerName> endedTokenOf(String text) {
        if (text.length() > MAX_TOKEN_TEXT) return Optional.empty();
        return tokens.ask(hash(text)).filter(token -> token.endedAt() != null).map(token -> new PeerName(token.name()));
    }

    /** One of that peer's. */
    public void end(PeerName name, String text) {
        endWhere(name, where("_id").is(hash(text)));
    }

    public void endAll(PeerName name) {
        endWhere(name, where("peer").is(name.lowerCase()));
    }

    /** The ids of all that speak for the name. */
    public List<String> idsOf(PeerName name) {
        Query valid =
                Query.query(where("peer").is(name.lowerCase()).and("endedAt").exists(false));
        return mongo.find(valid, TokenDocument.class).stream()
                .map(TokenDocument::id)
                .toList();
    }

    public void endAll(PeerName name, List<String> ids) {
        if (ids.isEmpty()) memory.changed(name); // saves a write
        else endWhere(name, where("_id").in(ids));
    }

    private void endWhere(PeerName name, Criteria which) {
        Query valid = Query.query(which.and("endedAt").exists(false));
        try {
            mongo.updateMulti(valid, new Update().set("endedAt", clock.instant()), TokenDocument.class);
        } finally {
            memory.changed(name); // it may have come to pass where nobody heard so
        }
    }

    private List<Optional<TokenDocument>> findAll(List<String> ids) {
        Map<String, TokenDocument> found =
                Plain.find(mongo, TokenDocument.class, Filters.in("_id", Set.copyOf(ids))).stream()
                        .collect(Collectors.toMap(TokenDocument::id, Function.identity()));
        return ids.stream().map(id -> Optional.ofNullable(found.get(id))).toList();
    }

    private static ProblemException notValid() {
        return new ProblemException(
                ErrorCode.NOT_SIGNED_IN, "The token is invalid or has been revoked. Sign in again.");
    }

    public void forgetExpired(Instant now) {
        mongo.remove(Query.query(where("expiresAt").lt(now.minus(REMEMBERED))), TokenDocument.class);
        // A tracker whose clock is a little behind still takes a nonce that has expired here.
        mongo.remove(Query.query(where("expiresAt").lt(now.minus(Challenges.LIFE))), UsedNonceDocument.class);
    }

    private void noteUse(TokenDocument token, Instant now) {
        Instant expiresAt = now.plus(LIFE);
        if (expiresAt.isBefore(token.expiresAt().plus(USE_NOTED_EVERY))) return;
        mongo.updateFirst(
                Query.query(where("_id").is(token.id()).and("endedAt").exists(false)),
                new Update().set("expiresAt", expiresAt),
                TokenDocument.class);
        peers.seen(new PeerName(token.name()), now);
    }

    private static String hash(String text) {
        return Text.of(Digest.sha256(text).toBytes());
    }
}
