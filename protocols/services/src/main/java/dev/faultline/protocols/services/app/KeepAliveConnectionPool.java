package dev.faultline.protocols.services.app;

import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Pick;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keep-alive: a request takes the connection that became idle last, whether or not its pod is still
 * among the endpoints (kubernetes#43576). Only a new connection is balanced by the policy.
 */
final class KeepAliveConnectionPool implements Policy {

  /** As {@code MaxIdleConns} of Go's default HTTP transport. */
  private static final int MAX_IDLE = 100;

  private final Policy policy;
  private final Deque<Host> idle = new ArrayDeque<>();

  /** The pods that close each connection after its response; never iterated. */
  private final Set<NodeId> closing = new HashSet<>();

  KeepAliveConnectionPool(Policy policy) {
    this.policy = policy;
  }

  @Override
  public Host pick(Pick pick) {
    return pick.attempt() == 0 && !idle.isEmpty() ? idle.removeLast() : policy.pick(pick);
  }

  @Override
  public void ended(Host host, Status status, long latencyNanos, long nowNanos) {
    policy.ended(host, status, latencyNanos, nowNanos);
  }

  /** Returns the pod of the connection that is reused next, or no pod. */
  List<Host> next() {
    return idle.isEmpty() ? List.of() : List.of(idle.getLast());
  }

  /** Keeps the connection of an attempt if the pod has responded on it. */
  void attemptEnded(Host host, Answer answer) {
    boolean hasResponded =
        answer == Answer.SERVED || answer == Answer.ERROR || answer == Answer.QUEUE_FULL;
    if (hasResponded && !closing.contains(host.id())) {
      idle.add(host);
      if (idle.size() > MAX_IDLE) {
        idle.removeFirst();
      }
    } else if (answer == Answer.REFUSED) {
      close(host.id());
    }
  }

  void goAway(NodeId pod) {
    closing.add(pod);
    close(pod);
  }

  /** Handles the end of a pod's process. Its next process keeps connections alive again. */
  void reset(NodeId pod) {
    closing.remove(pod);
    close(pod);
  }

  private void close(NodeId pod) {
    idle.removeIf(host -> host.id().equals(pod));
  }
}
