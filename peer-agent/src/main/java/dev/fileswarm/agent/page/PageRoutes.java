package dev.fileswarm.agent.page;

import dev.fileswarm.agent.localapi.AccessCheck;
import dev.fileswarm.agent.localapi.LocalCalls;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.Blocked;
import dev.fileswarm.agent.service.BoundLines;
import dev.fileswarm.agent.service.DownloadStatus;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.service.Notice;
import dev.fileswarm.agent.service.NoticeEntry;
import dev.fileswarm.agent.service.NoticeLines;
import dev.fileswarm.agent.service.PrivateTalk;
import dev.fileswarm.agent.service.TrafficStatus;
import io.javalin.config.RoutesConfig;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.UnauthorizedResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The paths that only the page asks for: what it shows at once, with words where commands have their own. */
final class PageRoutes {
    /** Where a link's code is changed for a token; whoever comes has no other. */
    static final String SESSIONS = "/api/page/sessions";

    private PageRoutes() {}

    /** All that changes by itself. */
    record Now(AgentStatus status, TrafficStatus traffic, List<DownloadStatus> downloads, List<Line> notices) {}

    /**
     * @param at when it came here
     * @param saidAt when a message was sent, which may have waited at the tracker; else the same
     * @param isTalk whether somebody said it
     */
    record Line(long number, Instant at, Instant saidAt, String text, boolean isTalk) {
        static Line of(NoticeEntry entry) {
            Notice notice = entry.notice();
            Instant saidAt = notice instanceof Notice.Message message ? message.sentAt() : entry.at();
            return new Line(entry.number(), entry.at(), saidAt, NoticeLines.of(notice), notice.isTalk());
        }
    }

    /** An offer to fetch, under the name that its owner chose. */
    record Wanted(String content, String name, String folder, boolean force) {}

    record People(List<String> online, List<PrivateTalk> privateTalks, List<Blocked> blocks) {}

    static void add(RoutesConfig routes, AgentService service, PageSessions sessions) {
        routes.post(
                SESSIONS,
                LocalCalls.answer(context -> sessions.open(
                                LocalCalls.body(context, String.class), AccessCheck.tokenOf(context))
                        .orElseThrow(() -> new UnauthorizedResponse("this link has expired or was already used"))));
        routes.get("/api/page/now", LocalCalls.answer(context -> now(service)));
        routes.get("/api/page/people", LocalCalls.answer(context -> people(service)));
        routes.get("/api/page/folder", LocalCalls.answer(context -> FolderListing.of(context.queryParam("path"))));
        routes.post(
                "/api/page/downloads",
                LocalCalls.answer(context -> begin(service, LocalCalls.body(context, Wanted.class))));
        routes.get("/api/page/why", LocalCalls.answer(context -> why(service, context.queryParam("file"))));
    }

    private static Now now(AgentService service) throws AgentException, IOException {
        List<Line> notices = service.people().unread().stream().map(Line::of).toList();
        return new Now(service.status(), service.traffic(), service.downloads().list(), notices);
    }

    private static People people(AgentService service) throws AgentException, IOException {
        return new People(
                service.people().table().online(),
                service.people().privateTalks(),
                service.people().blocks());
    }

    private static DownloadStatus begin(AgentService service, Wanted wanted) throws AgentException, IOException {
        String folder = FolderListing.folder(wanted.folder()).toString();
        return service.downloads().begin(FetchRequest.offered(wanted.content(), wanted.name(), folder, wanted.force()));
    }

    private static List<String> why(AgentService service, String file)
            throws AgentException, IOException, InterruptedException {
        if (file == null) throw new BadRequestResponse("missing parameter: file");
        return service.downloads().why(List.of(file)).stream()
                .flatMap(report -> BoundLines.of(report).stream())
                .toList();
    }
}
