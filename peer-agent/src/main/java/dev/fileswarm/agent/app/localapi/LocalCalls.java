package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpResponseException;
import java.io.IOException;
import java.util.function.Consumer;
import org.eclipse.jetty.io.EofException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** Runs calls of the local API and of the page, and writes what they answer, or why they fail. */
public final class LocalCalls {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCalls.class);

    private LocalCalls() {}

    /** A call that answers at once. */
    public interface ShortCall {
        @Nullable
        Object make(Context context) throws AgentException, IOException, InterruptedException;
    }

    /** A call that tells events before it answers. */
    interface LongCall {
        @Nullable
        Object make(Consumer<Object> events, StreamFormat.Writer writer)
                throws AgentException, IOException, InterruptedException;
    }

    private interface Work {
        Object make() throws AgentException, IOException, InterruptedException;
    }

    public static Handler answer(ShortCall call) {
        return context -> answer(writer(context), () -> call.make(context));
    }

    /** Runs a call that tells how far it is; when the asker hangs up, the call is interrupted. */
    static void answerLong(Context context, Askers askers, LongCall call) throws IOException {
        RequestBodies.skipRest(context); // what is left of it would look like a hang-up
        context.contentType(StreamFormat.CONTENT_TYPE);
        StreamFormat.Writer writer = writer(context);
        try (HangUpWatch watch = HangUpWatch.start(context, askers)) {
            Consumer<Object> events = event -> {
                try {
                    writer.event(event);
                } catch (IOException e) {
                    watch.hungUp();
                }
            };
            answer(writer, () -> call.make(events, writer));
        }
    }

    /** What the asker wants; a body that is something else is the asker's fault. */
    public static <T> T body(Context context, Class<T> type) throws IOException {
        try {
            T body = StreamFormat.JSON.treeToValue(RequestBodies.read(context), type);
            if (body != null) return body;
        } catch (JacksonException e) {
            LOG.debug("malformed request", e);
        }
        throw new BadRequestResponse("the body is not a valid " + type.getSimpleName());
    }

    /** On the servlet's own stream: the framework's around it swallows every flush. */
    private static StreamFormat.Writer writer(Context context) throws IOException {
        return new StreamFormat.Writer(context.res().getOutputStream());
    }

    private static void answer(StreamFormat.Writer writer, Work call) throws IOException {
        try {
            writer.result(call.make());
        } catch (AgentException e) {
            writer.failure(e);
        } catch (HttpResponseException e) {
            throw e; // the asker's fault
        } catch (InterruptedException | EofException e) {
            LOG.info("a client disconnected before its response");
        } catch (IOException | RuntimeException e) {
            writer.failure(DiskProblems.explain(e).orElseGet(() -> unexpected(e)));
        }
    }

    private static AgentException unexpected(Exception failure) {
        LOG.error("a call of the local API failed", failure);
        return ErrorCode.AGENT_FAILED.exception("the agent failed: " + failure.getMessage(), "see its log");
    }
}
