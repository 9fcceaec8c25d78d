package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The hosts that one node has known in one pool, each with its open attempts. */
public final class UpstreamPool {

  private final NodeIdMap<UpstreamHost> byId = new NodeIdMap<>();
  private final List<Host> byIndex = new ArrayList<>();
  private final BalancerRules rules;

  public UpstreamPool(BalancerRules rules) {
    this.rules = rules;
  }

  /** Returns the host of this name; a new one gets weight 1 and reports no request counters. */
  public Host host(NodeId id) {
    UpstreamHost known = byId.get(id);
    return known != null ? known : add(id, 1, null);
  }

  /**
   * Returns a view of the hosts of these names. A host gets its state when it is first read, so a
   * policy that reads few of them needs no memory for each pair of caller and host.
   */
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

  UpstreamHost add(NodeId id, int weight, @Nullable RequestStats stats) {
    UpstreamHost upstream = new UpstreamHost(id, byIndex.size(), weight, rules, stats);
    byId.add(id, upstream);
    byIndex.add(upstream);
    return upstream;
  }

  @Nullable UpstreamHost find(NodeId id) {
    return byId.get(id);
  }

  /** Returns a live view of all hosts, by index. */
  List<Host> all() {
    return byIndex;
  }

  BalancerRules rules() {
    return rules;
  }
}
