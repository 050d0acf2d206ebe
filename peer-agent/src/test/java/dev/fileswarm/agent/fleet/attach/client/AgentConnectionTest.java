package dev.fileswarm.agent.fleet.attach.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.attach.channel.MessageChannel;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Health;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Ability.SUBSCRIPTIONS)
class AgentConnectionTest implements Attacher.Listener {
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @Test
    void every_agent_gets_the_health_and_a_refusal_is_told(@TempDir Path folder) throws Exception {
        AttachPoint point = new AttachPoint(folder);
        point.enable(Reference.parse("anna/app"));
        Message.Hello hello = new Message.Hello("web", 1, 60, Message.Role.SERVER, 25);
        Health health = Health.unhealthy(1, "two\nlines");
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                AgentConnection consumer = new AgentConnection(point, () -> hello, () -> {}, this)) {
            point.bind(listener);
            consumer.report(health);
            consumer.start();
            try (MessageChannel agent = new MessageChannel(listener.accept())) {
                assertThat(List.of(agent.read(), agent.read()))
                        .containsExactly(hello, new Message.HealthReport(health));
                agent.send(new Message.Refusal("too many consumers"));
            }
            try (MessageChannel agent = new MessageChannel(listener.accept())) {
                assertThat(List.of(agent.read(), agent.read()))
                        .containsExactly(hello, new Message.HealthReport(health));
                assertThat(warnings.getLast()).contains("too many consumers");
            }
        }
    }

    @Test
    void a_consumer_that_is_stopped_while_it_answers_still_says_bye(@TempDir Path folder) throws Exception {
        AttachPoint point = new AttachPoint(folder);
        point.enable(Reference.parse("anna/app"));
        Message.Hello hello = new Message.Hello("web", 1, 60);
        AgentConnection consumer = new AgentConnection(point, () -> hello, () -> {}, this);
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            point.bind(listener);
            consumer.start();
            try (MessageChannel agent = new MessageChannel(listener.accept())) {
                agent.send(new Message.Request(1, 2, false));
                assertThat(consumer.awaitRequest(Duration.ofSeconds(30))).isPresent();

                Thread.currentThread().interrupt();
                consumer.answer(2, Optional.empty());
                consumer.close();

                assertThat(Thread.interrupted()).isTrue();
                assertThat(List.of(agent.read(), agent.read(), agent.read()))
                        .containsExactly(hello, new Message.Result(1, null), new Message.Bye());
            }
        }
    }

    @Override
    public void waitingFor(String what) {}

    @Override
    public void attached(Reference tag, long version) {}

    @Override
    public void reconnected(Path folder) {}

    @Override
    public void notice(String sentence) {}

    @Override
    public void warn(String problem) {
        warnings.add(problem);
    }
}
