package dev.fileswarm.tracker;

import static dev.fileswarm.tracker.Api.body;

import java.util.Map;

/** An invitation that was created over the wire. */
public record TestInvitation(Api tracker, String id, String secret) {
    public static TestInvitation create(TestTracker tracker, Object... terms) {
        return of(tracker, tracker.api().as(tracker.operatorToken()).post("/api/v1/invitations", body(terms)));
    }

    public static TestInvitation of(TestTracker tracker, Api.Answer issued) {
        return new TestInvitation(tracker.api(), issued.is(201).at("/invitation/id"), issued.text("secret"));
    }

    public TestInvitation at(Api other) {
        return new TestInvitation(other, id, secret);
    }

    /** Tries to register the name with a new key. */
    public Api.Answer redeem(String name) {
        return redeem(TestPeer.unregistered(tracker, name));
    }

    public Api.Answer redeem(TestPeer peer) {
        Map<String, Object> request =
                peer.registration(peer.at(tracker).challenge("register").is(201), 0, 0);
        request.put("joinSecret", secret);
        return tracker.post("/api/v1/peers", request);
    }

    /** Returns a new member that is signed in under the name that the tracker gave. */
    public TestPeer join(String name) {
        TestPeer peer = TestPeer.unregistered(tracker, name);
        TestPeer member = peer.named(redeem(peer).is(201).text("name"));
        member.signIn(0, 0).is(201);
        return member;
    }
}
