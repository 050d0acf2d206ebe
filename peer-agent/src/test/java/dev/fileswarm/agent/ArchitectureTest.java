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
            "model");

    /** The one list of who may use whom; {@code cli}, the composition root, may use all, and nobody uses it. All may use {@code text} and {@code libc}. */
    private static final Map<String, Set<String>> ARROWS = Map.ofEntries(
            Map.entry("model", Set.of()),
            Map.entry("time", Set.of()),
            Map.entry("text", Set.of()),
            Map.entry("libc", Set.of()),
            Map.entry("hash", Set.of("model")),
            Map.entry("tree", Set.of("model", "hash")),
            Map.entry("tree.scan", Set.of("tree", "model", "hash")),
            Map.entry("tree.staging", Set.of("tree", "store", "hash", "model")),
            Map.entry("tree.reuse", Set.of("delta", "tree.staging", "tree", "store", "hash", "model")),
            Map.entry(
                    "tree.share",
                    Set.of(
                            "delta",
                            "library",
                            "tree.reuse",
                            "tree.staging",
                            "tree.scan",
                            "tree",
                            "artifact",
                            "people",
                            "service",
                            "serve",
                            "store",
                            "transfer",
                            "hash",
                            "model")),
            Map.entry("wire", Set.of("model")),
            Map.entry("delta", Set.of("wire", "model")),
            Map.entry("store", Set.of("model", "hash", "time")),
            Map.entry("tracker", Set.of("model", "time")),
            Map.entry("rollout", Set.of("service", "tracker", "model")),
            Map.entry("connectivity", Set.of("service", "tracker", "transfer", "wire", "model", "time")),
            Map.entry("selection", Set.of("model")),
            Map.entry("diagnosis", Set.of("model")),
            Map.entry("transport", Set.of("wire", "model", "time")),
            Map.entry("transport.tcp", Set.of("transport", "wire", "model", "time")),
            Map.entry("transport.udp", Set.of("transport", "wire", "model", "time")),
            Map.entry("session", Set.of("wire", "model")),
            Map.entry("transfer", Set.of("delta", "selection", "session", "transport", "wire", "model", "time")),
            Map.entry(
                    "download.engine",
                    Set.of("delta", "selection", "diagnosis", "store", "hash", "transfer", "wire", "model", "time")),
            Map.entry("library", Set.of("tree", "store", "hash", "transfer", "model")),
            Map.entry("serve", Set.of("library", "store", "hash", "transfer", "model", "time")),
            Map.entry("chat", Set.of("session", "transfer", "transport", "wire", "model", "time")),
            Map.entry(
                    "service",
                    Set.of(
                            "tree.scan",
                            "tree",
                            "hash",
                            "diagnosis",
                            "store",
                            "tracker",
                            "transfer",
                            "transport",
                            "model")),
            Map.entry(
                    "people",
                    Set.of("service", "chat", "store", "tracker", "transfer", "transport", "wire", "model", "time")),
            Map.entry(
                    "offer",
                    Set.of(
                            "library",
                            "service",
                            "people",
                            "serve",
                            "store",
                            "hash",
                            "tracker",
                            "transfer",
                            "model",
                            "time")),
            Map.entry(
                    "download.job",
                    Set.of(
                            "download.targets",
                            "download.engine",
                            "service",
                            "diagnosis",
                            "store",
                            "transfer",
                            "model")),
            Map.entry(
                    "download.targets",
                    Set.of(
                            "delta",
                            "library",
                            "selection",
                            "tree.share",
                            "tree.reuse",
                            "tree.staging",
                            "tree.scan",
                            "tree",
                            "service",
                            "download.engine",
                            "diagnosis",
                            "serve",
                            "store",
                            "hash",
                            "tracker",
                            "transfer",
                            "model",
                            "time")),
            Map.entry(
                    "daemon",
                    Set.of(
                            "connectivity",
                            "rollout",
                            "library",
                            "subscription",
                            "gateway",
                            "gateway.cache",
                            "gateway.hub",
                            "mirror",
                            "service",
                            "people",
                            "offer",
                            "artifact",
                            "tree.share",
                            "download.job",
                            "download.targets",
                            "download.engine",
                            "diagnosis",
                            "serve",
                            "store",
                            "tracker",
                            "transfer",
                            "transport",
                            "transport.tcp",
                            "transport.udp",
                            "model",
                            "time")),
            Map.entry("artifact", Set.of("service", "store", "tracker", "transfer", "model", "time")),
            Map.entry("hub", Set.of("tree.share", "tree.scan", "tree", "service", "store", "tracker", "model")),
            Map.entry(
                    "subscription",
                    Set.of(
                            "artifact",
                            "download.job",
                            "download.targets",
                            "tree.share",
                            "tree",
                            "hash",
                            "text",
                            "service",
                            "store",
                            "tracker",
                            "model")),
            Map.entry(
                    "mirror",
                    Set.of(
                            "artifact",
                            "gateway.cache",
                            "hub",
                            "hash",
                            "service",
                            "store",
                            "tracker",
                            "transfer",
                            "wire",
                            "model")),
            Map.entry("metrics", Set.of("service", "subscription")),
            Map.entry(
                    "gateway.cache",
                    Set.of(
                            "library",
                            "download.targets",
                            "selection",
                            "service",
                            "store",
                            "hash",
                            "transfer",
                            "model",
                            "time")),
            Map.entry(
                    "gateway.hub",
                    Set.of(
                            "gateway",
                            "gateway.cache",
                            "mirror",
                            "hub",
                            "artifact",
                            "tree",
                            "service",
                            "tracker",
                            "model",
                            "time")),
            Map.entry(
                    "gateway",
                    Set.of("tree.share", "gateway.cache", "artifact", "tree", "service", "store", "tracker", "model")),
            Map.entry("localapi", Set.of("service", "daemon", "store")),
            Map.entry("page", Set.of("localapi", "service", "tree.scan", "tree", "store", "model", "time")),
            Map.entry("shell", Set.of()),
            Map.entry("demo", Set.of("tree.scan", "store", "localapi", "service", "model")),
            Map.entry("cli.process", Set.of("model", "service", "store")),
            Map.entry("cli.values", Set.of("cli.process", "tree", "service", "model")),
            Map.entry("cli.output", Set.of("cli.values", "cli.process", "service", "model")),
            Map.entry(
                    "cli.home",
                    Set.of(
                            "cli.output",
                            "cli.values",
                            "cli.process",
                            "localapi",
                            "daemon",
                            "service",
                            "store",
                            "tracker",
                            "transport",
                            "model")),
            Map.entry(
                    "cli.access",
                    Set.of(
                            "artifact",
                            "gateway",
                            "hub",
                            "cli.home",
                            "cli.output",
                            "cli.values",
                            "cli.process",
                            "page",
                            "localapi",
                            "daemon",
                            "offer",
                            "people",
                            "service",
                            "store",
                            "tracker",
                            "transfer",
                            "transport",
                            "model")),
            Map.entry(
                    "cli.failure",
                    Set.of(
                            "tree.scan",
                            "cli.access",
                            "cli.home",
                            "cli.output",
                            "cli.values",
                            "cli.process",
                            "shell",
                            "localapi",
                            "service",
                            "store",
                            "tracker",
                            "transport",
                            "model")),
            Map.entry(
                    "cli.command",
                    Set.of("cli.access", "cli.home", "cli.output", "cli.process", "shell", "service", "tracker")),
            topic("account", "shell", "localapi", "daemon", "store", "transfer", "transport"),
            topic("admin"),
            topic("gateway", "cli.command.agent", "gateway"),
            topic(
                    "agent",
                    "transfer",
                    "gateway",
                    "metrics",
                    "demo",
                    "page",
                    "localapi",
                    "daemon",
                    "transport",
                    "transport.tcp"),
            topic("rollout", "rollout", "localapi"),
            topic(
                    "share",
                    "artifact",
                    "cli.command.rollout",
                    "download.job",
                    "tree.share",
                    "tree.scan",
                    "tree",
                    "store",
                    "offer",
                    "hash"),
            topic("download", "tree", "shell", "download.job", "store", "transfer"),
            topic("search", "tree", "shell", "people"),
            topic("people", "shell"),
            topic("hub", "cli.command.rollout", "hub", "tree"),
            topic("subscribe", "subscription"),
            topic("help"),
            topic("service", "hub"),
            topic("shell", "cli.command.download", "cli.command.people", "shell", "store"));

    /** Compares files' times with now, which is no input of hashing but a guard around it. */
    private static final String WAITS_FOR_FILE_TIMES = ROOT + ".hash.ChangeGuard";

    /** Chooses between two ways to the same hash by their speed. */
    private static final String MEASURES_HASHING = ROOT + ".hash.LaneTrial";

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
                if (to == null || to.equals(from) || Set.of("text", "libc").contains(to) || from.equals("cli"))
                    continue;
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
                .resideOutsideOfPackages(ROOT + ".tracker..", ROOT + ".hub..")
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
                        ROOT + ".localapi..", ROOT + ".page..", ROOT + ".gateway..", ROOT + ".metrics..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.javalin..", "org.eclipse.jetty.."))
                .check(CLASSES);
    }

    @Test
    void onlyTheShellAndTextKnowJline() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + ".shell..", ROOT + ".text..")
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
                .resideOutsideOfPackages(ROOT + ".transport.tcp..", ROOT + ".transport.udp..", ROOT + ".localapi..")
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
                "dev.fileswarm.agent.time.Clock.system()");
        DescribedPredicate<JavaAccess<?>> clockOrChance = DescribedPredicate.describe(
                "use of a clock, of chance, or of threads that wait",
                access -> forbidden.contains(access.getTarget().getFullName())
                        || access.getTarget().getFullName().startsWith("java.lang.Thread.sleep"));
        noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + ".session..",
                        ROOT + ".selection..",
                        ROOT + ".diagnosis..",
                        ROOT + ".wire..",
                        ROOT + ".model..",
                        ROOT + ".hash..")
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
