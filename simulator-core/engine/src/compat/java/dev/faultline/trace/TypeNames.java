package dev.faultline.trace;

/**
 * @deprecated Use {@link TypeNameCache}.
 */
@Deprecated
public final class TypeNames extends TypeNameCache {}
