package dev.faultline.network;

import org.apiguardian.api.API;

/**
 * A message with which a protocol opens a new connection to a node. All connections between two
 * nodes share one simulated TCP connection. A real new connection would not wait behind the
 * retransmissions of an old one, so sending this message resets the backoff in both directions.
 */
@API(status = API.Status.STABLE)
public interface Handshake {}
