package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a setting that describes the service offered to clients, not the protocol's algorithm. When
 * a scenario is compared across protocols, the setting's value is passed on to every protocol that
 * also has this setting.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface ServiceSetting {}
