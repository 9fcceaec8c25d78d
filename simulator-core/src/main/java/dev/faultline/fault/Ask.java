package dev.faultline.fault;

import dev.faultline.order.Order;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apiguardian.api.API;

/** What an effect asks of the administrator, but for the servers that it is aimed at. */
@API(status = API.Status.STABLE)
public sealed interface Ask {
  /** The servers become members, with a vote or, as learners, without. */
  record Add(boolean learner) implements Ask {}

  /** The servers are members no more. */
  record Remove() implements Ask {}

  /**
   * Other servers take the place of these.
   *
   * @param by one server in the place of one; empty for a spare that is drawn when the time comes
   */
  record Replace(Optional<NodeId> by) implements Ask {}

  /** The servers, and no others, have a vote. */
  record Members() implements Ask {}

  /** The server takes the lead. */
  record Transfer() implements Ask {}

  /** Its key in the scenario language: {@code add}. */
  default String kind() {
    return switch (this) {
      case Add add -> "add";
      case Remove remove -> "remove";
      case Replace replace -> "replace";
      case Members members -> "members";
      case Transfer transfer -> "transfer";
    };
  }

  /** A few words for what is asked of servers of these names. */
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

  /** Is it asked of one server at a time? */
  default boolean isForOne() {
    return this instanceof Replace || this instanceof Transfer;
  }

  /** The orders for these servers, one after the other. */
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
   * Changes who has a vote, as a system does that carries it out.
   *
   * @param servers whom it is about
   * @param voters those that have a vote before, and then those that have one after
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
