package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.BalancerMessage.Cancel;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks a node's open calls, each with a state {@code T}, so that senders can cancel them. Only
 * hedging cancels calls, so nothing is stored if hedging is off.
 */
final class CancellableCallTracker<T> {
  private final boolean isNeeded;

  /** The state of each open call; never iterated. */
  private final Map<CallId, T> calls = new HashMap<>();

  CancellableCallTracker(BalancerConfig config) {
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

  /** Returns whether a call was cancelled; valid only between {@link #add} and {@link #remove}. */
  boolean wasCancelled(NodeId from, Call call) {
    return isNeeded && !calls.containsKey(call.id(from));
  }
}
