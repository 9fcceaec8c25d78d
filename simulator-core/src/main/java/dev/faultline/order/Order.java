package dev.faultline.order;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/** What an operator asks of a running system. */
@API(status = API.Status.STABLE)
public sealed interface Order {
  /**
   * A server that is no member becomes one.
   *
   * @param learner does it stay one that learns and has no vote?
   */
  record Add(NodeId server, boolean learner) implements Order {}

  /** A member is one no more. */
  record Remove(NodeId server) implements Order {}

  /**
   * Another server takes the place of a member, which may be dead. A member may be replaced by
   * itself: the same server with another disk.
   */
  record Replace(NodeId server, NodeId by) implements Order {}

  /** Exactly these servers are members with a vote afterwards. */
  record Members(List<NodeId> servers) implements Order {
    public Members {
      servers = List.copyOf(servers);
      if (servers.stream().distinct().count() < servers.size()) {
        throw new IllegalArgumentException("a server votes once, got members " + servers);
      }
    }
  }

  /** A member takes the lead. */
  record Transfer(NodeId to) implements Order {}
}
