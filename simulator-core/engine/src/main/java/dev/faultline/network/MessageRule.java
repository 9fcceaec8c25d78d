package dev.faultline.network;

import java.util.Optional;

/** Intercepts individual messages when they are sent, to drop, delay, duplicate or corrupt them. */
public interface MessageRule {
  /**
   * Returns what to do with a message, or empty to leave it alone. A rule may keep a count, and
   * remove itself from the network after its last message.
   */
  Optional<Interference> judge(Endpoint from, Endpoint to, Object message);

  /**
   * What a rule does to a message.
   *
   * @param drop whether the message is dropped
   * @param delayNanos the extra latency
   * @param copyAfterNanos the delay of a duplicate after the original; negative for none
   * @param corrupt whether one of its components is altered
   */
  record Interference(boolean drop, long delayNanos, long copyAfterNanos, boolean corrupt) {}
}
