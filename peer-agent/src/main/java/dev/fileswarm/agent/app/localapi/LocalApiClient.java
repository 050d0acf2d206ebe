package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The client side of the local API: implements a service interface by calling the agent that runs in another process.
 *
 * <p>It speaks HTTP/1.0 on a plain socket, because loading an HTTP library takes a command longer than its call.
 */
@NullMarked
public final class LocalApiClient {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final int MAX_HEAD_CHARS = 8_192;

    private final LocalApiAddress address;
    private final Duration readTimeout;

    /** A client whose calls may take any time. */
    public LocalApiClient(LocalApiAddress address) {
        this(address, Duration.ZERO);
    }

    /** A client whose calls fail with a {@link SocketTimeoutException} if the agent is silent for the timeout. */
    public LocalApiClient(LocalApiAddress address, Duration readTimeout) {
        this.address = address;
        this.readTimeout = readTimeout;
    }

    /** The whole API as the interface that an agent in this process has too. */
    public AgentService agent() {
        return service(AgentService.class);
    }

    /** Whether a download's target lies in a folder that only the agent has. */
    public boolean isAgentsOwn(Path target) throws AgentException, IOException {
        HandedPaths handed = new HandedPaths(List.of(target), HandedPaths.AgentsOwn.FOLDER, null);
        return handed.mayDifferOn(address.host()) && handed.isAgentsOwn(target, service(FilesService.class));
    }

    /** Returns the client of an interface that the agent serves. Its default methods run in this process. */
    public <S> S service(Class<S> type) {
        return Call.proxy(type, (proxy, method, arguments) -> {
            if (method.isDefault()) return InvocationHandler.invokeDefault(proxy, method, arguments);
            Call call = new Call(method);
            if (call.returnsService()) return service(method.getReturnType());
            HandedPaths handed = HandedPaths.of(call, arguments);
            try {
                if (handed.mayDifferOn(address.host())) handed.requireSameIn(service(FilesService.class));
                return exchange(call, arguments);
            } catch (AgentException e) {
                throw MissingGroup.advise(e, handed.paths(), address.pid());
            } catch (IOException e) {
                boolean isInterruptible = List.of(method.getExceptionTypes()).contains(InterruptedException.class);
                if (isInterruptible && Thread.interrupted()) throw new InterruptedException().initCause(e);
                throw e;
            }
        });
    }

    private static byte[] body(Call call, Object[] arguments) {
        List<Object> values = new ArrayList<>();
        List<Integer> positions = call.valuePositions();
        for (int position : positions) {
            Object value = arguments[position];
            // A tree keeps the name of a subtype, which an element of a list loses.
            values.add(positions.size() == 1 ? value : StreamFormat.JSON.valueToTree(value));
        }
        return values.isEmpty()
                ? new byte[0]
                : StreamFormat.JSON.writeValueAsBytes(values.size() == 1 ? values.getFirst() : values);
    }

    private @Nullable Object exchange(Call call, Object[] arguments)
            throws AgentException, IOException, InterruptedException {
        if (!call.worksInEveryRevision()) address.requireThisRelease();
        byte[] body = body(call, arguments);
        int data = List.of(call.method().getParameterTypes()).indexOf(OutputStream.class);

        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(Inet4Address.ofLiteral("127.0.0.1"), address.port()), CONNECT_TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Math.toIntExact(readTimeout.toMillis()));
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            String status = send(call.route(), body, socket.getOutputStream(), in);
            return switch (status) {
                case "200" ->
                    StreamFormat.read(
                            in,
                            call.method().getGenericReturnType(),
                            event -> deliver(event, call, arguments),
                            data < 0 ? null : (OutputStream) arguments[data]);
                case "400", "404", "405" -> throw StreamFormat.otherVersion("it does not know " + call.name());
                case "413" -> throw ErrorCode.USAGE.exception(RequestBodies.TOO_LARGE, "name fewer files at once");
                default -> throw new IOException("the running agent refused: status " + status);
            };
        }
    }

    /** Sends a request, reads the head of the response, and returns its status code. */
    private String send(Call.Route route, byte[] body, OutputStream out, InputStream in) throws IOException {
        String request = route.verb() + " " + Routes.PREFIX + route.name() + " HTTP/1.0\r\nHost: 127.0.0.1\r\n"
                + "Authorization: Bearer " + address.token() + "\r\nContent-Length: " + body.length + "\r\n\r\n";
        try {
            out.write(request.getBytes(StandardCharsets.UTF_8));
            out.write(body);
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
                int next = in.read();
                if (next < 0 || head.length() > MAX_HEAD_CHARS) throw new EOFException();
                head.append((char) next);
            }
            String[] words = head.toString().split(" ", 3);
            return words.length < 3 ? "unknown" : words[1];
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            throw new AgentEndedException("the agent exited before it answered; see its log", e);
        }
    }

    /** Calls the listener's method that an event names. */
    private static void deliver(byte[] json, Call call, Object[] arguments)
            throws AgentException, IOException, InterruptedException {
        JsonNode event = StreamFormat.JSON.readTree(json);
        Class<?>[] types = call.method().getParameterTypes();
        for (int position = 0; position < types.length; position++) {
            if (!Call.isListener(types[position])) continue;
            for (Method method : types[position].getMethods()) {
                if (!method.getName().equals(event.path(0).asString())) continue;
                Type[] parameters = method.getGenericParameterTypes();
                Object[] values = new Object[parameters.length];
                for (int i = 0; i < values.length; i++) {
                    values[i] = StreamFormat.JSON.treeToValue(
                            event.required(i + 1), StreamFormat.JSON.constructType(parameters[i]));
                }
                Call.invoke(arguments[position], method, values);
            }
        }
    }
}
