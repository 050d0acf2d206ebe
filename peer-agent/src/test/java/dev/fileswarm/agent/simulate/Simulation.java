package dev.fileswarm.agent.simulate;

import dev.fileswarm.agent.simulate.Scenario.Fault;
import dev.fileswarm.agent.simulate.SimulatedPeer.Conduct;
import dev.fileswarm.agent.swarm.download.engine.MadeUpContent;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Runs a {@link Scenario} to its end. */
final class Simulation {
    private static final ThreadMXBean CPU = ManagementFactory.getThreadMXBean();
    private static final long LINK_TICK_NANOS = Agenda.SECOND;

    private static final double SLOW_BYTES_PER_SECOND = 0.5 * Scenario.BYTES_PER_MBIT;

    private final List<Site> sites = new ArrayList<>();
    private final Scenario scenario;
    private final Agenda agenda = new Agenda();
    private final Traffic traffic = new Traffic();
    private final Random random;
    private final MadeUpContent content;
    private final SimulatedTracker tracker;
    private final Network network;
    private final SimulatedPeer seed;
    private final List<SimulatedPeer> peers = new ArrayList<>();
    private final List<Double> ups = new ArrayList<>();
    private double leastDown = Double.MAX_VALUE;

    private Simulation(Scenario scenario) {
        this.scenario = scenario;
        this.random = new Random(scenario.seed);
        this.content = new MadeUpContent(scenario.layout, scenario.seed);
        int chunks = scenario.layout.chunkCount();
        this.tracker = new SimulatedTracker(chunks, random.nextLong());
        this.network = new Network(agenda, tracker, traffic);
        this.seed = peer("seed", scenario.seedUp, scenario.down, Conduct.HONEST, ChunkSet.all(chunks));
        for (int i = 0; i < scenario.peers; i++) {
            boolean isSlow = random.nextDouble() < scenario.slowShare;
            double factor = isSlow ? scenario.slowFactor : 1;
            ups.add(scenario.up * factor);
            leastDown = Math.min(leastDown, scenario.down * factor);
            Fault fault = scenario.faultOf(i);
            double up =
                    fault == Fault.SLOW || fault == Fault.SLOW_UPLOAD ? SLOW_BYTES_PER_SECOND : scenario.up * factor;
            double down = fault == Fault.SLOW ? SLOW_BYTES_PER_SECOND : scenario.down * factor;
            peers.add(peer("p" + i, up, down, Conduct.HONEST, ChunkSet.none(chunks)));
        }
        for (int i = 0; i < scenario.liars; i++) hostile("liar" + i, Conduct.LIES);
        for (int i = 0; i < scenario.stallers; i++) hostile("staller" + i, Conduct.STALLS);
        if (scenario.sites > 0) placeInSites();
    }

    private void placeInSites() {
        for (int i = 0; i < scenario.sites; i++) sites.add(new Site("site" + i, scenario.line, agenda));
        seed.site = scenario.isSeedInFirstSite ? sites.getFirst() : new Site("origin", scenario.line, agenda);
        tracker.place(seed.name, seed.site);
        long faultNanos = (long) (boundSeconds() / 3 * Agenda.SECOND);
        for (int i = 0; i < peers.size(); i++) {
            SimulatedPeer peer = peers.get(i);
            Fault fault = scenario.faultOf(i);
            peer.site = sites.get(i % sites.size());
            peer.ignoresSite = !scenario.hasSiteNames;
            peer.isFaulty = fault != null;
            tracker.place(peer.name, peer.site);
            if (fault == Fault.KILLED) agenda.at(faultNanos, peer::goOffline);
            if (fault == Fault.PAUSED) agenda.at(faultNanos, peer::pause);
        }
    }

    /** @param maxSeconds of virtual time */
    static Result run(Scenario scenario, long maxSeconds) {
        long startNanos = CPU.getCurrentThreadCpuTime();
        Simulation simulation = new Simulation(scenario);
        simulation.run(maxSeconds);
        return simulation.result(CPU.getCurrentThreadCpuTime() - startNanos);
    }

    private void run(long maxSeconds) {
        seed.comeOnline(0, 0);
        long pauseNanos = scenario.thinkMillis * Agenda.MILLI;
        for (SimulatedPeer peer : peers) {
            long arrive = (long) (random.nextDouble() * scenario.arriveMillis * Agenda.MILLI);
            long peerSeed = random.nextLong();
            agenda.at(peer.isFaulty ? 0 : arrive, () -> peer.comeOnline(pauseNanos, peerSeed));
        }
        planChurn(pauseNanos);
        agenda.after(LINK_TICK_NANOS, this::tickLinks);
        if (scenario.isCurvePrinted) agenda.after(Curve.PAUSE_NANOS, () -> draw(new Curve(seed, peers)));
        long awaited = peers.stream().filter(peer -> !peer.isFaulty).count();
        while (network.finishedCount() < awaited) {
            if (!agenda.step(maxSeconds * Agenda.SECOND)) throw new AssertionError(unfinished(maxSeconds));
        }
    }

    private void planChurn(long pauseNanos) {
        double bound = boundSeconds();
        for (SimulatedPeer peer : peers) {
            if (random.nextDouble() >= scenario.churnShare) continue;
            long leaves = (long) ((0.1 + 0.7 * random.nextDouble()) * bound * Agenda.SECOND);
            long away = (long) ((0.02 + 0.08 * random.nextDouble()) * bound * Agenda.SECOND);
            long peerSeed = random.nextLong();
            agenda.at(leaves, () -> {
                peer.goOffline();
                agenda.after(away, () -> peer.comeOnline(pauseNanos, peerSeed));
            });
        }
    }

    private void draw(Curve curve) {
        curve.print(agenda.nowNanos());
        agenda.after(Curve.PAUSE_NANOS, () -> draw(curve));
    }

    private void tickLinks() {
        seed.tickLinks();
        peers.forEach(SimulatedPeer::tickLinks);
        agenda.after(LINK_TICK_NANOS, this::tickLinks);
    }

    private Result result(long tookNanos) {
        long bytes = scenario.layout.sizeBytes();
        return new Result(
                scenario,
                boundSeconds(),
                peers.stream()
                        .filter(peer -> !peer.isFaulty)
                        .mapToDouble(peer -> peer.finishedNanos() / 1e9)
                        .sorted()
                        .toArray(),
                bytes * peers.size(),
                traffic.blockBytes(),
                traffic.controlBytes(),
                traffic.haveBytes(),
                traffic.requestBytes(),
                peers.stream().mapToLong(SimulatedPeer::duplicateBytes).sum(),
                peers.stream().mapToLong(SimulatedPeer::lateBytes).sum(),
                (double) seed.sentBlockBytes() / bytes,
                (double) sites.stream().mapToLong(Site::enteredBytes).max().orElse(0) / bytes,
                network.blamedHonest(),
                network.blamedHostile(),
                network.linkCount(),
                agenda.eventCount(),
                tookNanos / 1e9);
    }

    /** Kumar and Ross 2006. */
    private double boundSeconds() {
        double bytes = scenario.layout.sizeBytes();
        double ownUp = ups.stream().mapToDouble(Double::doubleValue).sum();
        double all = scenario.peers * bytes / (scenario.seedUp + ownUp);
        return Math.max(
                Math.max(bytes / scenario.seedUp, bytes / leastDown),
                Math.max(all, scenario.sites > 0 ? bytes / scenario.line : 0));
    }

    private String unfinished(long maxSeconds) {
        StringBuilder text = new StringBuilder("not finished after " + maxSeconds + " s, seed " + scenario.seed);
        peers.stream()
                .filter(peer -> !peer.isFinished())
                .limit(5)
                .forEach(peer -> text.append("\n  ").append(peer.state()));
        return text.toString();
    }

    private void hostile(String name, Conduct conduct) {
        SimulatedPeer hostile =
                peer(name, scenario.up, scenario.down, conduct, ChunkSet.all(scenario.layout.chunkCount()));
        agenda.at(0, () -> hostile.comeOnline(0, 0));
    }

    private SimulatedPeer peer(String name, double up, double down, Conduct conduct, ChunkSet held) {
        SimulatedPeer peer = new SimulatedPeer(
                new PeerName(name),
                network,
                content,
                new Uplink(agenda, traffic, up, scenario.framesPerTurn),
                new Downlink(down),
                scenario.delayMillis * Agenda.MILLI / 2,
                conduct,
                held);
        peer.fetchesPatch = scenario.isPatch;
        network.add(peer);
        return peer;
    }
}
