package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.agent.peer.selection.SiteImports;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Whom a download knows of: dials them, and dials again after a pause that doubles. Some are never asked again.
 */
final class Sources {
    static final int MAX_LINKED = 40;

    /** How many of the places for links are filled at once; see {@link #placesToDial}. */
    private static final int FIRST_PLACES = 16;

    /** With so many there is no hurry to be linked with one who is full. */
    private static final int ENOUGH_LINKS = 4;

    /** Few enough that the first machines of a large site, which all others hear of, keep places for other sites. */
    private static final int ENOUGH_NEIGHBORS = 12;

    private static final long SECOND = 1_000_000_000L;
    private static final long NEXT_PLACE_NANOS = SECOND / 2;
    private static final long REST_NANOS = 60 * SECOND;
    /** Above so many, those that are neither listed nor of any standing are forgotten. */
    private static final int MANY_CANDIDATES = 500;

    private static final Backoff REDIALS = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private static final long CLOSED_DIAL_NANOS = SECOND / 2;

    private enum Standing {
        KNOWN,
        DIALLING,
        /** Closed, and still being dialled. That may take seconds, so it no longer delays other dials. */
        AWAITED,
        /** Not to be asked again in this download. */
        DISMISSED
    }

    private static final class Candidate {
        Source source;
        Standing standing = Standing.KNOWN;
        int failures;
        long notBeforeNanos;
        long dialledNanos;
        String lastWhy = "";
        /** Whether it was among those found last. One that is found again is dialled at once, unless it was full. */
        boolean isListed;

        boolean isFull;
        /** The number of the answer that named it first. */
        final int answer;

        Candidate(Source source, int answer, long nowNanos) {
            this.answer = answer;
            this.source = source;
            this.notBeforeNanos = nowNanos;
        }
    }

    /** Those of one answer as the tracker named them. */
    private static final Comparator<Candidate> NEWEST_FIRST = Comparator.comparingInt(candidate -> -candidate.answer);

    private final Optional<PeerName> only;
    private final Random random;
    private final Map<PeerName, Candidate> candidates = new LinkedHashMap<>();
    private final long startNanos;
    /** Those who called count as well, though the tracker may never have named them. */
    private final Set<PeerName> linked = new HashSet<>();

    private int diallingCount;
    private long linkedNeighbors;
    private final DialPace dialPace;
    private final FindPause findPause;
    private String trackerTrouble = "";
    private String whyNotServed = "";
    private int answers;

    /** Null for a machine without a site. */
    private SiteImports site;

    Sources(Optional<PeerName> only, long seed, long nowNanos) {
        this.only = only;
        this.random = new Random(seed);
        this.dialPace = new DialPace(random, nowNanos);
        this.findPause = new FindPause(nowNanos);
        this.startNanos = nowNanos;
    }

    void found(List<Source> sources, long nowNanos) {
        boolean isNews = sources.stream()
                .map(Source::name)
                .filter(this::isWorthDialling)
                .anyMatch(name -> !candidates.containsKey(name) && !linked.contains(name));
        trackerTrouble = "";
        whyNotServed = "";
        findPause.answered(linked.size(), isNews, nowNanos);
        answers++;
        Set<PeerName> online = new HashSet<>();
        for (Source source : sources) {
            if (only.isPresent() && !only.get().equals(source.name())) continue;
            online.add(source.name());
            Candidate candidate =
                    candidates.computeIfAbsent(source.name(), name -> new Candidate(source, answers, nowNanos));
            candidate.source = source;
            if (!candidate.isListed && !candidate.isFull) candidate.notBeforeNanos = nowNanos;
        }
        candidates.forEach((name, candidate) -> candidate.isListed = online.contains(name));
        if (candidates.size() <= MANY_CANDIDATES) return;
        candidates.values().removeIf(candidate -> isFree(candidate) && !candidate.isListed);
    }

    /** Dials neighbors first from now on, and other sites only while they are needed. */
    void prefer(SiteImports imports) {
        site = imports;
    }

    boolean isNeighbor(PeerName name) {
        return site != null && site.isNeighbor(name);
    }

    boolean isKnown(PeerName name) {
        return candidates.containsKey(name);
    }

    Set<PeerName> linkedNames() {
        return Set.copyOf(linked);
    }

    /** Records why the tracker's last answer had no source. */
    void notServed(String why) {
        whyNotServed = why;
    }

    void unavailable(String why, long nowNanos) {
        trackerTrouble = why;
        findPause.answered(linked.size(), false, nowNanos);
    }

    void linked(PeerName name) {
        linked.add(name);
        candidate(name, candidate -> {
            stand(candidate, Standing.KNOWN);
            candidate.isFull = false;
        });
    }

    /** The peer is of use: the next time that it is lost, it is dialled soon. */
    void gave(PeerName name) {
        candidate(name, candidate -> candidate.failures = 0);
    }

    /** The peer could not be reached, or was lost; it is tried again after a pause. */
    void lost(PeerName name, String why, long nowNanos) {
        linked.remove(name);
        candidate(name, candidate -> {
            if (candidate.standing == Standing.DISMISSED) return;
            stand(candidate, Standing.KNOWN);
            candidate.lastWhy = why;
            long pause = REDIALS.ceiling(candidate.failures).toNanos();
            candidate.notBeforeNanos = nowNanos + (long) (pause * (0.75 + random.nextDouble() / 2));
            candidate.failures++;
        });
    }

    /**
     * The peer was there, and had no place for one more. Whoever is full stays so for long, and being named again says nothing: the
     * tracker names some of many. Asked as often as others, the full ones were most of what large swarms dialled.
     */
    void full(PeerName name, String why, long nowNanos) {
        lost(name, why, nowNanos);
        dialPace.full(linked.size(), nowNanos);
        candidate(name, candidate -> {
            candidate.isFull = true;
            candidate.notBeforeNanos =
                    nowNanos + (linked.size() >= ENOUGH_LINKS ? REDIALS.max().toNanos() : SECOND);
        });
    }

    /** The peer has nothing to give for now; its place is wanted for another. */
    void rest(PeerName name, String why, long nowNanos) {
        linked.remove(name);
        candidate(name, candidate -> {
            stand(candidate, Standing.KNOWN);
            candidate.lastWhy = why;
            candidate.notBeforeNanos = nowNanos + REST_NANOS;
        });
    }

    /** Whether somebody could be dialled if fewer were linked. */
    boolean wantsRoom(long nowNanos) {
        return linked.size() >= MAX_LINKED && isAnyDue(nowNanos);
    }

    private boolean isAnyDue(long nowNanos) {
        for (Candidate candidate : candidates.values()) {
            if (isDue(candidate, nowNanos)) return true;
        }
        return false;
    }

    private boolean isDue(Candidate candidate, long nowNanos) {
        return isFree(candidate)
                && candidate.notBeforeNanos - nowNanos <= 0
                && isWorthDialling(candidate.source.name());
    }

    private boolean isWorthDialling(PeerName name) {
        if (site == null) return true;
        if (!site.isNeighbor(name)) return site.needsOtherSites();
        return linkedNeighbors + diallingCount < ENOUGH_NEIGHBORS || isKeyNeighbor(name);
    }

    /** Before a machine imports, it must know what the other importers and the site's holders have. */
    private boolean isKeyNeighbor(PeerName name) {
        return site != null
                && site.needsOtherSites()
                && (site.view().importers().contains(name)
                        || site.view().holders().contains(name));
    }

    private int distance(Candidate candidate) {
        if (isKeyNeighbor(candidate.source.name())) return 0;
        return isNeighbor(candidate.source.name()) ? 1 : 2;
    }

    private boolean isFree(Candidate candidate) {
        return candidate.standing == Standing.KNOWN && !linked.contains(candidate.source.name());
    }

    /** The link gave way to another between the same two peers. */
    void replaced(PeerName name) {
        linked.remove(name);
        candidate(name, candidate -> stand(candidate, Standing.KNOWN));
    }

    /** Whether only one peer may be asked. */
    boolean isOnlyOne() {
        return only.isPresent();
    }

    /** The peer is not asked again. */
    void dismiss(PeerName name, String why) {
        linked.remove(name);
        candidate(name, candidate -> {
            stand(candidate, Standing.DISMISSED);
            candidate.lastWhy = why;
        });
    }

    void next(ChunkSet missing, long nowNanos, List<DownloadAction> actions) {
        if (diallingCount > 0) releaseClosedDials(nowNanos);
        if (findPause.ask(nowNanos)) actions.add(new DownloadAction.FindSources(missing.copy()));
        if (site != null)
            linkedNeighbors = linked.stream().filter(site::isNeighbor).count();
        int places = placesToDial(nowNanos);
        if (places <= 0 || !isAnyDue(nowNanos)) return;
        List<Candidate> due = candidates.values().stream()
                .filter(candidate -> isDue(candidate, nowNanos))
                .sorted(Comparator.comparingInt(this::distance).thenComparing(NEWEST_FIRST))
                .limit(places)
                .toList();
        for (Candidate candidate : due) {
            stand(candidate, Standing.DIALLING);
            candidate.dialledNanos = nowNanos;
            actions.add(new DownloadAction.Dial(candidate.source));
        }
    }

    private void releaseClosedDials(long nowNanos) {
        for (Candidate candidate : candidates.values()) {
            boolean isSlow =
                    candidate.standing == Standing.DIALLING && nowNanos - candidate.dialledNanos >= CLOSED_DIAL_NANOS;
            if (isSlow && candidate.source.isClosed()) stand(candidate, Standing.AWAITED);
        }
    }

    /**
     * How many may be dialled. Whoever came to hold something first is found by all. If everybody linked as many of them as it may,
     * they would be the hubs of the swarm, and the others, who know nobody else, would have nobody to send to. So some places are
     * kept for those who are found later.
     */
    private int placesToDial(long nowNanos) {
        long places = Math.min(MAX_LINKED, FIRST_PLACES + (nowNanos - startNanos) / NEXT_PLACE_NANOS);
        return (int) Math.min(dialPace.atOnce(nowNanos) - diallingCount, places - linked.size() - diallingCount);
    }

    FindPause findPause() {
        return findPause;
    }

    /** The first chunk is here. */
    void holdsFirst(long nowNanos) {
        findPause.holdsFirst(nowNanos);
    }

    /** Asks for sources at the next opportunity. */
    void findSoon(long nowNanos) {
        findPause.soon(nowNanos);
    }

    /** Why the tracker did not answer last; empty where it did. */
    String trackerTrouble() {
        return trackerTrouble;
    }

    boolean isDismissed(PeerName name) {
        Candidate candidate = candidates.get(name);
        return candidate != null && candidate.standing == Standing.DISMISSED;
    }

    /** Why the peer was not reached, or was lost, the last time; empty where it never was. */
    String lastWhy(PeerName name) {
        Candidate candidate = candidates.get(name);
        return candidate == null ? "" : candidate.lastWhy;
    }

    /** Whether the tracker said of late that it holds something. */
    boolean isListed(PeerName name) {
        Candidate candidate = candidates.get(name);
        return candidate != null && candidate.isListed && candidate.source.isHolder();
    }

    /** The only peer that may be asked was dismissed: why. */
    Optional<String> onlySourceLost() {
        return only.map(candidates::get)
                .filter(candidate -> candidate.standing == Standing.DISMISSED)
                .map(candidate -> candidate.lastWhy);
    }

    /**
     * What is being done to reach sources, for people; nothing where there is nothing to do but wait. Whoever could not be
     * reached and is tried again is still somebody who cannot be reached.
     */
    String reaching() {
        if (answers == 0 && trackerTrouble.isEmpty()) return "asking who holds it";
        return candidates.values().stream()
                .filter(candidate -> candidate.standing == Standing.DIALLING || candidate.standing == Standing.AWAITED)
                .filter(candidate -> candidate.lastWhy.isEmpty())
                .map(candidate -> "connecting to " + candidate.source.name())
                .findFirst()
                .orElse("");
    }

    /** Why a closed holder is not linked, for people; empty if there is none. */
    String whyNoClosedHolder() {
        return candidates.values().stream()
                .filter(candidate -> isListed(candidate.source.name()) && candidate.source.isClosed())
                .filter(candidate -> !linked.contains(candidate.source.name()) && !candidate.lastWhy.isEmpty())
                .map(candidate -> candidate.lastWhy)
                .findFirst()
                .orElse("");
    }

    /** Why nobody is linked, for people. */
    String whyNobody() {
        if (!trackerTrouble.isEmpty()) return trackerTrouble;
        if (!whyNotServed.isEmpty()) return whyNotServed;
        if (only.isPresent() && candidates.isEmpty()) return only.get() + " is not online, or does not offer it";
        return candidates.values().stream()
                .filter(candidate -> !linked.contains(candidate.source.name()))
                .filter(candidate -> !candidate.lastWhy.isEmpty())
                .map(candidate -> candidate.source.name() + ": " + candidate.lastWhy)
                .findFirst()
                .orElse("");
    }

    private void stand(Candidate candidate, Standing standing) {
        diallingCount += (standing == Standing.DIALLING ? 1 : 0) - (candidate.standing == Standing.DIALLING ? 1 : 0);
        candidate.standing = standing;
    }

    private void candidate(PeerName name, Consumer<Candidate> action) {
        Candidate candidate = candidates.get(name);
        if (candidate != null) action.accept(candidate);
    }
}
