package dev.fileswarm.agent.fleet.attach.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.attach.channel.MessageChannel;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.name.Reference;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Needs(Ability.SUBSCRIPTIONS)
class ChannelServerTest {
    @TempDir
    Path folder;

    private final Roster roster = new Roster(new HandSetClock(), 60, Duration.ofMinutes(10), _ -> {});

    private ChannelServer serve(AttachPoint point) throws Exception {
        point.enable(Reference.parse("anna/app"));
        roster.settle(1L);
        return ChannelServer.start(point, roster, () -> {});
    }

    private static void assertServes(AttachPoint point) throws IOException {
        try (MessageChannel channel = point.connect()) {
            channel.send(new Message.Hello("web", 1, 5));
            assertThat(channel.read()).isEqualTo(new Message.Request(1, 1, false));
        }
    }

    static Stream<String> garbage() {
        return Stream.of(
                "\n",
                "x".repeat(16 << 10),
                "attach 2 web 1 0\n",
                "attach 1 a%0Ab 1 0\n",
                "attach 1 % 1 0\n",
                "attach 1 web ../1 0\n",
                "attach 1 web 99999999999999999999 0\n",
                "attach 1 web\n",
                "ok 1\n",
                "attach 1 web 1 0\nswitch 1 7\n",
                "attach 1 web 1 0\nfailed 1 unasked\n");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("garbage")
    void garbage_ends_only_its_own_connection(String text) throws Exception {
        AttachPoint point = new AttachPoint(folder);
        try (ChannelServer _ = serve(point);
                SocketChannel socket =
                        SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve(".attach/socket")))) {
            socket.write(StandardCharsets.UTF_8.encode(text));
            MessageChannel channel = new MessageChannel(socket);
            assertThat(channel.read()).isInstanceOf(Message.Refusal.class);
            assertThatThrownBy(channel::read).isInstanceOf(IOException.class);
            assertThat(roster.attachments()).isEmpty();
            assertServes(point);
        }
    }

    @Test
    void silent_connections_give_way() throws Exception {
        AttachPoint point = new AttachPoint(folder);
        List<MessageChannel> flood = new ArrayList<>();
        try (ChannelServer _ = serve(point)) {
            while (flood.size() <= ChannelServer.MAX_SILENT) flood.add(point.connect());
            assertThatThrownBy(flood.getFirst()::read).isInstanceOf(EOFException.class);
            assertServes(point);
        } finally {
            flood.forEach(MessageChannel::close);
        }
    }

    @Test
    void a_socket_with_a_long_path_has_one_agent_at_a_time() throws Exception {
        AttachPoint point = new AttachPoint(folder.resolve("long".repeat(50)));
        serve(point).close();
        try (ChannelServer _ = serve(point)) {
            assertThatThrownBy(() -> serve(point)).hasMessageContaining("another agent");
            assertServes(point);
        }
    }

    @Test
    void consumers_are_served_after_an_unexpected_error() throws Exception {
        AttachPoint point = new AttachPoint(folder);
        serve(point).close();
        AtomicBoolean failsOnce = new AtomicBoolean(true);
        Runnable afterTurn = () -> {
            if (failsOnce.getAndSet(false)) throw new IllegalStateException("unexpected");
        };

        try (ChannelServer _ = ChannelServer.start(point, roster, afterTurn)) {
            await().until(() -> !failsOnce.get());

            assertServes(point);
        }
    }
}
