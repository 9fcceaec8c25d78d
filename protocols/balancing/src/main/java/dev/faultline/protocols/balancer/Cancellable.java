package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.BalancerMessage.Cancel;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The calls that a node is busy with, for their senders to cancel. Where nobody hedges, nobody
 * cancels, and none is kept.
 *
 * @param <T> what the node has for each
 */
final class Cancellable<T> {
  private final boolean isNeeded;

  /** Looked up, never iterated. */
  private final Map<CallId, T> calls = new HashMap<>();

  Cancellable(BalancerConfig config) {
    this.isNeeded =
        config.clientCalls().hedging().isPresent() || config.balancerCalls().hedging().isPresent();
  }

  void add(NodeId from, Call call, T work) {
    if (isNeeded) {
      calls.put(call.id(from), work);
    }
  }

  void remove(NodeId from, Call call) {
    if (isNeeded) {
      calls.remove(call.id(from));
    }
  }

  /** Empty where the call has ended, or has not come yet. */
  Optional<T> cancel(NodeId from, Cancel cancel) {
    return Optional.ofNullable(calls.remove(cancel.id(from)));
  }

  /** Of a call that was added and not removed. */
  boolean wasCancelled(NodeId from, Call call) {
    return isNeeded && !calls.containsKey(call.id(from));
  }
}
