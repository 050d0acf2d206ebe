package dev.fileswarm.agent.compatibility;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Supplies the newest release among the stories, and all releases among the slow tests. */
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@Tag("upgrades")
@Tag("story")
@ArgumentsSource(Releases.Provider.class)
@interface Releases {
    Release from() default Release.FIRST;

    final class Provider extends AnnotationBasedArgumentsProvider<Releases> {
        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, Releases releases) {
            boolean isStory = System.getProperty("fileswarm.test.tags", "").contains("story");
            List<Release> all = Stream.of(Release.values())
                    .filter(release -> release != Release.TENTH_SUPPLEMENT)
                    .toList();
            Release first = isStory ? all.getLast() : releases.from();
            return all.stream().dropWhile(release -> release != first).map(Arguments::of);
        }
    }
}
