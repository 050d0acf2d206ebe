package dev.fileswarm.agent.cli.warm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.cli.process.Answers;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.warm.Connection.Kind;
import dev.fileswarm.agent.cli.warm.Connection.Message;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One command that runs in the agent, with its client's streams. It calls the local API like any command, so an interrupt never
 * reaches a thread that uses the agent's files.
 */
final class WarmCommand {
    private static final int WIDTH_WITHOUT_CLIENT = 80;
    private static final int MAX_UNSENT = 64;

    private final Connection client;
    private final Farewell.Scope farewell = new Farewell.Scope();
    private final ExecutorService sender =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private final Semaphore room = new Semaphore(MAX_UNSENT);

    /** Completed with an empty value if the client has gone. */
    private volatile CompletableFuture<Optional<List<String>>> reply = new CompletableFuture<>();

    private volatile boolean isDisconnected;

    /** The last message, if it is output. */
    private volatile @Nullable Printed last;

    WarmCommand(Connection client) {
        this.client = client;
    }

    /** Returns when the command has ended. A client that disconnects interrupts it. */
    void run(Program program, Request request) {
        Surroundings surroundings = surroundings(program, request);
        Thread command =
                Thread.ofVirtual().name("warm command").start(() -> execute(surroundings, request.arguments()));
        listen();
        client.close();
        isDisconnected = true;
        command.interrupt();
        reply.complete(Optional.empty());
        Threads.awaitEnd(command);
    }

    private void execute(Surroundings surroundings, List<String> arguments) {
        try (client;
                sender) {
            int status = farewell.run(() -> surroundings.program().run(surroundings, arguments));
            Thread.interrupted(); // a leftover interrupt would discard the unsent messages
            tell(status == Program.DECLINED ? Kind.DECLINED : Kind.EXIT, Integer.toString(status));
        }
    }

    private void listen() {
        try {
            while (true) {
                Message message = client.receive();
                if (message.kind() == Kind.REPLY) reply.complete(Optional.of(message.fields()));
                else if (!farewell.interrupt()) return;
            }
        } catch (IOException e) {
            // the command, the client or the agent has ended
        }
    }

    /** Ignores interrupts, as a write to a process's own stream does. Another thread sends, for the same reason. */
    private void tell(Kind kind, Supplier<List<String>> fields) {
        room.acquireUninterruptibly();
        sender.execute(() -> {
            client.send(kind, fields.get());
            room.release();
        });
    }

    private void tell(Kind kind, String... fields) {
        last = null;
        tell(kind, () -> List.of(fields));
    }

    /** Output that waits for the sender. Later output joins it, so that a long listing does not cost a message for each line. */
    private static final class Printed {
        private static final int FULL_BYTES = 32 << 10;

        private final Kind kind;

        @GuardedBy("this")
        private final StringBuilder latin1;

        @GuardedBy("this")
        private boolean isTaken;

        Printed(Kind kind, String bytes) {
            this.kind = kind;
            this.latin1 = new StringBuilder(bytes);
        }

        synchronized boolean tryAppend(Kind stream, String bytes) {
            if (isTaken || stream != kind || latin1.length() >= FULL_BYTES) return false;
            latin1.append(bytes);
            return true;
        }

        synchronized List<String> take() {
            isTaken = true;
            return List.of(latin1.toString());
        }
    }

    private synchronized Optional<List<String>> ask(Kind kind, String... fields) {
        reply = new CompletableFuture<>();
        if (isDisconnected) return Optional.empty();
        tell(kind, fields);
        return reply.join();
    }

    private Surroundings surroundings(Program program, Request request) {
        PrintStream err = new ClientStream(Kind.ERR).printer();
        InputStream in = InputStream.nullInputStream();
        return new Surroundings(
                new ClientStream(Kind.OUT).printer(),
                err,
                in,
                new ClientAnswers(request.isPerson()),
                request.environment(),
                Path.of(request.userHome()),
                Path.of(request.workingFolder()),
                request.outIsTerminal(),
                request.errIsTerminal(),
                () -> ask(Kind.COLUMNS)
                        .map(List::getFirst)
                        .map(Integer::parseInt)
                        .orElse(WIDTH_WITHOUT_CLIENT),
                program.inAgent(request.calledAs(), remainder -> tell(Kind.CHECKPOINT, remainder)));
    }

    private final class ClientAnswers implements Answers {
        private final boolean isPerson;

        ClientAnswers(boolean isPerson) {
            this.isPerson = isPerson;
        }

        @Override
        public boolean isPerson() {
            return isPerson;
        }

        @Override
        public Optional<String> ask(String question) {
            return WarmCommand.this
                    .ask(Kind.QUESTION, question)
                    .flatMap(fields -> fields.stream().findFirst());
        }
    }

    /** A flush, as in {@link PrintStream#checkError}, waits for the client's writes and reports their failure. */
    private final class ClientStream extends OutputStream {
        private final Kind kind;
        private volatile boolean isReaderGone;

        ClientStream(Kind kind) {
            this.kind = kind;
        }

        PrintStream printer() {
            return new ProcessOutput(this, () -> isReaderGone);
        }

        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            String latin1 = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
            Printed waiting = last;
            if (waiting != null && waiting.tryAppend(kind, latin1)) return;
            Printed next = new Printed(kind, latin1);
            last = next;
            tell(kind, next::take);
        }

        @Override
        public void flush() throws IOException {
            List<String> failure = ask(Kind.FLUSH, kind.name()).orElse(List.of("the client has gone", "true"));
            if (failure.isEmpty()) return;
            isReaderGone = Boolean.parseBoolean(failure.getLast());
            throw new IOException(failure.getFirst());
        }
    }
}
