package dev.faultline.network;

import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.RandomValues;
import dev.faultline.values.Hash;

/**
 * Turns loss into delay for a system that has a TCP connection for each request, so that a lost
 * message holds up no other. As with every loss, the outcome is decided when the message is sent.
 */
record Retransmissions(Choices choices, BurstLossState bursts) {
  static final long NEVER = -1;

  /** As many as Linux's {@code tcp_syn_retries}; the last is sent after about 13 s. */
  private static final int MAX_RETRANSMISSIONS = 6;

  /**
   * Returns the time until a lost message is retransmitted with success, or {@link #NEVER}.
   *
   * @param loss the probability that a transmission is lost outside a burst
   */
  long delay(Link link, double loss, long roundTripNanos, long who, long now, int ordinal) {
    long delay = 0;
    for (int i = 0; i < MAX_RETRANSMISSIONS; i++) {
      delay += (TcpSocket.MIN_RTO + roundTripNanos) << i;
      BurstLoss burst = link.burst;
      double inBurst =
          burst != null && bursts.willBeBad(who, burst, now + delay) ? burst.loss().value() : 0;
      long bits = choices.bits(Decision.LOSS, Hash.combine(who, i + 1), now, ordinal);
      if (!RandomValues.chance(bits, 1 - (1 - loss) * (1 - inBurst))) {
        return delay;
      }
    }
    return NEVER;
  }
}
