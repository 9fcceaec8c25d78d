package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Status;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A call that was sent, and is neither answered nor given up. Times are on the sender's clock. */
final class Attempt {
  final Upstream upstream;
  final long sequence;
  final long sentNanos;
  final long deadlineNanos;
  final Consumer<Status> done;

  // Its neighbours in Deadlines.
  @Nullable Attempt sooner;
  @Nullable Attempt later;

  Attempt(
      Upstream upstream, long sequence, long sentNanos, long deadlineNanos, Consumer<Status> done) {
    this.upstream = upstream;
    this.sequence = sequence;
    this.sentNanos = sentNanos;
    this.deadlineNanos = deadlineNanos;
    this.done = done;
  }
}
