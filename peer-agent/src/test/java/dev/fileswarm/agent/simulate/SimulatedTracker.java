package dev.fileswarm.agent.simulate;

import dev.fileswarm.agent.peer.selection.SiteView;
import dev.fileswarm.agent.swarm.download.engine.SiteQuery;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Knows who announced what, as the tracker does, and answers who holds chunks. */
final class SimulatedTracker {
    /** As the agent asks. */
    private static final int LIMIT = 50;

    private static final int MAX_NAMED_CHUNKS = 64;

    /** As the tracker looks. */
    private static final int AT_A_TIME = 200;

    private static final int CANDIDATES = 200;
    private static final int LOOKED_AT_FOR_CHOICE = 1_000;
    private static final int MAX_LOOKED_AT = 5_000;
    private static final int MAX_FETCHERS = 20;
    private static final int MAX_ASKS = 500;
    private static final int COMPLETE_ONES = 8;

    private static final int IMPORTERS = 4;
    private static final int SITE_HOLDERS = 8;
    private static final long REMEMBERED_NANOS = 30 * Agenda.SECOND;

    private final Map<PeerName, Site> sites = new HashMap<>();

    /** When each of a site's downloaders asked last, in the order of their first questions. */
    private final Map<Site, Map<PeerName, Long>> downloaders = new HashMap<>();

    private final Random random;
    private final int chunkCount;
    private final List<PeerName> names = new ArrayList<>();
    private final Map<PeerName, ChunkSet> held = new HashMap<>();
    /** The first that were seen to hold all. */
    private final Set<PeerName> complete = new LinkedHashSet<>();

    private final Map<PeerName, Boolean> online = new HashMap<>();
    /** Who looked for it last; the tracker forgets them after half a minute, when none of them is lonely any more. */
    private final ArrayDeque<PeerName> fetchers = new ArrayDeque<>();

    private long asks;

    SimulatedTracker(int chunkCount, long seed) {
        this.chunkCount = chunkCount;
        this.random = new Random(seed);
    }

    long askCount() {
        return asks;
    }

    void announce(PeerName peer, ChunkSet chunks) {
        if (held.put(peer, chunks) == null) names.add(random.nextInt(names.size() + 1), peer);
        online.put(peer, true);
        if (chunks.isComplete() && complete.size() < COMPLETE_ONES) complete.add(peer);
    }

    void gone(PeerName peer) {
        online.put(peer, false);
    }

    List<PeerName> find(PeerName asking, ChunkSet missing) {
        asks++;
        boolean isNamed = missing.size() <= MAX_NAMED_CHUNKS && !missing.isComplete();
        HolderChoice choice = new HolderChoice(isNamed ? missing : ChunkSet.all(chunkCount));
        List<PeerName> candidates = candidates(choice);
        return choice.choose(maps(candidates), LIMIT, random).stream()
                .map(candidates::get)
                .filter(peer -> !peer.equals(asking))
                .toList();
    }

    /** Others who fetch it; asked along with its holders. */
    List<PeerName> joinFetchers(PeerName asking) {
        List<PeerName> some = new ArrayList<>(fetchers);
        Collections.rotate(some, some.isEmpty() ? 0 : random.nextInt(some.size()));
        fetchers.add(asking);
        online.put(asking, true);
        if (fetchers.size() > MAX_ASKS) fetchers.remove();
        return some.stream()
                .distinct()
                .filter(peer -> !peer.equals(asking) && online.get(peer))
                .limit(MAX_FETCHERS)
                .toList();
    }

    void place(PeerName peer, Site site) {
        sites.put(peer, site);
    }

    /** A killed importer stays listed until it is forgotten, as it does while its lease lasts. */
    SiteView neighbors(PeerName asking, SiteQuery query, List<PeerName> found, long nowNanos) {
        Site site = sites.get(asking);
        Predicate<PeerName> isNeighbor = peer -> sites.get(peer) == site && !peer.equals(asking);
        Map<PeerName, Long> asked = downloaders.computeIfAbsent(site, _ -> new LinkedHashMap<>());
        asked.put(asking, nowNanos);
        asked.values().removeIf(nanos -> nowNanos - nanos > REMEMBERED_NANOS);
        List<PeerName> importers = asked.keySet().stream().limit(IMPORTERS).toList();
        List<PeerName> near = importers.contains(asking)
                ? names.stream().filter(isNeighbor).filter(online::get).toList()
                : List.of();
        List<PeerName> holders = new HolderChoice(ChunkSet.all(chunkCount))
                .choose(maps(near), SITE_HOLDERS, random).stream()
                        .map(near::get)
                        .toList();
        List<PeerName> others = new ArrayList<>(asked.keySet());
        Collections.shuffle(others, random);
        Set<PeerName> neighbors = new LinkedHashSet<>(others.subList(0, Math.min(MAX_FETCHERS, others.size())));
        List.of(importers, holders, found, new TreeSet<>(query.linked())).forEach(neighbors::addAll);
        neighbors.removeIf(isNeighbor.negate());
        return new SiteView(site.name, asking, importers, Set.copyOf(holders), neighbors);
    }

    private List<PeerName> candidates(HolderChoice choice) {
        Set<PeerName> candidates = new LinkedHashSet<>();
        int start = names.isEmpty() ? 0 : random.nextInt(names.size());
        int most = Math.min(names.size(), MAX_LOOKED_AT);
        for (int looked = 1; looked <= most; looked++) {
            addUseful(candidates, names.get((start + looked) % names.size()), choice);
            if (looked % AT_A_TIME != 0) continue;
            if (looked == AT_A_TIME && !choice.covers(maps(candidates)))
                complete.forEach(peer -> addUseful(candidates, peer, choice));
            boolean isChoice = candidates.size() >= CANDIDATES || looked >= LOOKED_AT_FOR_CHOICE;
            if (isChoice && choice.covers(maps(candidates))) break;
        }
        return List.copyOf(candidates);
    }

    private void addUseful(Set<PeerName> candidates, PeerName peer, HolderChoice choice) {
        if (online.get(peer) && choice.isUseful(held.get(peer))) candidates.add(peer);
    }

    private List<ChunkSet> maps(Collection<PeerName> some) {
        return some.stream().map(held::get).toList();
    }
}
