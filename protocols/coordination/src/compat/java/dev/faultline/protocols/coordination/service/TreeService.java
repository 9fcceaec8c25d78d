package dev.faultline.protocols.coordination.service;

/**
 * @deprecated Use {@link DataTreeService}.
 */
@Deprecated
public final class TreeService extends DataTreeService {}
