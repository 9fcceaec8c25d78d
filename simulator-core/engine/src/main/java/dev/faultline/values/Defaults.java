package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Marks the constant that holds the default values of a record nested in a configuration. Such a
 * record is called a section; an optional section may also be written as {@code true} or {@code
 * false}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@API(status = API.Status.STABLE)
public @interface Defaults {}
