package dev.fileswarm.agent.fleet.attach.server;

import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.protocol.rollout.Health;
import java.net.ProtocolException;
import java.util.function.Consumer;

/** A consumer's connection to a real {@link Roster}, with lines in place of a socket. */
public final class RosterConnection {
    private final Roster roster;
    private final AttachedConsumer consumer;

    public RosterConnection(Roster roster, Message.Hello hello, Consumer<Message.Request> inbox) {
        this.roster = roster;
        try {
            consumer = roster.connect(hello, message -> inbox.accept((Message.Request) transmit(message)));
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    public static void tick(Roster roster) {
        roster.tick();
    }

    public void answer(Message.Result result) {
        try {
            roster.answer(consumer, (Message.Result) transmit(result));
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    public void report(Health health) {
        roster.report(consumer, ((Message.HealthReport) transmit(new Message.HealthReport(health))).health());
    }

    public void drop() {
        roster.disconnect(consumer, "the consumer died", /* mayReturn= */ true);
    }

    private static Message transmit(Message message) {
        try {
            return Message.parse(message.toLine());
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }
}
