package dev.faultline.protocols.twophase;

import java.time.Duration;

/**
 * Spaces a participant's inquiries when many transactions are in doubt. Otherwise the inquiries
 * after a burst would delay the decisions that end them. Real systems avoid that by asking rarely.
 *
 * @param serviceTime the median time that a server takes for a message
 */
public record InquiryBackOff(Duration serviceTime, int participants) {
  /** For servers that handle messages in no time. */
  public static final InquiryBackOff NONE = new InquiryBackOff(Duration.ZERO, 0);

  /** So few in doubt are the usual effect of a crash, and no sign of an overload. */
  private static final int FEW = 4;

  /** The recovery phase needs a limit on the pause. */
  private static final int MAX_SERVICE_TIMES = 1000;

  /**
   * Returns the least time between two inquiries about one transaction, so that those of all
   * participants take about a tenth of the coordinator's time. With few transactions in doubt, the
   * pause doubles up to that time.
   *
   * @param waitedNanos the time from the vote to the latest inquiry
   */
  long pauseNanos(int inDoubt, long waitedNanos) {
    long pause = serviceTime.toNanos() * Math.min(10L * participants * inDoubt, MAX_SERVICE_TIMES);
    return inDoubt > FEW ? pause : Math.min(pause, waitedNanos);
  }

  public Duration longestPause() {
    return serviceTime.multipliedBy(MAX_SERVICE_TIMES);
  }
}
