package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.bucket.archive.Buckets;
import dev.fileswarm.agent.connectivity.Connectivity;
import dev.fileswarm.agent.content.tree.displaced.Journals;
import dev.fileswarm.agent.download.file.FileTarget;
import dev.fileswarm.agent.download.job.JobManager;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.partial.FormerFiles;
import dev.fileswarm.agent.download.partial.UnfinishedFiles;
import dev.fileswarm.agent.download.stream.StreamDownloads;
import dev.fileswarm.agent.download.stream.StreamReaders;
import dev.fileswarm.agent.download.transfer.HolderFinder;
import dev.fileswarm.agent.download.transfer.JobTarget;
import dev.fileswarm.agent.download.transfer.Meetings;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.download.tree.LostVersions;
import dev.fileswarm.agent.download.tree.TreeEstimates;
import dev.fileswarm.agent.download.tree.TreeFetcher;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.download.tree.TreeOwners;
import dev.fileswarm.agent.download.tree.TreeTarget;
import dev.fileswarm.agent.fleet.subscription.Subscriptions;
import dev.fileswarm.agent.fleet.subscription.folder.TreeAccess;
import dev.fileswarm.agent.fleet.subscription.folder.VersionMetadata;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.folder.served.TreeRemover;
import dev.fileswarm.agent.folder.served.TreeSeeder;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.HistoryRoom;
import dev.fileswarm.agent.history.Protector;
import dev.fileswarm.agent.history.Recoveries;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.history.link.GuestLinkSubjects;
import dev.fileswarm.agent.history.restore.History;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.mount.Mounts;
import dev.fileswarm.agent.peer.transfer.DownLine;
import dev.fileswarm.agent.peer.transfer.PeerPool;
import dev.fileswarm.agent.peer.transport.Traffic;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.people.People;
import dev.fileswarm.agent.push.ChainWriter;
import dev.fileswarm.agent.push.FormerVersions;
import dev.fileswarm.agent.push.ListingSender;
import dev.fileswarm.agent.push.PushQuotas;
import dev.fileswarm.agent.push.PushRecovery;
import dev.fileswarm.agent.push.TreePublisher;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.download.engine.PoolDialer;
import dev.fileswarm.agent.sync.SyncParts;
import dev.fileswarm.agent.sync.Syncs;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.presence.Announcer;
import dev.fileswarm.agent.tracker.presence.EventFeed;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.agent.watch.CopyHolders;
import dev.fileswarm.agent.watch.WatchParts;
import dev.fileswarm.agent.watch.Watches;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The parts of an agent that download: jobs, streams, trees, history, subscriptions, mounts and the gateway. */
@NullMarked
record DownloadServices(
        JobManager jobs,
        StreamDownloads streams,
        Trees trees,
        History history,
        PushRecovery recovery,
        Subscriptions subscriptions,
        Mounts mounts,
        Gateways gateways) {

    /** How the agent reaches the tracker and other peers. */
    record Network(
            TrackerClient tracker,
            EventFeed feed,
            Artifacts artifacts,
            People people,
            PeerPool pool,
            Meetings meetings,
            Traffic traffic,
            DuplicateIdentity duplicate,
            Connectivity connectivity,
            Announcer announcer,
            ListingSender listings) {}

    /** Assembles the parts, and adds those that need closing to {@code opened}. */
    static DownloadServices open(
            AgentSettings settings, HeldContent storage, Network network, AgentLog log, Clock clock, OpenParts opened)
            throws AgentException, IOException {
        UnfinishedFiles unfinished = opened.add(new UnfinishedFiles(storage.library(), storage.files()));
        DownLine line = new DownLine(network.traffic());
        TreeOwners owners = new TreeOwners();
        HolderFinder finder = new HolderFinder(
                network.tracker(),
                settings.name(),
                network.pool()::peers,
                content -> network.people().owners(content, owners.of(content)));
        Transfers transfers =
                new Transfers(storage.library(), finder, new PoolDialer(network.pool()), network.meetings(), line);

        IndexCache indexCache = opened.add(new IndexCache(StoreFile.INDEXES.in(settings.file(HomeFile.STORE))));
        GuestLinkStore links = new GuestLinkStore(settings.file(HomeFile.STORE), clock::now);
        HistoryRecorder recorder = new HistoryRecorder(
                new HistoryStore(
                        settings.file(HomeFile.STORE),
                        settings.historySize(),
                        settings.room(),
                        InstantSource.system(),
                        links::pins),
                storage.trees(),
                network.artifacts(),
                new Journals(settings.file(HomeFile.STORE)),
                new Recoveries(),
                settings.name());
        recorder.store().tidy();
        Restorer restorer = new Restorer(recorder);
        TreeIndexes indexes = new TreeIndexes(
                indexCache, transfers, owners, restorer, network.artifacts().changes(), storage.fileHashes());
        HeldTrees held = new HeldTrees(storage.library(), storage.trees());
        TreeSeeder seeder = new TreeSeeder(storage.trees());
        Artifacts artifacts = network.artifacts();
        TreePublisher publisher = new TreePublisher(
                storage.trees(),
                artifacts,
                new ShrinkGuard(network.tracker().artifacts(), settings.name()),
                new FormerVersions(artifacts, held, indexes::fetchIfAvailable),
                new ChainWriter(artifacts, indexes.chains()),
                new PushQuotas(network.tracker(), network.announcer(), storage.trees()),
                VersionMetadata::describe,
                recorder,
                clock);
        TreeRemover remover = new TreeRemover(storage.trees(), artifacts.removals(), network.pool()::uploads);
        PushRecovery recovery =
                new PushRecovery(storage.trees(), network.tracker().artifacts(), recorder);
        LostVersions lostVersions = opened.add(new LostVersions(network.tracker(), artifacts.lookup()));
        GuestLinkSubjects linkSubjects = new GuestLinkSubjects(links, artifacts.lookup(), network.tracker());

        TreeReader.Parts reading = new TreeReader.Parts(transfers, indexes);
        StreamReaders readers = new StreamReaders(
                reading,
                StoreFile.STREAMS.in(settings.file(HomeFile.STORE)),
                settings.streamCacheBytes(),
                settings.room());
        StreamDownloads streams = new StreamDownloads(
                readers, indexes, lostVersions, held.workingCopies().privateStreams(), restorer);

        TreeFetcher fetcher = new TreeFetcher(
                unfinished, transfers, indexes, held, settings.room(), new HistoryRoom(recorder.store()));
        Function<FetchRequest, JobTarget> targets = request -> request instanceof FetchRequest.Tree tree
                ? new TreeTarget(tree, indexes, held, fetcher, seeder, restorer, lostVersions)
                : new FileTarget(
                        request,
                        unfinished,
                        transfers,
                        settings.room(),
                        new OfferedFileHistory(recorder),
                        held::requireNoPrivateBase,
                        lostVersions);
        FormerFiles formerFiles = new FormerFiles(storage.catalogue(), unfinished);
        JobManager jobs = opened.add(new JobManager(
                storage.catalogue(), targets, formerFiles, unfinished, line, storage.shares()::seeded, log::say));

        TreeEstimates estimates = new TreeEstimates(indexes, held, restorer);
        Path store = settings.file(HomeFile.STORE);
        RolloutWatches tagEvents = network.feed().watches();
        CopyHolders copyHolders =
                new CopyHolders(storage.trees(), recorder.store().originals(), artifacts);
        copyHolders.adoptFormer();
        Protector protector = new Protector(
                recorder.store().originals(),
                copyHolders::list,
                () -> network.traffic().up().totalBytes()
                        + network.traffic().down().totalBytes(),
                Clock.system(),
                Thread::sleep);
        SyncParts syncParts = new SyncParts(
                network.tracker(),
                tagEvents,
                transfers,
                storage.fileHashes(),
                indexes.chains(),
                network.listings(),
                publisher,
                recorder,
                protector,
                settings.room(),
                storage.work(),
                clock,
                log);
        KeptFolders watches = new KeptFolders(
                opened.add(new Watches(
                        new WatchParts(storage.trees(), publisher, remover, recovery, storage.work(), log, tagEvents),
                        store)),
                opened.add(new Syncs(syncParts, store)));
        opened.add(protector).start();
        HomeMeter meter = new HomeMeter(settings.home());
        History history = new History(
                restorer,
                linkSubjects,
                indexes.chains(),
                watches.syncs()::teamOf,
                () -> meter.measure(protector.unprotected()));
        Trees trees = new Trees(
                storage.trees(),
                publisher,
                remover,
                watches,
                artifacts,
                indexes,
                estimates,
                history,
                linkSubjects,
                lostVersions,
                network.duplicate(),
                network.connectivity());

        Buckets buckets = opened.add(new Buckets(
                settings.buckets(),
                settings.file(HomeFile.STORE),
                settings.room(),
                storage.library(),
                artifacts,
                settings.name()));
        TreeAccess access =
                new TreeAccess(jobs, indexes, held, seeder, network.announcer(), buckets, storage.work(), recorder);
        Subscriptions subscriptions = opened.add(new Subscriptions(
                settings.home(),
                settings.subscriptions(),
                settings.folders(),
                network.tracker(),
                artifacts,
                access,
                log::say));
        network.feed().listen(artifacts.grants());
        network.feed().listen(subscriptions.events());
        network.feed().listen(network.connectivity());
        network.feed().listen(watches.syncs()::on);
        artifacts.grants().onChange(_ -> subscriptions.events().on(new FeedEvent.ReadersChanged(null)));

        Mounts mounts = opened.add(new Mounts(new Mounts.Parts(
                settings.home(),
                settings.room(),
                reading,
                artifacts,
                tagEvents,
                path -> publisher.isSubscribed(path)
                        || watches.list().stream().anyMatch(kept -> path.startsWith(kept.path())),
                log)));
        storage.trees().countAsPrivate(mounts::privateCopies);

        Gateways.Parts parts = new Gateways.Parts(
                network.tracker(),
                network.people(),
                artifacts,
                storage.library(),
                indexCache,
                indexes,
                transfers,
                network.pool(),
                restorer,
                links,
                linkSubjects,
                new UploadFolders(settings, storage.shares(), watches, subscriptions, log));
        return new DownloadServices(
                jobs,
                streams,
                trees,
                history,
                recovery,
                subscriptions,
                mounts,
                opened.add(new Gateways(settings, parts)));
    }
}
