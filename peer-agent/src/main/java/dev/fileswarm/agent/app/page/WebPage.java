package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.app.localapi.AccessCheck;
import dev.fileswarm.agent.app.localapi.Extension;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.app.localapi.LocalCalls;
import dev.fileswarm.agent.app.localapi.Routes;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import io.javalin.http.Context;
import io.javalin.http.UnauthorizedResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The agent's web page, served as an extension of the local API. One instance belongs to one server. */
@NullMarked
public final class WebPage implements Extension {
    /** Exchanges the code of a link for a session's token, so it needs no token itself. */
    private static final String SESSIONS = "/api/page/sessions";

    /** The page's calls for commands. */
    public interface PageService {
        /** Returns the code of a new link. */
        String newLink() throws AgentException, IOException;
    }

    private final AgentService agent;
    private final AgentMonitor monitor;
    private final Path home;
    private final Path guarded;
    private final LimitStore limits;
    private final GatewaySetup gateway;
    private final PageSessions sessions = new PageSessions(Clock.system());
    private final Set<String> sessionPaths = ConcurrentHashMap.newKeySet();

    /**
     * Creates the page of an agent.
     *
     * @param guarded the folder that a session cannot touch: the home, or the one that contains it and other identities
     */
    public WebPage(
            AgentService agent,
            AgentMonitor monitor,
            Path home,
            Path guarded,
            LimitStore limits,
            GatewaySetup gateway) {
        this.guarded = guarded;
        this.agent = agent;
        this.monitor = monitor;
        this.home = home;
        this.limits = limits;
        this.gateway = gateway;
    }

    /** Asks a running agent for a URL that opens the page once, within the next minutes. */
    public static String link(LocalApiAddress address) throws AgentException, IOException {
        return address.origin() + "/#open="
                + new LocalApiClient(address).service(PageService.class).newLink();
    }

    @Override
    public void addRoutes(Routes routes) {
        routes.serve(PageService.class, sessions::link);
        routes.http().post(SESSIONS, LocalCalls.answer(this::openSession));
        PageFiles.add(routes.http());

        PageApi api = new PageApi(routes, sessionPaths);
        PathGuard guard = new PathGuard(guarded, agent.subscriptions(), agent.trees());
        DownloadFolder downloadFolder = new DownloadFolder(home);
        new StatusRoutes(agent, monitor, guard, downloadFolder, limits).addTo(api);
        new BrowseRoutes(agent, monitor, new CopyCounts(monitor::completeCopies, Clock.system())).addTo(api);
        new TransferRoutes(agent, monitor, guard).addTo(api);
        new SharingRoutes(agent, monitor, guard).addTo(api);
        new FolderRoutes(agent, monitor, guard).addTo(api);
        new SyncRoutes(agent, guard).addTo(api);
        new HistoryRoutes(agent, guard).addTo(api);
        new SubscriptionRoutes(agent.subscriptions(), guard).addTo(api);
        new MountRoutes(agent, guard).addTo(api);
        new PeopleRoutes(agent.people(), monitor).addTo(api);
        new GuestLinkRoutes(agent.gateway(), gateway, guard).addTo(api);
    }

    private String openSession(Context context) throws IOException {
        return sessions.open(LocalCalls.body(context, String.class), AccessCheck.tokenOf(context))
                .orElseThrow(() -> new UnauthorizedResponse("this link has expired or was already used"));
    }

    @Override
    public boolean isPublic(String path) {
        return path.equals(SESSIONS);
    }

    @Override
    public boolean accepts(String token) {
        return sessions.isOpen(token);
    }

    @Override
    public boolean permits(String path) {
        return sessionPaths.contains(path);
    }

    @Override
    public boolean isInUse() {
        return sessions.areInUse();
    }
}
