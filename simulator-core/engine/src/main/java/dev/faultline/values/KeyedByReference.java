package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record of settings for something that is declared elsewhere, such as the service that is
 * called. A key in a map of such records declares no name, so an override may add one; the protocol
 * must reject a key that refers to nothing.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface KeyedByReference {}
