package dev.faultline.protocols.balancer;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A call that was sent. Times are on the sender's clock. */
final class Attempt {
  final Upstream upstream;
  final long sequence;
  final long sentNanos;
  final long deadlineNanos;
  final Consumer<Answer> done;

  /** The one before it of the same request. */
  final @Nullable Attempt earlier;

  // Its place in Deadlines.
  boolean isListed;
  @Nullable Attempt sooner;
  @Nullable Attempt later;

  Attempt(
      Upstream upstream,
      long sequence,
      long sentNanos,
      long deadlineNanos,
      Consumer<Answer> done,
      @Nullable Attempt earlier) {
    this.upstream = upstream;
    this.sequence = sequence;
    this.sentNanos = sentNanos;
    this.deadlineNanos = deadlineNanos;
    this.done = done;
    this.earlier = earlier;
  }

  /** Is it neither answered nor given up? */
  boolean isOpen() {
    return upstream.find(sequence) != null;
  }

  /** Did it go there, or one before it? */
  boolean hasTried(Upstream host) {
    return upstream == host || (earlier != null && earlier.hasTried(host));
  }
}
