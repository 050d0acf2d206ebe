package dev.fileswarm.agent.cli.warm;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.warm.Connection.Kind;
import dev.fileswarm.agent.cli.warm.Connection.Message;
import java.io.IOException;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Has the agent run a command, and writes its output. The answer of a repeatable command is held back until it is complete, so that
 * the command can start over if the agent exits. A long answer is passed on as it comes.
 */
public final class WarmClient {
    static final int MAX_HELD_BYTES = 1 << 20;

    private final Connection agent;
    private final Surroundings surroundings;
    private final List<Message> held = new ArrayList<>(); // the relay's, until that has ended
    private int heldBytes; // likewise
    private volatile boolean canStartOver;
    private volatile @Nullable String checkpoint;

    private WarmClient(Connection agent, Surroundings surroundings) {
        this.agent = agent;
        this.surroundings = surroundings;
    }

    /**
     * Returns the exit status, or empty if the caller has to run the command. An interrupt acts as Ctrl-C.
     */
    public static OptionalInt run(
            Path socket, Duration acceptTimeout, Surroundings surroundings, List<String> arguments)
            throws LostAgentException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            Connection agent = new Connection(channel);
            Future<Message> greeting = inBackground(() -> {
                channel.connect(UnixDomainSocketAddress.of(socket));
                return agent.receive();
            });
            List<String> traits = ProcessTraits.current();
            Message ready = greeting.get(acceptTimeout.toMillis(), TimeUnit.MILLISECONDS);
            if (!ready.fields().equals(traits)) return OptionalInt.empty();
            return new WarmClient(agent, surroundings).await(Request.of(surroundings, arguments));
        } catch (IOException | ExecutionException | TimeoutException e) {
            return OptionalInt.empty();
        } catch (InterruptedException e) {
            return OptionalInt.of(ExitStatus.INTERRUPTED.code());
        }
    }

    private OptionalInt await(Request request) throws LostAgentException, InterruptedException {
        canStartOver = request.isRepeatable();
        try (agent) {
            agent.send(Kind.RUN, request.encode());
            Future<OptionalInt> status = inBackground(this::relay);
            try {
                return status.get();
            } catch (ExecutionException e) {
                if (canStartOver) return OptionalInt.empty();
                throw new LostAgentException(checkpoint, e);
            } catch (InterruptedException e) {
                return OptionalInt.of(interrupt(status));
            }
        }
    }

    private int interrupt(Future<OptionalInt> status) throws InterruptedException {
        // Thread.interrupt wakes this thread before it looks for a channel to close, so it could still hit this send.
        Thread.ofPlatform().daemon().name("warm interrupt").start(() -> agent.send(Kind.INTERRUPT, List.of()));
        try {
            return status.get().orElse(ExitStatus.INTERRUPTED.code());
        } catch (ExecutionException e) {
            writeHeld();
            return ExitStatus.INTERRUPTED.code(); // the agent disconnects if the command has no last words
        }
    }

    private OptionalInt relay() throws IOException {
        while (true) {
            Message message = agent.receive();
            if (message.kind() == Kind.DECLINED) return OptionalInt.empty();
            if (message.kind() == Kind.EXIT) {
                writeHeld();
                return OptionalInt.of(Integer.parseInt(message.fields().getFirst()));
            }
            handle(message);
        }
    }

    private void handle(Message message) throws IOException {
        List<String> fields = message.fields();
        switch (message.kind()) {
            case OUT, ERR -> write(message);
            case FLUSH -> flush(Kind.valueOf(fields.getFirst()));
            case QUESTION -> ask(fields.getFirst());
            case COLUMNS ->
                agent.send(
                        Kind.REPLY,
                        List.of(Integer.toString(surroundings.columns().getAsInt())));
            case CHECKPOINT -> {
                checkpoint = fields.getFirst();
                writeHeld();
            }
            default -> throw new IOException("unexpected message " + message.kind());
        }
    }

    /** On another thread, so that the relay still notices Ctrl-C and the agent's exit. */
    private void ask(String question) {
        writeHeld();
        Thread.ofPlatform()
                .daemon()
                .name("warm question")
                .start(() -> agent.send(
                        Kind.REPLY,
                        surroundings.answers().ask(question).stream().toList()));
    }

    private void writeHeld() {
        canStartOver = false;
        for (Message message : held) write(message);
        held.clear();
    }

    /** Notes that precede the answer pass at once. Later ones keep their place in it. */
    private void write(Message message) {
        String bytes = message.fields().getFirst();
        if (canStartOver && (message.kind() == Kind.OUT || !held.isEmpty())) {
            held.add(message);
            heldBytes += bytes.length();
            if (heldBytes > MAX_HELD_BYTES) writeHeld();
        } else {
            stream(message.kind()).writeBytes(bytes.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private void flush(Kind kind) {
        if (kind == Kind.OUT && !held.isEmpty()) writeHeld();
        agent.send(Kind.REPLY, failureOf(stream(kind)));
    }

    private PrintStream stream(Kind kind) {
        return kind == Kind.OUT ? surroundings.out() : surroundings.err();
    }

    private static List<String> failureOf(PrintStream stream) {
        if (!stream.checkError()) return List.of();
        return List.of(ProcessOutput.whyNotWritten(stream), Boolean.toString(ProcessOutput.isReaderGone(stream)));
    }

    /** On a platform thread, because the scheduler of virtual threads is slow to start. */
    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("warm client").start(task);
        return task;
    }
}
