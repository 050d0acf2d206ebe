package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.error.AgentException;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/** Serves each abstract method of a service interface, and of the services that it returns, as a {@link Call}. */
@NullMarked
final class ServiceRoutes {
    /** An option that this agent does not know is refused, because ignoring it could drop a protection. */
    private static final ObjectReader STRICT =
            StreamFormat.JSON.reader().with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final Routes routes;
    private final BooleanSupplier hasClients;

    /** @param hasClients whether a client is waiting for a call or is otherwise active */
    ServiceRoutes(Routes routes, BooleanSupplier hasClients) {
        this.routes = routes;
        this.hasClients = hasClients;
    }

    void serve(Class<?> type, Object service) {
        for (Method method : type.getMethods()) {
            if (!Modifier.isAbstract(method.getModifiers())) continue;
            Call call = new Call(method);
            if (call.returnsService()) serve(method.getReturnType(), part(service, method));
            else if (call.isStreaming()) routes.add(call.route(), context -> stream(call, service, context));
            else routes.add(call.route(), LocalCalls.answer(context -> answer(call, service, context)));
        }
    }

    private @Nullable Object answer(Call call, Object service, Context context)
            throws AgentException, IOException, InterruptedException {
        if (call.name().equals("AgentService.stopUnlessNeeded") && hasClients.getAsBoolean()) return false;
        return Call.invoke(service, call.method(), arguments(call, context));
    }

    private void stream(Call call, Object service, Context context) throws IOException {
        @Nullable Object[] arguments = arguments(call, context);
        Class<?>[] types = call.method().getParameterTypes();
        LocalCalls.answerLong(context, routes.askers(), (events, writer) -> {
            for (int i = 0; i < types.length; i++) {
                if (types[i] == OutputStream.class) arguments[i] = writer.data();
                else if (Call.isListener(types[i])) arguments[i] = listener(types[i], events);
            }
            return Call.invoke(service, call.method(), arguments);
        });
    }

    private static @Nullable Object[] arguments(Call call, Context context) throws IOException {
        Parameter[] parameters = call.method().getParameters();
        @Nullable Object[] arguments = new Object[parameters.length];
        List<Integer> positions = call.valuePositions();
        if (positions.isEmpty()) return arguments;
        try {
            JsonNode body = RequestBodies.read(context);
            if (positions.size() > 1 && !(body.isArray() && body.size() == positions.size())) throw malformed(call);
            for (int i = 0; i < positions.size(); i++) {
                Parameter parameter = parameters[positions.get(i)];
                Object value = STRICT.forType(StreamFormat.JSON.constructType(parameter.getParameterizedType()))
                        .readValue(positions.size() == 1 ? body : body.get(i));
                if (!Call.accepts(parameter, value)) throw malformed(call);
                arguments[positions.get(i)] = value;
            }
            return arguments;
        } catch (JacksonException e) {
            throw malformed(call);
        }
    }

    private static BadRequestResponse malformed(Call call) {
        return new BadRequestResponse("the body is not a valid request for " + call.name());
    }

    /** Returns a listener that turns each call into an event: an array of the method's name and its arguments. */
    private static Object listener(Class<?> type, Consumer<Object> events) {
        return Call.proxy(type, (_, method, arguments) -> {
            List<Object> event = new ArrayList<>(List.of(method.getName()));
            // One by one, because Jackson writes the name of a subtype only for a value at the top.
            for (Object argument : arguments) event.add(StreamFormat.JSON.valueToTree(argument));
            events.accept(event);
            return null;
        });
    }

    private static Object part(Object service, Method accessor) {
        try {
            return Objects.requireNonNull(accessor.invoke(service));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot get " + accessor, e);
        }
    }
}
