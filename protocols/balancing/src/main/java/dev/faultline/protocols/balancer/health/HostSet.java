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

/** The hosts of one dispatcher. It decides which of them are eligible for a request. */
public interface HostSet {
  /** Returns a set in which all hosts are always eligible. */
  static HostSet of(List<Host> hosts) {
    return (key, policy) -> policy.apply(hosts);
  }

  /**
   * Returns a set in which health and routing preferences decide eligibility.
   *
   * @param hosts the hosts, ordered by index
   */
  static HostSet of(Context<HealthMessage> context, Cluster cluster, List<Host> hosts) {
    return new HealthAwareHostSet(context, cluster, hosts);
  }

  default void start() {}

  /**
   * Lets the policy pick among the hosts eligible for this key; returns null if there are none.
   *
   * @param policy receives immutable lists that keep their identity while they are in use; it is
   *     called again when a request spills over
   */
  @Nullable Host pick(long key, Function<List<Host>, Host> policy);

  /**
   * Returns a host from any zone or priority level that the request has not tried. It is used once
   * the request has tried all hosts that the policy was offered.
   */
  default Optional<Host> elsewhere(Predicate<Host> tried) {
    return Optional.empty();
  }

  default void sent(Host host, long nowNanos) {}

  default void ended(Host host, Status status, long nowNanos) {}

  /** Records the kind of failure. It is called after {@link #ended} for each failed call. */
  default void failed(Host host, Failure failure, long nowNanos) {}

  default void receive(NodeId from, HealthMessage message) {}
}
