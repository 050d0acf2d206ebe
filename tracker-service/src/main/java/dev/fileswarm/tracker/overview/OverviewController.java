package dev.fileswarm.tracker.overview;

import dev.fileswarm.tracker.content.OfferTotals;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.store.StoreClock;
import dev.fileswarm.tracker.store.WriteProbe;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the totals of peers and offers, and the store's health. */
@Tag(name = "overview", description = "Totals for dashboards.")
@RestController
@RequestMapping("/api/v1/overview")
class OverviewController {
    private static final int MAX_COUNTED_OFFERS = 200_000;

    private final Blocks blocks;
    private final StoreClock storeClock;
    private final MongoDatabaseFactory store;
    private final ThrottledScan<Members> members;
    private final ThrottledScan<OfferTotals.Totals> offers;

    private record Members(long registered, List<PeerInfo> online) {
        static Members read(Peers peers) {
            List<PeerInfo> online = new ArrayList<>();
            peers.forEachOnline(online::addAll);
            return new Members(peers.countRegistered(), online);
        }
    }

    OverviewController(
            Peers peers, OfferTotals offerTotals, Blocks blocks, StoreClock storeClock, MongoDatabaseFactory store) {
        this.blocks = blocks;
        this.storeClock = storeClock;
        this.store = store;
        this.members = new ThrottledScan<>(() -> Members.read(peers), System::nanoTime);
        this.offers = new ThrottledScan<>(() -> offerTotals.scan(MAX_COUNTED_OFFERS), System::nanoTime);
    }

    @Operation(
            operationId = "getOverview",
            summary = "Get totals and the store's health",
            description =
                    "The totals are cached for 20 times as long as they took to count, so they lag on a large tracker.")
    @GetMapping
    OverviewView get(Caller caller) {
        Sight sight = blocks.sightOf(caller);
        Members known = members.get();
        List<PeerInfo> online =
                known.online().stream().filter(peer -> !sight.isHidden(peer)).toList();
        OfferTotals.Totals offered = offers.get();
        return new OverviewView(
                known.registered(),
                online.size(),
                offered.count(),
                offered.bytesOf(online.stream().map(Membership::of).toList()),
                offered.truncated(),
                caller.operator(),
                probeStore());
    }

    private OverviewView.Store probeStore() {
        long startNanos = System.nanoTime();
        Duration skew = storeClock.skew();
        Duration latency = Duration.ofNanos(System.nanoTime() - startNanos);
        boolean isWritable = WriteProbe.isAcknowledgedQuickly(store.getMongoDatabase());
        return new OverviewView.Store(storeClock.isSmall(skew), latency.toMillis(), skew.toMillis(), isWritable);
    }
}
