package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Marks the constant of a record inside a configuration that has the values of keys that are left
 * out. Such a record is a section; an optional one may also be written as {@code true} or {@code
 * false}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@API(status = API.Status.STABLE)
public @interface Defaults {}
