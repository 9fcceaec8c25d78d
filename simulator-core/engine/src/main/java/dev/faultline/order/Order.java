package dev.faultline.order;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/** An admin command: a membership change or leadership transfer that an operator requests. */
@API(status = API.Status.STABLE)
public sealed interface Order {
  /**
   * Adds a server as a member.
   *
   * @param learner whether it stays a non-voting learner
   */
  record Add(NodeId server, boolean learner) implements Order {}

  /** Removes a member. */
  record Remove(NodeId server) implements Order {}

  /**
   * Replaces a member, which may be down, with another server. A member can also replace itself,
   * which means the same server with a new disk.
   */
  record Replace(NodeId server, NodeId by) implements Order {}

  /** Makes exactly these servers the voting members. */
  record Members(List<NodeId> servers) implements Order {
    public Members {
      servers = List.copyOf(servers);
      if (servers.stream().distinct().count() < servers.size()) {
        throw new IllegalArgumentException(
            "members: each server must be named only once, got " + servers);
      }
    }
  }

  /** Transfers leadership to a member. */
  record Transfer(NodeId to) implements Order {}
}
