package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.calls.RetryPolicy.Failure;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The hosts of one dispatcher, and which of them may get a request. */
public interface HostSet {
  /** All of them, always. */
  static HostSet of(List<Host> hosts) {
    return (key, policy) -> policy.apply(hosts);
  }

  /**
   * Those that are healthy and preferred.
   *
   * @param hosts each at the place of its index
   */
  static HostSet of(Context<HealthMessage> context, Cluster cluster, List<Host> hosts) {
    return new WatchedHosts(context, cluster, hosts);
  }

  default void start() {}

  /**
   * Has the policy pick among those that may get a request with this key; null where none may.
   *
   * @param policy gets immutable lists that keep their identity while they are in use; it is asked
   *     again when a request spills over
   */
  @Nullable Host pick(long key, Function<List<Host>, Host> policy);

  /** For a request that has been at all hosts of the last pick: one of another zone or level. */
  default Optional<Host> elsewhere(Predicate<Host> tried) {
    return Optional.empty();
  }

  /** A call was sent. */
  default void sent(Host host, long nowNanos) {}

  /** A call has ended. */
  default void ended(Host host, Status status, long nowNanos) {}

  /** Follows {@link #ended} for a call that did not succeed, with the kind of failure. */
  default void failed(Host host, Failure failure, long nowNanos) {}

  default void receive(NodeId from, HealthMessage message) {}
}
