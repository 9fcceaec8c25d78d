package dev.faultline.protocols.balancer;

import dev.faultline.values.NodeId;

/**
 * Puts the attempts of an {@link RequestAttemptSender} on the wire, in the messages of some
 * protocol.
 *
 * @param <R> a request
 */
public interface AttemptTransport<R> {

  /** Returns the hash by which key-based policies pick a host. */
  long key(R request);

  /** Asks a host for a connection for an attempt; called only if there is a connect timeout. */
  default void connect(NodeId to, long sequence) {
    throw new UnsupportedOperationException(getClass().getName() + " has no handshake");
  }

  /**
   * Sends an attempt.
   *
   * @param sequence differs from that of this sender's earlier attempts to the host
   * @param number identifies the attempt within its request
   */
  void send(NodeId to, R request, long sequence, int number, long timeoutNanos);

  /** Tells a host that an attempt is no longer needed. */
  void cancel(NodeId to, long sequence);

  /** Called when an attempt has ended other than by cancellation. */
  default void ended(NodeId to, long sequence, Answer answer) {}

  /** Called when a request has been sent again; its attempts count from 1. */
  default void repeated(R request, int attempt) {}
}
