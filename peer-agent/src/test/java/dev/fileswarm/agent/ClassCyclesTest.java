package dev.fileswarm.agent;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.fileswarm.agent.ArchitectureTest.CLASSES;
import static dev.fileswarm.agent.ArchitectureTest.ROOT;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packages whose files can be read in one order, because no two of them use each other. */
class ClassCyclesTest {
    @ParameterizedTest
    @ValueSource(strings = {"folder.served", "folder.working", "push", "watch"})
    void noClassesUseEachOtherInACycle(String name) {
        slices().assignedFrom(new TopLevelClasses(ROOT + "." + name))
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    /** A nested class counts as a part of the class around it. */
    private record TopLevelClasses(String packageName) implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getPackageName().equals(packageName)
                    ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the top-level classes of " + packageName;
        }
    }
}
