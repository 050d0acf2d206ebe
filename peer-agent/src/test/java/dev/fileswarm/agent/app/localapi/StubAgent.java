package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.AgentService;
import java.util.Map;
import java.util.Objects;

/** An agent that answers only the calls that a test names, so that a new call of a service needs no change here. */
public final class StubAgent {
    private StubAgent() {}

    /** Implements one call. */
    public interface Answer {
        Object to(Object[] arguments) throws Exception;
    }

    /** Returns an agent with answers by the name of the call, such as {@code TreesService.push}. */
    public static AgentService of(Map<String, Answer> answers) {
        return stub(AgentService.class, answers);
    }

    private static <S> S stub(Class<S> type, Map<String, Answer> answers) {
        return Call.proxy(type, (_, method, arguments) -> {
            Call call = new Call(method);
            if (call.returnsService()) return stub(method.getReturnType(), answers);
            return Objects.requireNonNull(answers.get(call.name()), call.name()).to(arguments);
        });
    }
}
