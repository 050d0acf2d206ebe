package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.bucket.archive.BucketSettings;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.peer.transfer.Compression;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.subscription.FolderSettings;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.PeerName;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Who an agent is, where it keeps things, where it listens, and where others reach it.
 *
 * @param home folder of the identity; must exist
 * @param fingerprints those that the settings require of owners
 * @param joinSecrets for taking the name at a closed tracker
 * @param bind the address to listen on; empty for all
 * @param host what others reach it at, beside the address that the tracker sees; empty for nothing else
 * @param limits of what is sent and received, to begin with
 * @param subscriptions those that the settings define
 * @param room keeps the reserved space free; all writers of the agent share it
 * @param pushCacheBytes the space for the caches of all folders that are pushed in place
 * @param historySize the space for superseded files
 * @param streamCacheBytes the space for the streams of one content
 * @param software name and version, told to other peers
 */
public record AgentSettings(
        PeerName name,
        Path home,
        Map<PeerName, String> fingerprints,
        Supplier<List<String>> joinSecrets,
        Optional<InetAddress> bind,
        PortSettings tcp,
        PortSettings udp,
        Optional<String> host,
        Limits limits,
        Compression compression,
        List<Subscription> subscriptions,
        FolderSettings folders,
        DiskRoom room,
        long pushCacheBytes,
        HistorySize historySize,
        BucketSettings buckets,
        long streamCacheBytes,
        String software) {
    public Path file(HomeFile file) {
        return file.in(home);
    }
}
