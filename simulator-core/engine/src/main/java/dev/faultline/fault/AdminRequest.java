package dev.faultline.fault;

import dev.faultline.order.Order;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * An admin request: the kind of admin command that a fault issues, such as adding or removing a
 * member, without the servers that it applies to.
 */
public sealed interface AdminRequest {
  /** Adds the servers as voting members, or as non-voting learners. */
  record Add(boolean learner) implements AdminRequest {}

  /** Removes the servers from the membership. */
  record Remove() implements AdminRequest {}

  /**
   * Replaces a server with another.
   *
   * @param by the replacement; empty to pick a random spare when the command is issued
   */
  record Replace(Optional<NodeId> by) implements AdminRequest {}

  /** Makes exactly these servers the voting members. */
  record Members() implements AdminRequest {}

  /** Transfers leadership to the server. */
  record Transfer() implements AdminRequest {}

  /** Returns the kind of fault. */
  default FaultKind kind() {
    return switch (this) {
      case Add add -> FaultKind.ADD;
      case Remove remove -> FaultKind.REMOVE;
      case Replace replace -> FaultKind.REPLACE;
      case Members members -> FaultKind.MEMBERS;
      case Transfer transfer -> FaultKind.TRANSFER;
    };
  }

  /** Returns a short label for this request on the named servers. */
  default String label(String names) {
    return switch (this) {
      case Add(boolean learner) -> "add " + names + (learner ? " as learner" : "");
      case Remove remove -> "remove " + names;
      case Replace(Optional<NodeId> by) ->
          "replace " + names + by.map(other -> " by " + other).orElse("");
      case Members members -> "members " + names;
      case Transfer transfer -> "transfer to " + names;
    };
  }

  /** Returns whether this request takes exactly one server. */
  default boolean isForOne() {
    return this instanceof Replace || this instanceof Transfer;
  }

  /** Returns the commands that apply this request to the servers, in execution order. */
  default List<Order> orders(List<NodeId> servers) {
    return switch (this) {
      case Add(boolean learner) -> each(servers, server -> new Order.Add(server, learner));
      case Remove() -> each(servers, Order.Remove::new);
      case Replace(Optional<NodeId> by) ->
          each(servers, server -> new Order.Replace(server, by.orElseThrow()));
      case Members() -> List.of(new Order.Members(servers));
      case Transfer() -> each(servers, Order.Transfer::new);
    };
  }

  /**
   * Applies this request to a set of voters, as a successful execution would.
   *
   * @param servers the targets of the request
   * @param voters the voting members, which are updated in place
   */
  default void carryOut(List<NodeId> servers, Set<NodeId> voters) {
    switch (this) {
      case Add(boolean learner) -> {
        if (!learner) {
          voters.addAll(servers);
        }
      }
      case Remove() -> voters.removeAll(servers);
      case Replace(Optional<NodeId> by) ->
          by.ifPresent(other -> {
            voters.removeAll(servers);
            voters.add(other);
          });
      case Members() -> {
        voters.clear();
        voters.addAll(servers);
      }
      case Transfer() -> {}
    }
  }

  private static List<Order> each(List<NodeId> servers, Function<NodeId, Order> order) {
    return servers.stream().map(order).toList();
  }
}
