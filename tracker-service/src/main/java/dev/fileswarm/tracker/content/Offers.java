package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.TableVersion;
import dev.fileswarm.tracker.peer.member.QuotaUsage;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Makes offers and withdraws them. */
@Component
class Offers implements QuotaUsage {
    private final OfferStore offers;
    private final Contents contents;
    private final Peers peers;
    private final TableVersion table;
    private final Limits limits;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    Offers(
            OfferStore offers,
            Contents contents,
            Peers peers,
            TableVersion table,
            Limits limits,
            ApplicationEventPublisher events,
            Clock clock) {
        this.offers = offers;
        this.contents = contents;
        this.peers = peers;
        this.table = table;
        this.limits = limits;
        this.events = events;
        this.clock = clock;
    }

    /** Offers what the owner does not offer yet; the result follows the order of the request. */
    OfferResult offer(Caller caller, List<OfferRequest.File> files) {
        PeerInfo owner = peers.member(caller);
        Membership member = Membership.of(owner);
        Map<String, OfferDocument> wanted = new LinkedHashMap<>();
        List<String> order = new ArrayList<>();
        for (OfferRequest.File file : files) {
            OfferDocument offer = OfferDocument.of(member, file.content(), file.name(), file.sha1(), clock.instant());
            wanted.putIfAbsent(offer.id(), offer);
            order.add(offer.id());
        }
        Map<String, OfferDocument> made = new HashMap<>();
        try {
            make(owner.name(), wanted, made);
        } finally {
            tellOffered(owner.name(), made.values());
        }
        contents.used(contentIds(wanted.values()), contentIds(made.values()));
        List<OfferResult.Entry> results = order.stream()
                .map(id -> new OfferResult.Entry(
                        wanted.get(id).content(),
                        wanted.get(id).name(),
                        made.remove(id) != null ? OfferResult.Status.OFFERED : OfferResult.Status.ALREADY_OFFERED))
                .toList();
        return new OfferResult(results, owner.hasKey() ? null : OfferResult.NO_AGENT);
    }

    /**
     * Stores those that are not there.
     *
     * @param made gets them, by their ids; where the store fails, also those that it may have stored
     */
    private void make(PeerName owner, Map<String, OfferDocument> wanted, Map<String, OfferDocument> made) {
        Map<String, OfferDocument> present = offers.findAll(wanted.keySet()).stream()
                .collect(Collectors.toMap(OfferDocument::id, Function.identity()));
        List<OfferDocument> missing = wanted.values().stream()
                .filter(offer -> !present.containsKey(offer.id()))
                .toList();
        limits.require(Quota.OFFERS_PER_PEER, owner.lowerCase(), missing.size(), () -> offers.countOf(owner));
        missing.forEach(offer -> made.put(offer.id(), offer));
        if (!missing.isEmpty()) made.keySet().removeAll(offers.insertMissing(missing));
        for (OfferDocument left : present.values()) {
            OfferDocument offer = wanted.get(left.id());
            if (left.member().equals(offer.member())) continue;
            made.put(offer.id(), offer);
            if (!offers.takeOver(offer)) made.remove(offer.id());
        }
    }

    /** Before anything else may fail: whoever tries again finds the offers there, and has nothing to tell. */
    private void tellOffered(PeerName owner, Collection<OfferDocument> anew) {
        if (anew.isEmpty()) return;
        table.change();
        events.publishEvent(new OfferEvent.Offered(owner, files(anew)));
    }

    /** {@code name} may be null, for all names of the content. {@code owner} too, for the caller's own. */
    void withdraw(Caller caller, ContentId content, String name, PeerName owner) {
        PeerName whose = whose(caller, owner);
        List<OfferDocument> found = offers.find(whose, content, name);
        if (found.isEmpty() || !remove(whose, found))
            throw new ProblemException(
                    ErrorCode.OFFER_NOT_FOUND,
                    "'%s' does not offer %s%s."
                            .formatted(whose, content, name == null ? "" : " under the name '" + name + "'"));
    }

    private static PeerName whose(Caller caller, PeerName owner) {
        if (caller.operator() && owner != null) return owner;
        if (caller.operator())
            throw new ProblemException(
                    ErrorCode.VALIDATION_FAILED, "With the operator token, name the offer's owner: owner=NAME.");
        PeerName own = Peers.nameOf(caller);
        if (owner == null || own.equals(owner)) return own;
        throw new ProblemException(
                ErrorCode.NOT_ALLOWED,
                "You are signed in as '" + own + "'. Only '" + owner + "' or the operator can withdraw this offer.");
    }

    /**
     * Removes offers of one owner, and says whether any was still there. Others are told first of all, and also where the
     * store fails: whoever tries again may find nothing to withdraw.
     */
    boolean remove(PeerName owner, List<OfferDocument> some) {
        boolean mayBeGone = true;
        try {
            mayBeGone = offers.remove(some) > 0;
        } finally {
            if (mayBeGone) {
                table.change();
                events.publishEvent(new OfferEvent.Withdrawn(owner, files(some)));
            }
        }
        if (mayBeGone) contents.unused(contentIds(some));
        return mayBeGone;
    }

    private static List<ContentId> contentIds(Collection<OfferDocument> offers) {
        return offers.stream().map(OfferDocument::contentId).distinct().toList();
    }

    private static List<OfferEvent.File> files(Collection<OfferDocument> offers) {
        return offers.stream()
                .map(offer -> new OfferEvent.File(offer.contentId(), offer.name()))
                .toList();
    }

    @Override
    public Map<Quota, Long> usedBy(Membership member) {
        return Map.of(Quota.OFFERS_PER_PEER, offers.countOf(member.name()));
    }
}
