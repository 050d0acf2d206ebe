package dev.fileswarm.endtoend;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a costly class that runs only when every command is a process: under {@code -Plong}, and in CI's stage {@code processes}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@Tag("processes")
@EnabledIfSystemProperty(
        named = "fileswarm.processes",
        matches = "true",
        disabledReason = "needs -Plong or -Dlauncher.always=true")
@interface WithProcesses {}
