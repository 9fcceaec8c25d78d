package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A host as the sender of attempts uses it. Two instances may stand for the same host. */
interface Upstream extends Host {
  /** Opens an attempt, with a sequence number that no earlier attempt to this host had. */
  RequestAttempt begin(
      long now, long timeoutNanos, Consumer<Answer> done, @Nullable RequestAttempt earlier);

  /** Returns the attempt with this sequence number, or null if it has ended. */
  @Nullable RequestAttempt find(long number);

  /** Returns the open attempts in the order in which they were sent. */
  List<RequestAttempt> openAttempts();

  void end(RequestAttempt attempt, Status status, long latencyNanos, long now);
}
