package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.peer.Enrollment;
import dev.fileswarm.tracker.peer.MachineStatus;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Reads members and changes their groups, for the operator. */
@NullMarked
@Service
public class Members {
    private final PeerStore peers;
    private final Bans bans;

    private final Presence presence;
    private final Limits limits;
    private final AuditLog audit;
    private final Clock clock;

    Members(PeerStore peers, Bans bans, Presence presence, Limits limits, AuditLog audit, Clock clock) {

        this.peers = peers;
        this.bans = bans;

        this.presence = presence;
        this.limits = limits;
        this.audit = audit;
        this.clock = clock;
    }

    /** Lists members by name. The filter also sees those that have vanished. */
    public Page<Member> list(Predicate<Member> filter, @Nullable String after, int limit) {
        Set<String> banned = bans.names();
        try (Stream<PeerDocument> all = peers.streamAfter(Objects.requireNonNullElse(Cursor.MEMBERS.key(after), ""))) {
            List<Member> found = all.map(peer -> describe(peer, banned))
                    .filter(filter)
                    .limit(limit + 1L)
                    .toList();
            return Page.cut(
                    found,
                    limit,
                    last -> Cursor.MEMBERS.behind(last.peer().name().lowerCase()));
        }
    }

    public Member get(PeerName name) {
        return describe(stored(name), bans.names());
    }

    public void addToGroup(PeerName name, String group) {
        PeerDocument peer = stored(name);
        List<String> groups = peer.info(clock.instant()).groups();
        limits.require(Quota.GROUPS_PER_PEER, name.lowerCase(), groups.contains(group) ? 0 : 1, groups::size);
        if (peers.addGroup(peer, group)) audit.record(AuditAction.GROUP_ADD, peer.name(), group);
        presence.tell(new PeerEvent.GroupsChanged(name));
    }

    public void removeFromGroup(PeerName name, String group) {
        PeerDocument peer = stored(name);
        if (peers.removeGroup(peer, group)) audit.record(AuditAction.GROUP_REMOVE, peer.name(), group);
        // Also without a change, because this may repeat a request that failed in a listener.
        presence.tell(new PeerEvent.GroupsChanged(name));
    }

    private PeerDocument stored(PeerName name) {
        return peers.find(name).orElseThrow(() -> Presence.unknown(name));
    }

    private Member describe(PeerDocument peer, Set<String> banned) {
        Enrollment enrollment = peer.enrollment();
        MachineStatus status = Objects.requireNonNullElse(peer.status(), MachineStatus.UNKNOWN);
        PeerInfo info = peer.info(clock.instant());
        return new Member(
                info,
                banned.contains(peer.id()),
                enrollment.invitation(),
                enrollment.address(),
                info.site(),
                status.freeDiskBytes(),
                status.reachable());
    }
}
