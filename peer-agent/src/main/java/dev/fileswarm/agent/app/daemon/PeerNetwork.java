package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.artifact.Grants;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.download.transfer.Meetings;
import dev.fileswarm.agent.offer.Standing;
import dev.fileswarm.agent.peer.transfer.Membership;
import dev.fileswarm.agent.peer.transfer.PeerPool;
import dev.fileswarm.agent.peer.transfer.PoolListeners;
import dev.fileswarm.agent.peer.transfer.PoolSettings;
import dev.fileswarm.agent.peer.transport.Lanes;
import dev.fileswarm.agent.peer.transport.Listener;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.Traffic;
import dev.fileswarm.agent.peer.transport.tcp.TcpSettings;
import dev.fileswarm.agent.peer.transport.tcp.TcpTransport;
import dev.fileswarm.agent.peer.transport.udp.DatagramTransport;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.people.BanList;
import dev.fileswarm.agent.people.People;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.PeerSources;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.presence.EventFeed;
import java.io.IOException;
import java.net.BindException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** An agent's sockets for peers, and the links on them. */
@NullMarked
record PeerNetwork(Listener listener, Lanes lanes, PeerPool pool, DuplicateIdentity duplicate) {
    /** The parts that decide who may connect and what is served, and those that hear of links. */
    record Users(
            Standing standing,
            Grants grants,
            BanList bans,
            People people,
            EventFeed feed,
            Library library,
            FileHashes fileHashes,
            Meetings meetings,
            AgentLog told) {}

    /** Accepts connections only once every user is connected to the pool. */
    static PeerNetwork open(
            AgentSettings settings,
            TrackerClient tracker,
            PeerIdentity identity,
            KnownCluster cluster,
            Users users,
            Traffic traffic,
            Timers timers,
            OpenParts opened)
            throws AgentException, IOException {
        TcpTransport transport = new TcpTransport(identity, TcpSettings.standard(), timers, traffic);
        Optional<DatagramTransport> udp = UdpLanes.open(settings, traffic);
        Lanes lanes = udp.isPresent() ? opened.add(udp.get()) : Lanes.NONE;
        People people = users.people();
        PeerPool pool = opened.add(new PeerPool(
                new Membership(
                        cluster.trackerId(),
                        settings.name(),
                        identity.key(),
                        cluster.key(),
                        users.standing()::credential,
                        users.grants()),
                name -> people.blockList().isBlocked(name) || users.bans().isBanned(name),
                users.bans()::isRevoked,
                new PeerSources(users.library(), users.fileHashes()),
                transport,
                lanes,
                new PoolListeners(users.told(), people.links(), users.meetings()),
                PoolSettings.standard(settings.software(), settings.compression()),
                tracker.clock(),
                timers));
        opened.add(people.start(pool, timers, users.feed()));
        users.bans().onChange(pool::blocksChanged);
        users.grants().onChange(pool::grantChanged);
        users.grants().guard(users.library());
        DuplicateIdentity duplicate = new DuplicateIdentity(settings.name(), identity.key(), transport, Clock.system());
        try {
            Listener listener = transport.listen(
                    settings.bind().orElse(null),
                    settings.tcp().first(),
                    settings.tcp().last(),
                    duplicate.watching(pool::accept));
            return new PeerNetwork(opened.add(listener), lanes, pool, duplicate);
        } catch (BindException e) {
            throw ErrorCode.PORT_UNAVAILABLE.exception(
                    e.getMessage(), "choose other ports with --port-range, or with \"port-range\" in config.toml");
        }
    }

    /** The ports at which peers reach the sockets. */
    SignOn.ListenPorts ports(AgentSettings settings) {
        return new SignOn.ListenPorts(
                settings.tcp().reachedAt(listener.port()), settings.udp().reachedAt(lanes.port()));
    }
}
