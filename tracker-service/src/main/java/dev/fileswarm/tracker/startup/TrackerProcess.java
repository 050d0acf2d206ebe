package dev.fileswarm.tracker.startup;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.TrackerApplication;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.gateway.Gateway;
import dev.fileswarm.tracker.install.AgentArchives;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.invitation.JoinLinks;
import dev.fileswarm.tracker.peer.member.HalfDoneRemovals;
import dev.fileswarm.tracker.peer.member.Operators;
import dev.fileswarm.tracker.peer.signing.Cluster;
import dev.fileswarm.tracker.peer.signing.StandingInvitation;
import dev.fileswarm.tracker.platform.StandardStreams;
import dev.fileswarm.tracker.startup.backup.BackupSchedule;
import dev.fileswarm.tracker.startup.backup.Backups;
import dev.fileswarm.tracker.startup.backup.StoreGuard;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.LastStart;
import dev.fileswarm.tracker.startup.data.OperatorToken;
import dev.fileswarm.tracker.startup.data.ServerCertificate;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import dev.fileswarm.tracker.startup.mongo.StoreAccess;
import dev.fileswarm.tracker.startup.options.BackupPlan;
import dev.fileswarm.tracker.startup.options.HostAddresses;
import dev.fileswarm.tracker.startup.options.InvitationFile;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import dev.fileswarm.tracker.store.ChangeCounter;
import dev.fileswarm.tracker.store.WriteProbe;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** One tracker from its start to its end: store, then Spring, then the word that it is ready; and back. */
public final class TrackerProcess implements AutoCloseable {
    private final TrackerOptions options;
    private final DataFolder data;
    private final ServerCertificate certificate;
    private final OperatorToken operator;
    private final EmbeddedStore store;
    private final CountDownLatch ended = new CountDownLatch(1);
    private ConfigurableApplicationContext context;
    private BackupSchedule schedule;

    public TrackerProcess(TrackerOptions options) {
        refusePortInUse(options.bind(), options.port());
        refusePortInUse(options.managementBind(), options.managementPort());
        this.options = options;
        this.data = DataFolder.open(options.data());
        this.store = options.mongoUri() == null ? EmbeddedStore.openInProcess(data.store()) : null;
        try (StoreAccess access = store == null ? StoreAccess.to(options.mongoUri()) : StoreAccess.to(store)) {
            // Creating the indexes would wait for half an hour.
            if (!WriteProbe.isAcknowledged(access.database())) throw StartFailure.failed(WriteProbe.NO_MAJORITY);
            // First, because a restore brings the certificate and the token.
            new StoreGuard(options, data, access).check();
            this.certificate = options.isHttps() ? certificate(options, data) : null;
            this.operator = options.operatorTokenFile() == null
                    ? OperatorToken.in(data)
                    : OperatorToken.given(options.operatorTokenFile(), data);
        } catch (RuntimeException e) {
            if (store != null) store.close();
            throw e;
        }
    }

    /** Returns when the process is told to end; throws when its store has failed, which takes a new start to mend. */
    public static void run(TrackerOptions options) {
        TrackerProcess tracker;
        Announcement ready;
        try (SlowStart _ = SlowStart.begin()) {
            tracker = new TrackerProcess(options);
            Runtime.getRuntime().addShutdownHook(new Thread(tracker::close, "tracker-shutdown"));
            ready = tracker.start();
        }
        tracker.announce(ready);
        tracker.awaitEnd();
    }

    private void announce(Announcement ready) {
        StandardStreams streams = StandardStreams.current();
        if (options.hasProvidedSecrets() || streams.mayReachJournal(StandardStreams.STDOUT)) {
            ready.printWithoutSecrets(System.out, data);
            return;
        }
        // The banner uses standard error only for further links.
        PrintStream err = streams.mayReachJournal(StandardStreams.STDERR)
                ? new PrintStream(OutputStream.nullOutputStream())
                : System.err;
        ready.print(System.out, err, streams.isOutputTerminal());
    }

    private void awaitEnd() {
        if (store != null) store.awaitEnd();
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Announcement start() {
        SpringApplication application = new SpringApplication(TrackerApplication.class);
        // What the build found out about the beans bears its name; see the launcher's spring.aot.enabled.
        application.setMainApplicationClass(TrackerApplication.class);
        // The order matters at the end: the store closes after everything that uses it.
        application.setRegisterShutdownHook(false);
        application.setLogStartupInfo(false);
        application.addInitializers(starting -> registerStore(starting.getBeanFactory()));
        // Before the ports open, because a waiting agent joins at once.
        application.addInitializers(starting -> ((GenericApplicationContext) starting)
                .registerBean("admitSecrets", SmartInitializingSingleton.class, () -> () -> admitSecrets(starting)));
        // As arguments they come before application.properties and the environment.
        ConfigurableApplicationContext started = application.run(properties().entrySet().stream()
                .map(property -> "--" + property.getKey() + "=" + property.getValue())
                .toArray(String[]::new));
        synchronized (this) {
            context = started;
            options.backups().ifPresent(this::scheduleBackups);
        }

        // Whoever asked for one had no answer and may look now: what it sees is to be so for good.
        if (store != null) started.getBean(HalfDoneRemovals.class).finish();
        Announcement ready = new Announcement(
                options,
                data.path(),
                certificate,
                ((WebServerApplicationContext) started).getWebServer().getPort(),
                started.getEnvironment().getRequiredProperty("local.management.port", Integer.class),
                started.getBean(StandingInvitation.class).secret().orElse(null),
                HostAddresses.plausible(),
                started.getBean(AgentArchives.class).isAvailable());
        ready.publishAddress(started.getBean(JoinLinks.class), data);
        return ready;
    }

    private void registerStore(SingletonBeanRegistry beans) {
        if (store != null) {
            beans.registerSingleton("embeddedStore", store);
            beans.registerSingleton("changeCounter", (ChangeCounter) store::changesOf);
        } else {
            beans.registerSingleton("storeTls", (MongoClientSettingsBuilderCustomizer) options.mongoUri()::applyTlsTo);
        }
    }

    private void admitSecrets(ConfigurableApplicationContext beans) {
        Operators operators = beans.getBean(Operators.class);
        if (options.operatorTokenFile() == null) operators.admit(operator.text());
        else operators.admitShared(operator.text());
        for (InvitationFile file : options.invitations())
            beans.getBean(Invitations.class).provide(file.name(), file.secret(), file.terms());
        recordStart(beans.getBean(Cluster.class), operators);
    }

    private void recordStart(Cluster cluster, Operators operators) {
        options.backups().ifPresent(StoreGuard::markChoiceUsed);
        String tokenId = Operators.idOf(operator.text());
        LastStart earlier = LastStart.in(data);
        LastStart current = new LastStart(
                Optional.of(cluster.trackerId()),
                Optional.ofNullable(certificate)
                        .map(ServerCertificate::fingerprintText)
                        .or(earlier::tlsKey),
                Optional.of(tokenId));
        if (current.equals(earlier)) return;
        earlier.operatorTokenId().filter(id -> !id.equals(tokenId)).ifPresent(operators::revoke);
        current.logChangesSince(earlier);
        current.writeTo(data);
    }

    private void scheduleBackups(BackupPlan plan) {
        schedule = new BackupSchedule(
                new Backups(options), plan, context.getBean(Cluster.class).trackerId());
        schedule.start(context.getBean(Clock.class), context.getBean(MeterRegistry.class));
    }

    @Override
    public synchronized void close() {
        if (schedule != null) schedule.close();
        if (context != null) context.close();
        if (store != null) store.close();
        ended.countDown();
    }

    private Map<String, Object> properties() {
        Map<String, Object> properties = new LinkedHashMap<>();
        // A file of that name in the folder that the tracker is started in is somebody else's.
        properties.put("spring.config.location", "classpath:/application.properties");
        properties.put("server.address", options.bind().getHostAddress());
        properties.put("server.port", options.port());
        properties.put("management.server.address", options.managementBind().getHostAddress());
        properties.put("management.server.port", options.managementPort());
        properties.put("fileswarm.access.open", options.isOpen());
        properties.put("fileswarm.access.trusted-proxies", String.join(",", options.trustedProxies()));
        properties.put("fileswarm.access.allowed-hosts", String.join(",", options.hosts()));
        properties.put("fileswarm.access.management-hosts", String.join(",", options.managementHosts()));
        properties.put("spring.mongodb.uri", store == null ? options.mongoUri().text() : store.connectionString());
        properties.put(
                "spring.mongodb.database", store == null ? options.mongoUri().database() : MongoUri.DEFAULT_DATABASE);
        options.limits().forEach((limit, most) -> properties.put("fileswarm.limits." + limit, most));
        options.gatewayUrl().ifPresent(url -> properties.put(Gateway.URL_PROPERTY, url));
        properties.put(TomcatFolders.PROPERTY, data.file(TrackerFile.TOMCAT));
        properties.put(AgentArchives.CACHE_PROPERTY, data.file(TrackerFile.AGENT_ARCHIVE));
        if (options.agentArchives() != null) properties.put(AgentArchives.FOLDER_PROPERTY, options.agentArchives());
        if (certificate != null) {
            properties.put("server.ssl.enabled", true);
            properties.put(
                    "server.ssl.certificate", certificate.certificate().toUri().toString());
            properties.put(
                    "server.ssl.certificate-private-key",
                    certificate.privateKey().toUri().toString());
            properties.put("server.ssl.enabled-protocols", "TLSv1.3,TLSv1.2");
            properties.put("management.server.ssl.enabled", false);
        }
        return properties;
    }

    private static ServerCertificate certificate(TrackerOptions options, DataFolder data) {
        Path given = options.certificate();
        return given == null ? ServerCertificate.own(data) : ServerCertificate.given(given, options.privateKey());
    }

    /** Says so within milliseconds, before the store is opened; whoever comes in between is told by Tomcat. */
    private static void refusePortInUse(InetAddress address, int port) {
        if (port == 0) return;
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
        } catch (IOException e) {
            throw StartFailures.portInUse(port);
        }
    }
}
