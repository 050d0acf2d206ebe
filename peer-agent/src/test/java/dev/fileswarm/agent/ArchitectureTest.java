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
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.rollout.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The borders between the agent's packages. */
@Order(1) // among the longest classes, so it starts first
public class ArchitectureTest {
    static final String ROOT = "dev.fileswarm.agent";

    /** Lowest first. A layer may use only those before it. */
    private static final List<String> LAYERS = List.of(
            "base",
            "platform",
            "content",
            "peer",
            "tracker",
            "swarm",
            "service",
            "connectivity",
            "people",
            "offer",
            "artifact",
            "folder",
            "push",
            "history",
            "download",
            "mount",
            "bucket",
            "sync",
            "watch",
            "fleet",
            "gateway",
            "huggingface",
            "app",
            "cli");

    /** The layers from {@code connectivity} to {@code watch}, which implement {@code service}. */
    private static final String FEATURES =
            "connectivity people offer artifact folder push history download mount bucket sync watch";

    /** The same order within {@code cli}, whose root package comes last. */
    private static final List<String> CLI_LAYERS =
            List.of("shell", "demo", "process", "values", "output", "home", "access", "warm", "failure", "command", "");

    /** Compares files' times with now, which is no input of hashing but a guard around it. */
    private static final String WAITS_FOR_FILE_TIMES = ROOT + ".content.hash.ChangeGuard";

    /** Chooses between two ways to the same hash by their speed. */
    private static final String MEASURES_HASHING = ROOT + ".content.hash.LaneTrial";

    /** The agent's classes, which take seconds to read. The tests of single rules share them. */
    public static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    @Test
    void layersUseOnlyLowerLayers() {
        assertOrder(ROOT, LAYERS);
        assertOrder(ROOT + ".cli", CLI_LAYERS);
    }

    @Test
    void everyLayerDescribesItself() {
        Path sources = Path.of("src/main/java", ROOT.replace('.', '/'));
        for (String layer : LAYERS)
            assertThat(sources.resolve(layer, "package-info.java")).content().startsWith("/**");
    }

    /** Borders that the order alone would leave open. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            peer tracker                            | content
            tracker                                 | peer
            swarm                                   | tracker
            peer.wire peer.session peer.selection   | peer.transport base.time
            peer.transfer                           | peer.transport.tcp peer.transport.udp
            swarm.diagnosis                         | content peer base.time
            swarm.download.engine                   | content.tree swarm.library peer.transport
            service fleet gateway huggingface       | swarm.download.engine
            fleet app.page app.localapi             | peer swarm
            fleet.attach fleet.hook fleet.serving   | tracker FEATURES fleet.subscription
            fleet.subscription.state                | content FEATURES base.time fleet.attach fleet.hook fleet.serving
            folder.working                          | folder.served
            bucket                                  | download
            sync watch fleet gateway                | mount
            gateway huggingface                     | fleet bucket.archive bucket.s3 bucket.imports.prefix
            app.page app.localapi                   | tracker FEATURES fleet gateway huggingface
            cli                                     | swarm peer.wire peer.session
            cli.shell                               | content peer tracker service FEATURES fleet gateway huggingface app
            """)
    void packagesDoNotKnow(String packages, String unknown) {
        noClasses()
                .that()
                .resideInAnyPackage(patterns(packages))
                .should()
                .dependOnClassesThat(resideInAnyPackage(patterns(unknown)))
                .check(CLASSES);
    }

    @Test
    void whatImportsShareDoesNotKnowBuckets() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".bucket.imports")
                .should()
                .dependOnClassesThat(resideInAnyPackage(patterns("bucket.archive bucket.s3")))
                .check(CLASSES);
    }

    @Test
    void noPackagesUseEachOtherInACycle() {
        slices().assignedFrom(new Packages()).should().beFreeOfCycles().check(CLASSES);
    }

    /** A slice for each package. ArchUnit's {@code matching} would compile its pattern again for every dependency. */
    private record Packages() implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getPackageName();
            return name.startsWith(ROOT + ".") ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the agent's packages";
        }
    }

    /** Every other class can fail only with an {@code ErrorCode}. */
    @Test
    void onlyRelaysAndTheGatewaysAnswersGiveACodeAsText() {
        assertThat(callers(AgentException.class, "relayed("))
                .containsOnly("TrackerProblems", "StreamFormat$Failure", "ConfiguredLimits");
        assertThat(callers(CommandFailure.class, "relayed(")).containsOnly("TrackerFailures", "RolloutFailures");
        assertThat(callers(AgentException.class, "<init>(" + AgentException.Kind.class.getName()))
                .containsOnly("Refusal", "NotFoundException", "MirrorException", "HubRefusalException");
        assertThat(callers(SourceProblem.class, "<init>(")).isEmpty();
    }

    @Test
    void onlyTheS3ClientKnowsTheAwsSdk() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".bucket.s3.sdk")
                .should()
                .dependOnClassesThat(resideInAnyPackage("software.amazon..", ROOT + ".bucket.s3.sdk"))
                .check(CLASSES);
    }

    @Test
    void onlyTheHttpClientsKnowOkHttp() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + ".tracker..",
                        ROOT + ".huggingface.client..",
                        ROOT + ".bucket.http..",
                        ROOT + ".bucket.s3..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("okhttp3..", "okio.."))
                .check(CLASSES);
    }

    @Test
    void onlyMountsKnowFuse() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".mount")
                .should()
                .dependOnClassesThat(resideInAPackage("org.cryptomator.jfuse.."))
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
                        ROOT + ".huggingface.api..",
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
    void onlyTheTransportsAndLocalChannelsOpenSockets() {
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
                        ROOT + ".peer.transport.tcp..",
                        ROOT + ".peer.transport.udp..",
                        ROOT + ".platform.net..",
                        ROOT + ".app.localapi..",
                        ROOT + ".cli.warm..",
                        ROOT + ".fleet.attach..")
                .and()
                .doNotHaveFullyQualifiedName(ROOT + ".tracker.http.TrackerSockets")
                .and()
                .doNotHaveFullyQualifiedName(ROOT + ".fleet.serving.CheckRequest")
                .and()
                .doNotHaveFullyQualifiedName(ROOT + ".fleet.serving.ServerPorts")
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
                        ROOT + ".sync.table..",
                        ROOT + ".sync.plan..",
                        ROOT + ".sync.state..",
                        ROOT + ".fleet.subscription.state..",
                        ROOT + ".fleet.serving.state..",
                        ROOT + ".fleet.attach.state..",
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

    private static Stream<String> callers(Class<?> type, String signatureStart) {
        return CLASSES.get(type).getAccessesToSelf().stream()
                .filter(access -> access.getTarget().getFullName().contains("." + signatureStart))
                .map(JavaAccess::getOriginOwner)
                .filter(caller -> !caller.isEquivalentTo(type))
                .map(caller ->
                        caller.getName().substring(caller.getPackageName().length() + 1));
    }

    private static void assertOrder(String parent, List<String> layers) {
        Set<String> found = new TreeSet<>();
        Set<Dependency> upward = new TreeSet<>();
        for (JavaClass origin : CLASSES.that(resideInAPackage(parent + ".."))) {
            String from = layerOf(origin, parent).orElseThrow();
            found.add(from);
            for (Dependency dependency : origin.getDirectDependenciesFromSelf()) {
                int to = layerOf(dependency.getTargetClass(), parent)
                        .map(layers::indexOf)
                        .orElse(-1);
                if (to > layers.indexOf(from)) upward.add(dependency);
            }
        }
        assertThat(found).as("the packages in %s", parent).hasSameElementsAs(layers);
        assertThat(upward).as("uses of a higher layer").isEmpty();
    }

    /** The name of the parent's subpackage that holds a class: "" in the parent itself, and none outside it. */
    private static Optional<String> layerOf(JavaClass type, String parent) {
        String name = type.getBaseComponentType().getPackageName() + ".";
        if (!name.startsWith(parent + ".")) return Optional.empty();
        return Optional.of(name.substring(parent.length() + 1).split("[.]", -1)[0]);
    }

    private static String[] patterns(String packages) {
        List<String> names = Stream.of(packages.replace("FEATURES", FEATURES).split(" "))
                .map(name -> ROOT + "." + name)
                .toList();
        assertThat(names).allMatch(CLASSES::containPackage, "exists");
        return names.stream().map(name -> name + "..").toArray(String[]::new);
    }
}
