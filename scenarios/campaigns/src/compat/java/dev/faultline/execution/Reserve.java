package dev.faultline.execution;

/**
 * @deprecated Use {@link MemoryReserve}.
 */
@Deprecated
public final class Reserve extends MemoryReserve {}
