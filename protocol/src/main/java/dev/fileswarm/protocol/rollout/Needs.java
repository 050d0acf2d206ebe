package dev.fileswarm.protocol.rollout;

import dev.fileswarm.protocol.TrackerFeature;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a field of a {@link Report} that an agent leaves out unless the tracker lists the feature. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Needs {
    TrackerFeature value();
}
