package dev.faultline.network;

/**
 * A message that opens a connection of the protocol's own. A pair of nodes has one simulated TCP
 * connection, and a real new one would not inherit its retransmission backoff, so this ends it.
 */
public interface Handshake {}
