package dev.fileswarm.agent.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Gives some of a command's options a heading in its help. The common options belong to no group, and come first. Unlike picocli's
 * groups, this does not affect parsing, and can combine the options of several mixins.
 */
@NullMarked
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(OptionGroup.All.class)
public @interface OptionGroup {
    String title();

    /** The options' names, separated by spaces, in the order in which help lists them. */
    String options();

    /** The groups of one command. */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface All {
        OptionGroup[] value();
    }
}
