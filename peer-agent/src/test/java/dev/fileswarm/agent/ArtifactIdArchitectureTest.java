package dev.fileswarm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only {@link ArtifactId} decides which names are the same artifact. */
class ArtifactIdArchitectureTest {
    private static final Set<String> NAME_TYPES =
            Set.of(ArtifactId.class.getName(), ArtifactName.class.getName(), Reference.class.getName());
    private static final Set<String> FOLDING_METHODS =
            Set.of("toLowerCase", "toUpperCase", "equalsIgnoreCase", "compareToIgnoreCase", "CASE_INSENSITIVE_ORDER");

    @Test
    void noClassHoldsAnArtifactAsText() {
        Stream<String> holders = ArchitectureTest.CLASSES.stream()
                // Reflection cannot load the classes that hash with vectors.
                .filter(type -> !type.getPackageName().endsWith(".content.hash"))
                .filter(type -> type.getMembers().stream().anyMatch(ArtifactIdArchitectureTest::isArtifactAsText))
                .map(JavaClass::getName)
                .map(name -> name.substring(name.lastIndexOf('.') + 1));

        assertThat(holders)
                .as("classes with a String named artifact; use ArtifactId")
                .containsExactlyInAnyOrder(
                        // What a user has typed, before it is parsed.
                        "GuestLinkRequest",
                        "SharingRoutes$Removal",
                        // What a subscription follows, which may be a pattern.
                        "SubscriptionStatus",
                        "SubscriptionRoutes$Followed",
                        // A stored line, which 0.8.0 may have labelled with a namesake.
                        "HistoryLog$Line");
    }

    @Test
    void noMethodFoldsTheCaseOfAnArtifactsName() {
        Stream<String> methods = ArchitectureTest.CLASSES.stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(code -> readsAName(code) && foldsCase(code))
                .map(code -> code.getOwner().getSimpleName() + "." + code.getName());

        assertThat(methods)
                .as("methods that fold case beside an artifact's name; compare ArtifactIds, or use canonical()")
                .containsExactlyInAnyOrder(
                        // These fold the name of a machine, and never that of the artifact.
                        "Buckets.versionCounts",
                        "HistoryFolders.pathOf",
                        "LostVersions.examineCopies",
                        "PrivateOffers.isOwnOffer",
                        "SyncControls.members",
                        "SyncControls.remove",
                        "SyncStart.addMembers",
                        "TagComparison.buildingOn",
                        "TreePublisher.publishTo",
                        "VersionHistory.carryOver",
                        // The hub ignores the case of a repository's id.
                        "HubRepository.artifactName");
    }

    private static boolean isArtifactAsText(JavaMember member) {
        return switch (member) {
            case JavaField field ->
                isArtifactAsText(field.getName(), field.reflect().getType());
            case JavaMethod method ->
                isArtifactAsText(method.getName(), method.reflect().getReturnType())
                        || takesArtifactAsText(method.reflect());
            case JavaConstructor constructor -> takesArtifactAsText(constructor.reflect());
            default -> false;
        };
    }

    private static boolean takesArtifactAsText(Executable code) {
        return Arrays.stream(code.getParameters())
                .anyMatch(parameter -> isArtifactAsText(parameter.getName(), parameter.getType()));
    }

    private static boolean isArtifactAsText(String name, Class<?> type) {
        return type == String.class && name.equals("artifact");
    }

    private static boolean readsAName(JavaCodeUnit code) {
        return code.getAccessesFromSelf().stream()
                .anyMatch(access -> NAME_TYPES.contains(access.getTargetOwner().getName()));
    }

    private static boolean foldsCase(JavaCodeUnit code) {
        return code.getAccessesFromSelf().stream().anyMatch(ArtifactIdArchitectureTest::foldsCase);
    }

    private static boolean foldsCase(JavaAccess<?> access) {
        return access.getTargetOwner().isEquivalentTo(PeerName.class)
                ? access.getName().equals("lowerCase")
                : access.getTargetOwner().isEquivalentTo(String.class) && FOLDING_METHODS.contains(access.getName());
    }
}
