package dev.faultline.network;

import dev.faultline.random.Distribution;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;

/**
 * The behaviour of one direction of a link.
 *
 * @param latency the one-way latency
 * @param loss the fraction of messages lost
 * @param duplicate the fraction of messages delivered twice; the copy has its own latency
 * @param corrupt the fraction of messages corrupted in transit
 * @param burst additional loss in bursts
 * @param fifo whether order is kept and a crash of either end drops the messages in flight
 * @param bandwidth the limit for {@link Sized} messages; empty for none
 */
public record LinkSettings(
    Distribution latency,
    Share loss,
    Share duplicate,
    Share corrupt,
    Optional<BurstLoss> burst,
    boolean fifo,
    Optional<Bandwidth> bandwidth) {
  /** A fault-free link with a latency of 1 ms. */
  public static final LinkSettings CALM = calm(new Distribution.Constant(Duration.ofMillis(1)));

  /** Returns a faultless link with this latency. */
  public static LinkSettings calm(Distribution latency) {
    return new LinkSettings(
        latency, Share.NONE, Share.NONE, Share.NONE, Optional.empty(), false, Optional.empty());
  }
}
