package dev.faultline.network;

/**
 * A message that only tests whether it can be reached, as a TCP handshake does. If its process is
 * hung or busy, the kernel of its machine answers, which the sender sees as a refusal.
 */
public interface HandshakeMessage {
  /** Returns the message in the kernel's answer; another one tells it from a true refusal. */
  default Object accepted() {
    return this;
  }
}
