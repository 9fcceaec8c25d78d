package dev.faultline.protocols.balancer;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One attempt of a request that has been sent. Times are on the sender's clock. */
final class RequestAttempt {
  final Upstream upstream;
  final long sequence;
  final long sentNanos;
  final Consumer<Answer> done;

  /** Set again when a new connection is established, because the timeout starts only then. */
  long deadlineNanos;

  /** The previous attempt of the same request. */
  final @Nullable RequestAttempt earlier;

  // The attempt's place in the linked list of AttemptDeadlineTracker.
  boolean isListed;
  @Nullable RequestAttempt previous;
  @Nullable RequestAttempt next;

  RequestAttempt(
      Upstream upstream,
      long sequence,
      long sentNanos,
      long deadlineNanos,
      Consumer<Answer> done,
      @Nullable RequestAttempt earlier) {
    this.upstream = upstream;
    this.sequence = sequence;
    this.sentNanos = sentNanos;
    this.deadlineNanos = deadlineNanos;
    this.done = done;
    this.earlier = earlier;
  }

  boolean isOpen() {
    return upstream.find(sequence) != null;
  }

  /** Returns whether this attempt or an earlier one went to the host. */
  boolean hasTried(Upstream host) {
    return upstream.equals(host) || (earlier != null && earlier.hasTried(host));
  }
}
