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
    /** The calls that every release serves alike, so that a command can describe, stop and restart any agent. */
    private static final Map<String, Route> STABLE = Map.of(
            "AgentService.status", new Route("GET", "status"),
            "AgentService.traffic", new Route("GET", "traffic"),
            "AgentService.stop", new Route("POST", "stop"));

    /** @param name the path below {@link Routes#PREFIX} */
    record Route(String verb, String name) {}

    String name() {
        return method.getDeclaringClass().getSimpleName().concat(".").concat(method.getName());
    }

    Route route() {
        return STABLE.getOrDefault(name(), new Route("POST", name()));
    }

    boolean worksInEveryRevision() {
        return STABLE.containsKey(name());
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
