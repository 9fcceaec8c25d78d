package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.BalancerMessage.Cancel;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks a node's open calls so that their senders can cancel them. Only hedging cancels calls, so
 * nothing is stored without it.
 *
 * @param <T> the node's state for each call
 */
final class CancellableCalls<T> {
  private final boolean isNeeded;

  /** The state of each open call. The map is never iterated, so its order cannot affect a run. */
  private final Map<CallId, T> calls = new HashMap<>();

  CancellableCalls(BalancerConfig config) {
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

  /** Removes and returns the call's state; empty if the call has ended or not yet arrived. */
  Optional<T> cancel(NodeId from, Cancel cancel) {
    return Optional.ofNullable(calls.remove(cancel.id(from)));
  }

  /** Returns whether a call was cancelled. It must have been added and not removed. */
  boolean wasCancelled(NodeId from, Call call) {
    return isNeeded && !calls.containsKey(call.id(from));
  }
}
