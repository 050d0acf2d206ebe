package dev.fileswarm.agent.gateway.mirror;

import dev.fileswarm.agent.gateway.hub.HubClient;
import dev.fileswarm.agent.gateway.hub.HubDeniedException;
import dev.fileswarm.agent.gateway.hub.HubSource;
import dev.fileswarm.agent.gateway.mirror.MirrorException.Reason;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import java.io.IOException;

/** Refuses what the hub does not offer to everyone. */
final class PublicAccess {
    private PublicAccess() {}

    /** A private repository that the mirror's token can read gets the same answer as a missing one. */
    static HubClient.Revision resolve(HubSource source, HubClient client)
            throws AgentException, IOException, InterruptedException {
        HubClient.Revision revision;
        try {
            revision = client.resolve(source);
        } catch (AgentException e) {
            if (e.is(ErrorCode.HUB_DENIED)) throw denied(source, e);
            throw e.is(ErrorCode.HUB_NOT_FOUND) ? missing(source) : e;
        }
        if (revision.isPrivate()) throw missing(source);
        if (revision.isGated()) throw gated(source);
        return revision;
    }

    /** A refusal by a proxy, or of the token, says nothing about the repository. */
    private static MirrorException denied(HubSource source, AgentException refusal) {
        if (refusal instanceof HubDeniedException denied) {
            if (denied.isGated()) return gated(source);
            if (denied.mayBeMissing()) return missing(source);
        }
        return new MirrorException(
                Reason.UNAVAILABLE,
                refusal.getMessage() + "; " + refusal.advice().text());
    }

    private static MirrorException missing(HubSource source) {
        return new MirrorException(
                source.revision().equals(HubSource.DEFAULT_BRANCH) ? Reason.NO_REPOSITORY : Reason.NO_REVISION,
                "the hub has no public " + source + ". Check the name. If it is private, " + importAdvice(source));
    }

    private static MirrorException gated(HubSource source) {
        return new MirrorException(
                Reason.GATED, source.repository() + " is gated, so it is not mirrored; " + importAdvice(source));
    }

    private static String importAdvice(HubSource source) {
        return "a trusted machine can run: fileswarm import " + source.repository() + " --readers @GROUP";
    }
}
