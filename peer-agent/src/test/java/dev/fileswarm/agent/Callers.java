package dev.fileswarm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the agent's classes that use a method, for rules that name each exception with its reason. */
@NullMarked
final class Callers {
    /** By the name of the member. */
    private static final Map<String, List<JavaAccess<?>>> ACCESSES = ArchitectureTest.CLASSES.stream()
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .collect(Collectors.groupingBy(access -> access.getTargetOwner().getName() + "." + access.getName()));

    private Callers() {}

    /**
     * Returns the simple names of the top-level classes that call or refer to a member.
     *
     * @param members a regular expression for names such as {@code java.nio.file.Files.move}
     */
    static Set<String> of(String members) {
        Predicate<String> isWanted = Pattern.compile(members).asMatchPredicate();
        return ACCESSES.entrySet().stream()
                .filter(member -> isWanted.test(member.getKey()))
                .flatMap(member -> member.getValue().stream())
                .map(JavaAccess::getOriginOwner)
                .map(caller -> caller.getName().replaceAll(".*\\.|\\$.*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Asserts that the callers are exactly the listed ones. Each key holds names, and its value says why they may call. */
    static void assertExactly(String members, String rule, Map<String, String> reasons) {
        assertThat(of(members))
                .as(rule)
                .containsExactlyInAnyOrderElementsOf(reasons.keySet().stream()
                        .flatMap(names -> Stream.of(names.split(" ")))
                        .toList());
    }
}
