package dev.fileswarm.agent.localapi;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * One call of the local API: its method, path, request type and response type. The server ({@link Routes}) and the client ({@link
 * LocalApiClient}) use the same constant, so the compiler checks that they agree.
 *
 * <p>An endpoint responds with {@code true} unless it is given a response type.
 *
 * @param <Q> the request
 * @param <R> the response
 */
@NullMarked
public final class Endpoint<Q, R> {
    /** Every path below this prefix needs a token, unless an extension exempts it. */
    static final String PREFIX = "/api/";

    private static final JsonType<Boolean> DONE = JsonType.of(Boolean.class);

    enum Method {
        GET,
        POST
    }

    private final Method method;
    private final String name;
    private final JsonType<Q> request;
    private final JsonType<R> response;

    private Endpoint(Method method, String name, JsonType<Q> request, JsonType<R> response) {
        this.method = method;
        this.name = name;
        this.request = request;
        this.response = response;
    }

    /** Declares a GET call. The name is the path below {@code /api/}, here and in the other factories. */
    public static Endpoint<NoBody, Boolean> get(String name) {
        return new Endpoint<>(Method.GET, name, JsonType.NO_BODY, DONE);
    }

    public static Endpoint<NoBody, Boolean> post(String name) {
        return new Endpoint<>(Method.POST, name, JsonType.NO_BODY, DONE);
    }

    public static <Q> Endpoint<Q, Boolean> post(String name, Class<Q> request) {
        return new Endpoint<>(Method.POST, name, JsonType.of(request), DONE);
    }

    static <E> Endpoint<List<E>, Boolean> postList(String name, Class<E> element) {
        return new Endpoint<>(Method.POST, name, JsonType.listOf(element), DONE);
    }

    public <T> Endpoint<Q, T> returning(Class<T> type) {
        return new Endpoint<>(method, name, request, JsonType.of(type));
    }

    <E> Endpoint<Q, List<E>> returningList(Class<E> element) {
        return new Endpoint<>(method, name, request, JsonType.listOf(element));
    }

    public <E> Streaming<Q, E, R> streaming(Class<E> event) {
        return new Streaming<>(this, event);
    }

    /** An endpoint that sends events, and possibly raw bytes, before its response. A client that disconnects cancels the call. */
    public record Streaming<Q, E, R>(Endpoint<Q, R> endpoint, Class<E> event) {}

    Method method() {
        return method;
    }

    String name() {
        return name;
    }

    public String path() {
        return PREFIX + name;
    }

    JsonType<Q> request() {
        return request;
    }

    JsonType<R> response() {
        return response;
    }
}
