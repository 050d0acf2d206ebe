package dev.fileswarm.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.cycle_detection.Cycle;
import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Edge;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.annotation.TypeAlias;
import org.springframework.modulith.core.ApplicationModules;

/** Packages use what their package-info allows, and nothing goes round in a circle. */
class ModularityTest {
    private static final ApplicationModules MODULES = ApplicationModules.of(TrackerApplication.class);

    /** The tracker's classes, which take seconds to read. Spring Modulith has read them already. */
    static final Set<JavaClass> CLASSES = MODULES.getRootPackages().getFirst().stream()
            .findAny()
            .orElseThrow()
            .getPackage()
            .getClassesInPackageTree();

    @Test
    void every_package_keeps_to_its_arrows() {
        MODULES.verify();
    }

    /** {@code peer} is an open module, so Spring Modulith does not look inside it. */
    @Test
    void the_packages_of_peer_have_no_cycle_and_keep_their_storage_to_themselves() {
        List<Dependency> dependencies = CLASSES.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .toList();
        Set<String> packages = CLASSES.stream()
                .map(JavaClass::getPackageName)
                .filter(name -> name.startsWith("dev.fileswarm.tracker."))
                .collect(Collectors.toSet());
        List<Use> uses = dependencies.stream()
                .map(Use::new)
                .distinct()
                .filter(use -> !use.getOrigin().equals(use.getTarget()))
                .filter(use -> packages.contains(use.getOrigin()) && packages.contains(use.getTarget()))
                .toList();
        Pattern storage = Pattern.compile(".*[.]tracker[.]peer[.].*(Document|Store|Tokens|Presence)");

        assertThat(CycleDetector.detectCycles(packages, uses))
                .extracting(Cycle::getEdges)
                .as("cycles")
                .isEmpty();
        assertThat(dependencies)
                .filteredOn(
                        dependency -> !dependency.getOriginClass().getName().startsWith("dev.fileswarm.tracker.peer."))
                .filteredOn(dependency ->
                        storage.matcher(dependency.getTargetClass().getName()).matches())
                .as("uses of the storage of peer from outside")
                .isEmpty();
    }

    /** One package uses another one. */
    private record Use(String getOrigin, String getTarget) implements Edge<String> {
        Use(Dependency dependency) {
            this(
                    dependency.getOriginClass().getPackageName(),
                    dependency.getTargetClass().getPackageName());
        }
    }

    /** Spring Data stores the name of a document's class, so a class that moves needs an alias. */
    @ParameterizedTest
    @EnumSource
    void documents_keep_the_type_names_that_a_release_stored(ReleasedTracker release) throws IOException {
        List<String> names = CLASSES.stream()
                .map(type -> type.tryGetAnnotationOfType(TypeAlias.class)
                        .map(TypeAlias::value)
                        .orElse(type.getName()))
                .toList();
        assertThat(release.collections().values().stream()
                        .flatMap(dump -> dump.asDocument().getArray("documents").stream())
                        .map(BsonValue::asDocument)
                        .filter(document -> document.containsKey("_class"))
                        .map(document -> document.getString("_class").getValue()))
                .isNotEmpty()
                .allMatch(names::contains);
    }
}
