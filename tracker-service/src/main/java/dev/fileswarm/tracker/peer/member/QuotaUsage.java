package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.peer.Membership;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Counts what a member has of the quotas that one package enforces. */
@NullMarked
public interface QuotaUsage {
    Map<Quota, Long> usedBy(Membership member);
}
