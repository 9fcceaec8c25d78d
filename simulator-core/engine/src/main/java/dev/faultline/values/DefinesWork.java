package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Marks a setting that says what work an operation is, such as its processing time, and not how the
 * system does that work. It may be at any depth of a configuration. Runs that differ in such a
 * setting do different work, so a comparison says so and names no winner.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
@API(status = API.Status.STABLE)
public @interface DefinesWork {}
