package dev.fileswarm.agent;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The borders between the agent's packages. */
class ArchitectureTest {
    private static final String ROOT = "dev.fileswarm.agent";

    /** What the commands of every topic may use. */
    private static final Set<String> BELOW_COMMANDS = Set.of(
            "cli.command",
            "cli.failure",
            "cli.access",
            "cli.home",
            "cli.output",
            "cli.values",
            "cli.process",
            "service",
            "tracker",
            "base.model");

    /** The one list of who may use whom; {@code cli}, the composition root, may use all, and nobody uses it. All may use {@code text} and {@code libc}. */
    private static final Map<String, Set<String>> ARROWS = Map.ofEntries(
            Map.entry("base.model", Set.of()),
            Map.entry("base.time", Set.of()),
            Map.entry("base.text", Set.of()),
            Map.entry("base.libc", Set.of()),
            Map.entry("content.hash", Set.of("base.model")),
            Map.entry("content.tree", Set.of("base.model", "content.hash")),
            Map.entry("content.tree.scan", Set.of("content.tree", "base.model", "content.hash")),
            Map.entry("content.tree.staging", Set.of("content.tree", "content.store", "content.hash", "base.model")),
            Map.entry(
                    "swarm.tree.reuse",
                    Set.of(
                            "peer.delta",
                            "content.tree.staging",
                            "content.tree",
                            "content.store",
                            "content.hash",
                            "base.model")),
            Map.entry(
                    "sharing.tree.share",
                    Set.of(
                            "peer.delta",
                            "swarm.library",
                            "swarm.tree.reuse",
                            "content.tree.staging",
                            "content.tree.scan",
                            "content.tree",
                            "sharing.artifact",
                            "sharing.people",
                            "service",
                            "swarm.serve",
                            "content.store",
                            "peer.transfer",
                            "content.hash",
                            "base.model")),
            Map.entry("peer.wire", Set.of("base.model")),
            Map.entry("peer.delta", Set.of("peer.wire", "base.model")),
            Map.entry("content.store", Set.of("base.model", "content.hash", "base.time")),
            Map.entry("tracker", Set.of("base.model", "base.time")),
            Map.entry("fleet.rollout", Set.of("service", "tracker", "base.model")),
            Map.entry(
                    "sharing.connectivity",
                    Set.of("service", "tracker", "peer.transfer", "peer.wire", "base.model", "base.time")),
            Map.entry("peer.selection", Set.of("base.model")),
            Map.entry("swarm.diagnosis", Set.of("base.model")),
            Map.entry("peer.transport", Set.of("peer.wire", "base.model", "base.time")),
            Map.entry("peer.transport.tcp", Set.of("peer.transport", "peer.wire", "base.model", "base.time")),
            Map.entry("peer.transport.udp", Set.of("peer.transport", "peer.wire", "base.model", "base.time")),
            Map.entry("peer.session", Set.of("peer.wire", "base.model")),
            Map.entry(
                    "peer.transfer",
                    Set.of(
                            "peer.delta",
                            "peer.selection",
                            "peer.session",
                            "peer.transport",
                            "peer.wire",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "swarm.download.engine",
                    Set.of(
                            "peer.delta",
                            "peer.selection",
                            "swarm.diagnosis",
                            "content.store",
                            "content.hash",
                            "peer.transfer",
                            "peer.wire",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "swarm.library",
                    Set.of("content.tree", "content.store", "content.hash", "peer.transfer", "base.model")),
            Map.entry(
                    "swarm.serve",
                    Set.of(
                            "swarm.library",
                            "content.store",
                            "content.hash",
                            "peer.transfer",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "peer.chat",
                    Set.of("peer.session", "peer.transfer", "peer.transport", "peer.wire", "base.model", "base.time")),
            Map.entry(
                    "service",
                    Set.of(
                            "content.tree.scan",
                            "content.tree",
                            "content.hash",
                            "swarm.diagnosis",
                            "content.store",
                            "tracker",
                            "peer.transfer",
                            "peer.transport",
                            "base.model")),
            Map.entry(
                    "sharing.people",
                    Set.of(
                            "service",
                            "peer.chat",
                            "content.store",
                            "tracker",
                            "peer.transfer",
                            "peer.transport",
                            "peer.wire",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "sharing.offer",
                    Set.of(
                            "swarm.library",
                            "service",
                            "sharing.people",
                            "swarm.serve",
                            "content.store",
                            "content.hash",
                            "tracker",
                            "peer.transfer",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "sharing.download.job",
                    Set.of(
                            "sharing.download.targets",
                            "swarm.download.engine",
                            "service",
                            "swarm.diagnosis",
                            "content.store",
                            "peer.transfer",
                            "base.model")),
            Map.entry(
                    "sharing.download.targets",
                    Set.of(
                            "peer.delta",
                            "swarm.library",
                            "peer.selection",
                            "sharing.tree.share",
                            "swarm.tree.reuse",
                            "content.tree.staging",
                            "content.tree.scan",
                            "content.tree",
                            "service",
                            "swarm.download.engine",
                            "swarm.diagnosis",
                            "swarm.serve",
                            "content.store",
                            "content.hash",
                            "tracker",
                            "peer.transfer",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "app.daemon",
                    Set.of(
                            "sharing.connectivity",
                            "fleet.rollout",
                            "swarm.library",
                            "fleet.subscription",
                            "gateway.http",
                            "gateway.cache",
                            "gateway.http.hub",
                            "gateway.mirror",
                            "service",
                            "sharing.people",
                            "sharing.offer",
                            "sharing.artifact",
                            "sharing.tree.share",
                            "sharing.download.job",
                            "sharing.download.targets",
                            "swarm.download.engine",
                            "swarm.diagnosis",
                            "swarm.serve",
                            "content.store",
                            "tracker",
                            "peer.transfer",
                            "peer.transport",
                            "peer.transport.tcp",
                            "peer.transport.udp",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "sharing.artifact",
                    Set.of("service", "content.store", "tracker", "peer.transfer", "base.model", "base.time")),
            Map.entry(
                    "gateway.hub",
                    Set.of(
                            "sharing.tree.share",
                            "content.tree.scan",
                            "content.tree",
                            "service",
                            "content.store",
                            "tracker",
                            "base.model")),
            Map.entry(
                    "fleet.subscription",
                    Set.of(
                            "sharing.artifact",
                            "sharing.download.job",
                            "sharing.download.targets",
                            "sharing.tree.share",
                            "content.tree",
                            "content.hash",
                            "base.text",
                            "service",
                            "content.store",
                            "tracker",
                            "base.model")),
            Map.entry(
                    "gateway.mirror",
                    Set.of(
                            "sharing.artifact",
                            "gateway.cache",
                            "gateway.hub",
                            "content.hash",
                            "service",
                            "content.store",
                            "tracker",
                            "peer.transfer",
                            "peer.wire",
                            "base.model")),
            Map.entry("fleet.metrics", Set.of("service", "fleet.subscription")),
            Map.entry(
                    "gateway.cache",
                    Set.of(
                            "swarm.library",
                            "sharing.download.targets",
                            "peer.selection",
                            "service",
                            "content.store",
                            "content.hash",
                            "peer.transfer",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "gateway.http.hub",
                    Set.of(
                            "gateway.http",
                            "gateway.cache",
                            "gateway.mirror",
                            "gateway.hub",
                            "sharing.artifact",
                            "content.tree",
                            "service",
                            "tracker",
                            "base.model",
                            "base.time")),
            Map.entry(
                    "gateway.http",
                    Set.of(
                            "sharing.tree.share",
                            "gateway.cache",
                            "sharing.artifact",
                            "content.tree",
                            "service",
                            "content.store",
                            "tracker",
                            "base.model")),
            Map.entry("app.localapi", Set.of("service", "app.daemon", "content.store")),
            Map.entry(
                    "app.page",
                    Set.of(
                            "app.localapi",
                            "service",
                            "content.tree.scan",
                            "content.tree",
                            "content.store",
                            "base.model",
                            "base.time")),
            Map.entry("cli.shell", Set.of()),
            Map.entry(
                    "cli.demo", Set.of("content.tree.scan", "content.store", "app.localapi", "service", "base.model")),
            Map.entry("cli.process", Set.of("base.model", "service", "content.store")),
            Map.entry("cli.values", Set.of("cli.process", "content.tree", "service", "base.model")),
            Map.entry("cli.output", Set.of("cli.values", "cli.process", "service", "base.model")),
            Map.entry(
                    "cli.home",
                    Set.of(
                            "cli.output",
                            "cli.values",
                            "cli.process",
                            "app.localapi",
                            "app.daemon",
                            "service",
                            "content.store",
                            "tracker",
                            "peer.transport",
                            "base.model")),
            Map.entry(
                    "cli.access",
                    Set.of(
                            "sharing.artifact",
                            "gateway.http",
                            "gateway.hub",
                            "cli.home",
                            "cli.output",
                            "cli.values",
                            "cli.process",
                            "app.page",
                            "app.localapi",
                            "app.daemon",
                            "sharing.offer",
                            "sharing.people",
                            "service",
                            "content.store",
                            "tracker",
                            "peer.transfer",
                            "peer.transport",
                            "base.model")),
            Map.entry(
                    "cli.failure",
                    Set.of(
                            "content.tree.scan",
                            "cli.access",
                            "cli.home",
                            "cli.output",
                            "cli.values",
                            "cli.process",
                            "cli.shell",
                            "app.localapi",
                            "service",
                            "content.store",
                            "tracker",
                            "peer.transport",
                            "base.model")),
            Map.entry(
                    "cli.command",
                    Set.of("cli.access", "cli.home", "cli.output", "cli.process", "cli.shell", "service", "tracker")),
            topic(
                    "account",
                    "cli.shell",
                    "app.localapi",
                    "app.daemon",
                    "content.store",
                    "peer.transfer",
                    "peer.transport"),
            topic("admin"),
            topic("gateway", "cli.command.agent", "gateway.http"),
            topic(
                    "agent",
                    "peer.transfer",
                    "gateway.http",
                    "fleet.metrics",
                    "cli.demo",
                    "app.page",
                    "app.localapi",
                    "app.daemon",
                    "peer.transport",
                    "peer.transport.tcp"),
            topic("rollout", "fleet.rollout", "app.localapi"),
            topic(
                    "share",
                    "sharing.artifact",
                    "cli.command.rollout",
                    "sharing.download.job",
                    "sharing.tree.share",
                    "content.tree.scan",
                    "content.tree",
                    "content.store",
                    "sharing.offer",
                    "content.hash"),
            topic("download", "content.tree", "cli.shell", "sharing.download.job", "content.store", "peer.transfer"),
            topic("search", "content.tree", "cli.shell", "sharing.people"),
            topic("people", "cli.shell"),
            topic("hub", "cli.command.rollout", "gateway.hub", "content.tree"),
            topic("subscribe", "fleet.subscription"),
            topic("help"),
            topic("service", "gateway.hub"),
            topic("shell", "cli.command.download", "cli.command.people", "cli.shell", "content.store"));

    /** Compares files' times with now, which is no input of hashing but a guard around it. */
    private static final String WAITS_FOR_FILE_TIMES = ROOT + ".content.hash.ChangeGuard";

    /** Chooses between two ways to the same hash by their speed. */
    private static final String MEASURES_HASHING = ROOT + ".content.hash.LaneTrial";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    @Test
    void packagesUseOnlyWhatTheListAllows() {
        Set<String> forbidden = new TreeSet<>();
        for (JavaClass origin : CLASSES) {
            for (Dependency dependency : origin.getDirectDependenciesFromSelf()) {
                String from = packageOf(origin);
                String to = packageOf(dependency.getTargetClass());
                if (to == null
                        || to.equals(from)
                        || Set.of("base.text", "base.libc").contains(to)
                        || from.equals("cli")) continue;
                if (!ARROWS.getOrDefault(from, Set.of()).contains(to))
                    forbidden.add(from + " -> " + to + ": " + dependency);
            }
        }
        assertThat(forbidden).isEmpty();
    }

    @Test
    void everyPackageIsInTheList() {
        Set<String> unknown = new TreeSet<>();
        for (JavaClass known : CLASSES) {
            String name = packageOf(known);
            if (!name.equals("cli") && !ARROWS.containsKey(name)) unknown.add(name);
        }
        assertThat(unknown).isEmpty();
    }

    @Test
    void noPackagesUseEachOtherInACycle() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void onlyTheClientsOfTrackerAndHubKnowOkHttp() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + ".tracker..", ROOT + ".gateway.hub..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("okhttp3..", "okio.."))
                .check(CLASSES);
    }

    @Test
    void onlyTheCommandLineKnowsPicocli() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".cli..")
                .should()
                .dependOnClassesThat(resideInAPackage("picocli.."))
                .check(CLASSES);
    }

    @Test
    void onlyPackagesThatServeHttpKnowTheHttpServer() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + ".app.localapi..",
                        ROOT + ".app.page..",
                        ROOT + ".gateway.http..",
                        ROOT + ".gateway.cache..",
                        ROOT + ".fleet.metrics..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.javalin..", "org.eclipse.jetty.."))
                .check(CLASSES);
    }

    @Test
    void onlyTheShellAndTextKnowJline() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + ".cli.shell..", ROOT + ".base.text..")
                .should()
                .dependOnClassesThat(resideInAPackage("org.jline.."))
                .check(CLASSES);
    }

    @Test
    void onlyTheTransportsAndTheLocalApiOpenSockets() {
        DescribedPredicate<JavaClass> sockets = assignableTo(java.net.Socket.class)
                .or(assignableTo(java.net.ServerSocket.class))
                .or(assignableTo(java.net.DatagramSocket.class))
                .or(assignableTo(java.nio.channels.NetworkChannel.class))
                .as("sockets");
        DescribedPredicate<JavaAccess<?>> useOfSockets =
                DescribedPredicate.describe("use of sockets", access -> sockets.test(access.getTargetOwner()));
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + ".peer.transport.tcp..", ROOT + ".peer.transport.udp..", ROOT + ".app.localapi..")
                .and()
                .doNotHaveFullyQualifiedName(ROOT + ".tracker.TrackerProxy$DirectSockets")
                .should()
                .accessTargetWhere(useOfSockets)
                .check(CLASSES);
    }

    @Test
    void thePurePackagesHaveNoClockAndNoChance() {
        Set<String> forbidden = Set.of(
                "java.lang.System.nanoTime()",
                "java.lang.System.currentTimeMillis()",
                "java.lang.Math.random()",
                "java.time.Instant.now()",
                "java.time.Clock.systemUTC()",
                "java.util.UUID.randomUUID()",
                "java.util.Random.<init>()",
                "java.util.SplittableRandom.<init>()",
                "java.util.concurrent.ThreadLocalRandom.current()",
                "java.security.SecureRandom.<init>()",
                "java.util.random.RandomGenerator.getDefault()",
                "dev.fileswarm.agent.base.time.Clock.system()");
        DescribedPredicate<JavaAccess<?>> clockOrChance = DescribedPredicate.describe(
                "use of a clock, of chance, or of threads that wait",
                access -> forbidden.contains(access.getTarget().getFullName())
                        || access.getTarget().getFullName().startsWith("java.lang.Thread.sleep"));
        noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + ".peer.session..",
                        ROOT + ".peer.selection..",
                        ROOT + ".swarm.diagnosis..",
                        ROOT + ".peer.wire..",
                        ROOT + ".base.model..",
                        ROOT + ".content.hash..")
                .and()
                .doNotHaveFullyQualifiedName(WAITS_FOR_FILE_TIMES)
                .and()
                .doNotHaveFullyQualifiedName(MEASURES_HASHING)
                .should()
                .accessTargetWhere(clockOrChance)
                .check(CLASSES);
    }

    /** A package of commands, and what it may use besides {@link #BELOW_COMMANDS}. */
    private static Map.Entry<String, Set<String>> topic(String name, String... more) {
        Set<String> allowed = new TreeSet<>(BELOW_COMMANDS);
        allowed.addAll(Set.of(more));
        return Map.entry("cli.command." + name, allowed);
    }

    /** The package's name below the root; null outside of it. */
    private static String packageOf(JavaClass type) {
        String name = type.getBaseComponentType().getPackageName();
        return name.startsWith(ROOT + ".") ? name.substring(ROOT.length() + 1) : null;
    }
}
