package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an enum whose constants select different algorithms, which need equal shares of a campaign.
 * It applies to a protocol setting that has its default value; otherwise most seeds keep the
 * scenario's value, as for any other setting.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface UniformlySampled {}
