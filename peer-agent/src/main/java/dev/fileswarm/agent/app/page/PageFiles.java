package dev.fileswarm.agent.app.page;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Serves the page's static files, and the components that it shares with the tracker's page, from the class path. */
@NullMarked
final class PageFiles {
    private static final String PAGE = "/dev/fileswarm/agent/app/page/";
    private static final String KIT = "/META-INF/resources/kit/";
    private static final Pattern FILE = Pattern.compile("([a-z-]+/)*[a-z-]+(\\.[a-z]+)+");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    /** Allows only these files and previews, so that a peer's name or message could not run even if it became markup. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "img-src 'self' data:; frame-src blob:; "
            + "connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'; "
            + "require-trusted-types-for 'script'";

    private PageFiles() {}

    static void add(RoutesConfig routes) {
        routes.get("/", context -> send(context, PAGE, "index.html"));
        routes.get("/page/<file>", context -> send(context, PAGE, context.pathParam("file")));
        routes.get("/kit/<file>", context -> send(context, KIT, context.pathParam("file")));
    }

    private static void send(Context context, String folder, String file) throws IOException {
        String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
        if (type == null || !FILE.matcher(file).matches()) throw new NotFoundResponse();
        try (InputStream in = PageFiles.class.getResourceAsStream(folder + file)) {
            if (in == null) throw new NotFoundResponse();
            context.contentType(type)
                    .header("Content-Security-Policy", POLICY)
                    .header("X-Content-Type-Options", "nosniff")
                    .header("Referrer-Policy", "no-referrer")
                    .header("Cache-Control", "no-store") // the next agent on this port may be of another version
                    .result(in.readAllBytes());
        }
    }
}
