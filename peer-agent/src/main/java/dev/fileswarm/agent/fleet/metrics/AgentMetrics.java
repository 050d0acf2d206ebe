package dev.fileswarm.agent.fleet.metrics;

import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.gateway.GatewayUsage;
import dev.fileswarm.agent.service.subscription.AbandonedFolder;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.State;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Turns the agent's state into metrics. Their names and labels are a public interface (docs/guides/monitoring.md). */
public final class AgentMetrics {
    private static final String PREFIX = "fileswarm_agent_";
    /** Listed from the start, because Prometheus sees no increase in the first sample of a series. */
    private static final List<Integer> USUAL_STATUSES = List.of(200, 429, 500, 503);

    private final AgentService agent;
    private final Supplier<Optional<GatewayUsage>> gatewayUsage;
    private final BooleanSupplier isOnline;
    private final Supplier<Optional<String>> siteName;

    public AgentMetrics(
            AgentService agent,
            Supplier<Optional<GatewayUsage>> gatewayUsage,
            BooleanSupplier isOnline,
            Supplier<Optional<String>> siteName) {
        this.agent = agent;
        this.gatewayUsage = gatewayUsage;
        this.isOnline = isOnline;
        this.siteName = siteName;
    }

    /** The subscriptions that keep the agent from being ready. */
    List<SubscriptionStatus> notReady() throws AgentException, IOException {
        return agent.subscriptions().list().stream()
                .filter(status -> !isReady(status))
                .toList();
    }

    List<AbandonedFolder> abandonedFolders() throws AgentException, IOException {
        return agent.subscriptions().abandonedFolders();
    }

    /** A check alone does not count, since readiness may hold back the server that it asks. */
    private static boolean isReady(SubscriptionStatus status) {
        if (status.subscription().workload().server() != null)
            return status.serving() != null && status.serving().isReady();
        return status.subscription().archive() || status.settledVersion() != null;
    }

    MetricSnapshots collect() throws AgentException, IOException {
        List<MetricSnapshot> metrics = new ArrayList<>(ofAgent(agent.status(), agent.traffic()));
        metrics.addAll(ofSubscriptions(agent.subscriptions().list()));
        metrics.addAll(ofWatches(agent.trees().watches()));
        metrics.add(ofAbandoned(abandonedFolders()));
        gatewayUsage.get().ifPresent(usage -> metrics.addAll(ofGateway(usage)));
        return new MetricSnapshots(metrics);
    }

    private List<MetricSnapshot> ofAgent(AgentStatus status, TrafficStatus traffic) {
        Labels site = siteName.get().map(name -> Labels.of("site", name)).orElse(Labels.EMPTY);
        return List.of(
                InfoSnapshot.builder()
                        .name("fileswarm_agent")
                        .help("The machine's name and the agent's version")
                        .dataPoint(new InfoDataPointSnapshot(
                                Labels.of("name", status.name(), "version", status.version())))
                        .build(),
                gauge(
                        "tracker_connected",
                        "1 if the tracker answered the last heartbeat",
                        isOnline.getAsBoolean() ? 1 : 0),
                gauge("links", "Open links to other agents", status.links()),
                gauge("downloads", "Running downloads", status.downloads()),
                counter(
                        "transfer_bytes",
                        "Bytes exchanged with other agents",
                        Map.of(
                                site.add("direction", "sent"),
                                traffic.upBytes(),
                                site.add("direction", "received"),
                                traffic.downBytes())));
    }

    private static List<MetricSnapshot> ofSubscriptions(List<SubscriptionStatus> subscriptions) {
        Map<Labels, Long> live = new HashMap<>();
        Map<Labels, Long> wanted = new HashMap<>();
        Map<Labels, Long> states = new HashMap<>();
        Map<Labels, Long> archived = new HashMap<>();
        Map<Labels, Long> newestArchived = new HashMap<>();
        Map<Labels, Long> attached = new HashMap<>();
        Map<Labels, Long> unhealthy = new HashMap<>();
        for (SubscriptionStatus status : subscriptions) {
            Labels labels = Labels.of("artifact", status.artifact(), "folder", status.folder());
            boolean isArchive = status.subscription().archive();
            if (!isArchive) live.put(labels, Objects.requireNonNullElse(status.settledVersion(), 0L));
            if (status.subscription().attachable())
                attached.put(labels, (long) status.attachments().size());
            if (isArchive) {
                archived.put(labels, (long) status.archivedVersions().size());
                newestArchived.put(
                        labels, status.archivedVersions().stream().findFirst().orElse(0L));
            }
            if (status.subscription().monitorsHealth() || status.health().isPresent())
                unhealthy.put(labels, status.trouble().isPresent() ? 1L : 0L);
            if (status.wantedVersion() != null) wanted.put(labels, status.wantedVersion());
            for (State state : State.values()) {
                if (!State.REPORTED.contains(state) && !(isArchive && state == State.ARCHIVED)) continue;
                states.put(
                        labels.add("state", state.toString()),
                        state == status.progress().state() ? 1L : 0L);
            }
        }
        return List.of(
                gauge(
                        "ready",
                        "1 if every subscription has a live version",
                        subscriptions.stream().allMatch(AgentMetrics::isReady) ? 1 : 0),
                gauge("subscription_unhealthy", "1 if a check fails or a server has exited", unhealthy),
                gauge("subscription_live_version", "The version whose hook succeeded last, or 0", live),
                gauge("subscription_wanted_version", "The version that the tag points to", wanted),
                gauge("subscription_attachments", "How many programs are attached to the folder", attached),
                gauge("archive_versions", "How many versions the archive has whole", archived),
                gauge("archive_newest_version", "The newest of them, or 0", newestArchived),
                gauge("subscription_state", "1 for the state that the subscription is in", states));
    }

    private static List<MetricSnapshot> ofWatches(List<WatchStatus> watches) {
        Map<Labels, Long> versions = new HashMap<>();
        Map<Labels, Long> behind = new HashMap<>();
        Map<Labels, Long> held = new HashMap<>();
        Map<Labels, Long> conflicts = new HashMap<>();
        for (WatchStatus watch : watches) {
            Labels labels =
                    Labels.of("artifact", watch.artifact().toString(), "tag", watch.tag(), "folder", watch.path());
            versions.put(labels, watch.version());
            behind.put(labels, watch.behind() == null ? 0L : 1L);
            held.put(labels, watch.state() == WatchStatus.State.HELD ? 1L : 0L);
            conflicts.put(labels, (long) watch.conflicts().size());
        }
        return List.of(
                gauge("watch_version", "The version that a synced or watched folder has", versions),
                gauge("watch_behind", "1 if the folder lacks its tag's version", behind),
                gauge("watch_held", "1 if the folder has stopped, and needs its user", held),
                gauge("watch_conflicts", "Conflict copies in the folder, up to " + PathList.MAX_NOTED, conflicts));
    }

    private static MetricSnapshot ofAbandoned(List<AbandonedFolder> folders) {
        Map<Labels, Long> series = new HashMap<>();
        folders.forEach(
                one -> series.put(Labels.of("artifact", one.artifact().toString(), "folder", one.folder()), 1L));
        return gauge("abandoned_folder", "1 for a folder that no subscription updates any more", series);
    }

    private static List<MetricSnapshot> ofGateway(GatewayUsage usage) {
        Map<Labels, Long> misses = new HashMap<>(
                Map.of(Labels.of("reason", "unavailable"), 0L, Labels.of("reason", "mirror-offline"), 0L));
        usage.hubMisses().forEach((reason, count) -> misses.put(Labels.of("reason", reason), count));
        Map<Labels, Long> requests = new HashMap<>();
        USUAL_STATUSES.forEach(status -> requests.put(Labels.of("status", status.toString()), 0L));
        usage.requests().forEach((status, count) -> requests.put(Labels.of("status", status.toString()), count));
        return List.of(
                counter("gateway_requests", "Finished requests", requests),
                counter("gateway_hub_misses", "Requests of Hugging Face clients that were not served", misses),
                counter(
                        "gateway_read_bytes",
                        "Bytes read, by whether they were already on this machine",
                        Map.of(
                                Labels.of("cache", "hit"),
                                usage.hitBytes(),
                                Labels.of("cache", "miss"),
                                usage.missBytes())),
                gauge("gateway_cache_bytes", "Disk space that the cache takes", usage.cacheBytes()),
                gauge("gateway_cache_limit_bytes", "Disk space that the cache may take", usage.cacheLimitBytes()));
    }

    private static MetricSnapshot gauge(String name, String help, long value) {
        return gauge(name, help, Map.of(Labels.EMPTY, value));
    }

    private static MetricSnapshot gauge(String name, String help, Map<Labels, Long> series) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(PREFIX + name).help(help);
        series.forEach((labels, value) -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(value.doubleValue())
                .build()));
        return gauge.build();
    }

    private static MetricSnapshot counter(String name, String help, Map<Labels, Long> series) {
        CounterSnapshot.Builder counter =
                CounterSnapshot.builder().name(PREFIX + name).help(help);
        series.forEach((labels, value) -> counter.dataPoint(CounterDataPointSnapshot.builder()
                .labels(labels)
                .value(value.doubleValue())
                .build()));
        return counter.build();
    }
}
