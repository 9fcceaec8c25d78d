package dev.faultline.execution;

/**
 * @deprecated Use {@link OutOfMemoryReserve}.
 */
@Deprecated
public final class Reserve extends OutOfMemoryReserve {}
