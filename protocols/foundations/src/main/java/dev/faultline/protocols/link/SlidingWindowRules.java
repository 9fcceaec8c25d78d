package dev.faultline.protocols.link;

import dev.faultline.values.Drift;
import java.time.Duration;

/** The rules that keep sequence numbers unambiguous. A flaw overrides one of them. */
public class SlidingWindowRules {
  /** The clock drift that {@link #reuseDelay} allows for. */
  public static final Drift MAX_DRIFT = Drift.parse("10%");

  /**
   * The send and receive windows together must fit into the sequence space. Otherwise, after lost
   * acknowledgements, a retransmission has a number that the receiver expects for a new frame.
   */
  public int maxWindow(LinkConfig config) {
    return config.isSelective() ? config.sequenceSpace() / 2 : config.sequenceSpace() - 1;
  }

  /**
   * If frames can be reordered, an acknowledged number is reserved until all copies of its frame,
   * and then their acknowledgements, have expired: for two lifetimes, even on a fast clock.
   */
  public Duration reuseDelay(LinkConfig config) {
    return config.ordered() ? Duration.ZERO : config.frameLifetime().multipliedBy(22).dividedBy(10);
  }

  /**
   * A restart forgets the numbers in use, so it begins a new epoch. TCP instead keeps quiet for a
   * segment's lifetime (RFC 9293, section 3.4.2).
   */
  public int nextEpoch(int stored) {
    return stored + 1;
  }

  final int sendWindow(LinkConfig config) {
    return config.scheme() == LinkConfig.Scheme.STOP_AND_WAIT
        ? 1
        : config.window().orElse(Math.min(maxWindow(config), LinkConfig.DEFAULT_WINDOW));
  }

  /** The receiver's window lies beyond the newest frame, and must not reach a reserved number. */
  public final int usableNumbers(LinkConfig config) {
    return config.sequenceSpace() - receiveWindow(config);
  }

  final int receiveWindow(LinkConfig config) {
    return config.isSelective() ? sendWindow(config) : 1;
  }
}
