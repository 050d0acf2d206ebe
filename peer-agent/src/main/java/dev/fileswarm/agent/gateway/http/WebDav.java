package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.gateway.http.format.Propfind;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.time.Instant;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** The two methods that a file manager needs, besides GET, to mount a folder. */
final class WebDav {
    static final String ALLOWED_METHODS = "GET, HEAD, OPTIONS, PROPFIND";

    private static final String XML = "application/xml; charset=utf-8";
    private static final int MAX_BODY_BYTES = 16 << 10;

    private WebDav() {}

    /** The answer is the same for every path. */
    static void sendOptions(Exchange exchange) {
        exchange.setHeader("Allow", ALLOWED_METHODS);
        exchange.setHeader("DAV", "1"); // without the locks of class 2, Finder mounts read-only
        exchange.setHeader("MS-Author-Via", "DAV");
    }

    static void describeFile(Exchange exchange, Row.File file) throws Refusal, IOException {
        Propfind request = readRequest(exchange);
        String href = exchange.publicPath();
        exchange.stream(207, XML, out -> request.answer(href, file, Stream.empty(), out));
    }

    /** Also answers a path without its trailing slash, because not all clients follow a redirect. */
    static void describeFolder(Exchange exchange, @Nullable Instant modified, ServedFolder.Children children)
            throws AgentException, IOException {
        Propfind request = readRequest(exchange);
        String depth = exchange.header("Depth").orElse("infinity");
        if (depth.equalsIgnoreCase("infinity")) {
            exchange.setErrorMessage("a folder is listed one level at a time; try: send Depth: 1");
            exchange.send(403, XML, Propfind.FINITE_DEPTH_ERROR);
            return;
        }
        Stream<Row> rows = switch (depth) {
            case "0" -> Stream.empty();
            case "1" -> children.list();
            default -> throw new Refusal(400, "the depth is not valid", "send Depth: 0 or Depth: 1");
        };
        String href = exchange.publicPath() + "/";
        exchange.stream(207, XML, out -> request.answer(href, new Row.Folder("", "", modified), rows, out));
    }

    private static Propfind readRequest(Exchange exchange) throws Refusal, IOException {
        try {
            return Propfind.parse(exchange.readBody(MAX_BODY_BYTES), Instant.now());
        } catch (XMLStreamException e) {
            throw new Refusal(
                    400,
                    "the body is not a valid PROPFIND request: " + e.getMessage(),
                    "send a propfind element without a DTD, or no body");
        }
    }
}
