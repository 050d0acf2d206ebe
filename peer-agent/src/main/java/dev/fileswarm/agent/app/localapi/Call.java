package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a method of a service interface crosses the local API. The server and the client derive it from the same method.
 *
 * <p>The request holds the values among the arguments: one as it is, several as a JSON array. An {@link OutputStream} receives
 * the answer's data, and a listener, which is an interface named {@code *Listener}, receives its events.
 */
@NullMarked
record Call(Method method) {
    /** The calls that every release serves alike, so that any command can inspect, stop and replace any agent. */
    private static final Map<String, Route> STABLE = Map.of(
            "AgentService.status", new Route("GET", "status"),
            "AgentService.traffic", new Route("GET", "traffic"),
            "AgentService.limit", new Route("POST", "limits"),
            "AgentService.stop", new Route("POST", "stop"),
            "AgentService.stopUnlessNeeded", new Route("POST", "stop-unless-needed"));

    /**
     * The revision since which a call, or every call of a service, is unchanged. A call that is not listed needs the current
     * revision, so that an earlier agent never skips a check that this release promises.
     */
    private static final Map<String, Integer> UNCHANGED_SINCE = Map.ofEntries(
            Map.entry("AgentService.askFirst", 2),
            Map.entry("AgentService.fetch", 2),
            Map.entry("AgentService.shares", 2),
            Map.entry("AgentService.stream", 2),
            Map.entry("DownloadsService", 2),
            Map.entry("FilesService", 6),
            Map.entry("FilesService.mountsBelow", 7),
            Map.entry("LookupService", 2),
            Map.entry("LookupService.archives", 5),
            Map.entry("LookupService.tag", 6),
            Map.entry("LookupService.paths", 6),
            Map.entry("SubscriptionsService.list", 2),
            Map.entry("SubscriptionsService.unsubscribe", 2),
            Map.entry("TreesService.changedCopies", 2),
            Map.entry("TreesService.edits", 6),
            Map.entry("TreesService.estimate", 2),
            Map.entry("TreesService.folders", 6),
            Map.entry("TreesService.foldersAt", 6),
            Map.entry("TreesService.impairedCopies", 6),
            Map.entry("TreesService.index", 2),
            Map.entry("TreesService.resolve", 2),
            Map.entry("TreesService.resolveReleased", 5),
            Map.entry("TreesService.tags", 2),
            Map.entry("TreesService.versions", 2),
            Map.entry("TreesService.watches", 6),
            Map.entry("TreesService.writers", 2));

    /** @param name the path below {@link Routes#PREFIX} */
    record Route(String verb, String name) {}

    /** What a client sends, and where the events of the answer go. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Request(Route route, byte[] body, StreamFormat.Events events) {}

    String name() {
        return method.getDeclaringClass().getSimpleName().concat(".").concat(method.getName());
    }

    Route route() {
        return STABLE.getOrDefault(name(), new Route("POST", name()));
    }

    /** Whether an agent of this revision takes the call as it is. */
    boolean isServedBy(int revision) {
        return STABLE.containsKey(name()) || (revision >= minRevision() && revision <= LocalApiAddress.REVISION);
    }

    private int minRevision() {
        String service = method.getDeclaringClass().getSimpleName();
        return UNCHANGED_SINCE.getOrDefault(name(), UNCHANGED_SINCE.getOrDefault(service, LocalApiAddress.REVISION));
    }

    /** Whether the method only returns another service interface, as {@code AgentService.trees()} does. */
    boolean returnsService() {
        return method.getReturnType().isInterface()
                && method.getReturnType().getName().endsWith("Service");
    }

    /** Whether the call sends events or data. Such a call is interrupted when its client disconnects. */
    boolean isStreaming() {
        return valuePositions().size() < method.getParameterCount();
    }

    static boolean isListener(Class<?> type) {
        return type.isInterface() && type.getName().endsWith("Listener");
    }

    /** Returns the positions of the parameters that the request holds. */
    List<Integer> valuePositions() {
        List<Integer> positions = new ArrayList<>();
        Class<?>[] types = method.getParameterTypes();
        for (int i = 0; i < types.length; i++) {
            if (types[i] != OutputStream.class && !isListener(types[i])) positions.add(i);
        }
        return positions;
    }

    /** Whether a parameter takes a value: null needs {@link Nullable}, and no list has gaps. */
    static boolean accepts(Parameter parameter, @Nullable Object value) {
        if (value == null) return parameter.getAnnotatedType().isAnnotationPresent(Nullable.class);
        return !(value instanceof List<?> items && items.stream().anyMatch(Objects::isNull));
    }

    /** Implements an interface. The handler gets an empty array for no arguments, and never a method of {@link Object}. */
    @SuppressWarnings("ReferenceEquality") // implements equals as identity
    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        InvocationHandler complete = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() != Object.class) {
                return handler.invoke(proxy, method, arguments == null ? new Object[0] : arguments);
            }
            return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(handler);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, complete));
    }

    /** Calls a method, and throws what it throws. */
    static @Nullable Object invoke(Object target, Method method, @Nullable Object[] arguments)
            throws AgentException, IOException, InterruptedException {
        try {
            return method.invoke(target, arguments);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("not public: " + method, e);
        } catch (InvocationTargetException e) {
            switch (Objects.requireNonNull(e.getCause())) {
                case AgentException cause -> throw cause;
                case IOException cause -> throw cause;
                case InterruptedException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                default -> throw new IllegalStateException("an undeclared failure of " + method, e);
            }
        }
    }
}
