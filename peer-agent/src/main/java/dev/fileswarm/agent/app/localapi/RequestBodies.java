package dev.fileswarm.agent.app.localapi;

import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the body of each request to the local API and the page, and refuses it as soon as it passes a limit. */
@NullMarked
final class RequestBodies {
    static final String TOO_LARGE = "the request exceeds the agent's limit of 16 MiB, 250,000 values, 32 levels"
            + " or 1,000,000 characters in one text";

    /** The limits leave room for the paths of a full quota of offers. */
    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxDocumentLength(16 << 20)
                            .maxTokenCount(250_000)
                            .maxNestingDepth(32)
                            .maxStringLength(1_000_000)
                            .build())
                    .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                    .build())
            .build();

    private RequestBodies() {}

    /** Throws a {@code JacksonException} if the body is no JSON. */
    static JsonNode read(Context context) throws IOException {
        try {
            return JSON.readTree(context.bodyInputStream());
        } catch (StreamConstraintsException e) {
            throw new HttpResponseException(HttpStatus.CONTENT_TOO_LARGE.getCode(), TOO_LARGE);
        } finally {
            skipRest(context);
        }
    }

    /** A client reads the answer only once it has sent everything. */
    static void skipRest(Context context) throws IOException {
        context.bodyInputStream().transferTo(OutputStream.nullOutputStream());
    }
}
