package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.NodeId;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The hosts to which one node sends in one pool, with their open attempts. */
public abstract sealed class Upstreams permits UpstreamPool, SparseUpstreamPool {
  private final BalancerRules rules;

  Upstreams(BalancerRules rules) {
    this.rules = rules;
  }

  /** Returns the host of this name; a new one gets weight 1 and reports no request counters. */
  public abstract Host host(NodeId id);

  /** Returns a view of the hosts of these names, which creates a host only when it is read. */
  public List<Host> hosts(List<NodeId> ids) {
    return new AbstractList<>() {
      @Override
      public Host get(int index) {
        return host(ids.get(index));
      }

      @Override
      public int size() {
        return ids.size();
      }
    };
  }

  /** Returns the host of this name; it may be null if that has no open attempt. */
  abstract @Nullable Upstream find(NodeId id);

  abstract boolean contains(Upstream host);

  /** Returns whether exactly one host has been added or read so far. */
  abstract boolean hasOneHost();

  BalancerRules rules() {
    return rules;
  }
}
