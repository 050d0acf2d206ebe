package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.session.Action;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.Within;
import java.util.List;

/** Hands over what a session learned to whoever waits for it. Called by readers, without the connection's lock. */
final class Deliveries {
    private final PeerConnection connection;
    private final PeerConnection.Owner owner;
    private final Followers followers;

    Deliveries(PeerConnection connection, PeerConnection.Owner owner, Followers followers) {
        this.connection = connection;
        this.owner = owner;
        this.followers = followers;
    }

    /** @param route where it came */
    void deliver(List<Action> actions, Route route) {
        deliver(actions, route, BlockDecoder.Saving.NONE);
    }

    /** Delivers what a frame has brought whose blocks were shorter on the wire. */
    void deliver(List<Action> actions, Route route, BlockDecoder.Saving saving) {
        for (Action action : actions) {
            switch (action) {
                case Action.Opened opened -> connection.opened(opened.theirs());
                case Action.TellHeld told -> followers.tellHeld(told.content(), told.held());
                case Action.TellHeldMore told -> followers.tellHeldMore(told.content(), told.chunks());
                case Action.TellSuggested told -> followers.tellSuggested(told.content(), told.chunks());
                case Action.AnnounceHeld told -> owner.followed(connection, told.content());
                case Action.TakeGrant taken -> connection.takeGrant(taken.presented());
                case Action.TakeWithin(Within named) -> connection.takeWithin(named);
                case Action.ServeBlocks asked -> owner.asked(connection, asked.request());
                case Action.GiveBlocks got -> {
                    connection.came(got.content(), got.request(), got.data().remaining(), route);
                    followers.answer(got.request(), got.isLast(), follower -> {
                        if (saving.bytes() > 0) follower.compressed(saving.bytes());
                        if (saving.isSmallDelta())
                            follower.smallDelta(got.data().remaining());
                        follower.blocks(got.request(), got.blocks(), got.data(), got.isLast());
                    });
                }
                case Action.GiveHashes got ->
                    followers.answer(
                            got.request(), true, follower -> follower.hashes(got.request(), got.first(), got.hashes()));
                case Action.TellMirror told -> owner.toldMirror(connection, told.frame());
                case Action.TellPrivate told -> owner.toldPrivately(connection, told.said());
                case Action.TellUnfollowed told -> owner.unfollowed(connection, told.content(), told.why());
                case Action.TellBusy told ->
                    followers.answer(
                            told.request(), true, follower -> follower.busy(told.request(), told.retryAfterMillis()));
                case Action.TellRefused told ->
                    followers.answer(
                            told.request(),
                            true,
                            follower -> follower.refused(told.request(), told.reason(), told.why()));
                case Action.Send _,
                        Action.ServeHashes _,
                        Action.ServeFiles _,
                        Action.StopServing _,
                        Action.TakeLaneOffer _,
                        Action.EndLane _,
                        Action.ControlLane _,
                        Action.TakeCompression _,
                        Action.Close _ -> {} // the connection has queued them
            }
        }
    }
}
