package dev.faultline.protocols.sharded.directory;

import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.sharded.ShardMessage.AdminReply;
import dev.faultline.protocols.sharded.ShardMessage.AdminRequest;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The storage nodes, as admin commands have set them.
 *
 * @param removed former members, to which nothing may move
 * @param lastReply the outcome of the latest command, for its retries
 */
// This name stays, because facts or replicated state contain the record, so fingerprints can hash
// it.
record Roster(List<NodeId> members, List<NodeId> removed, AdminReply lastReply) {
  static Roster initial(List<NodeId> members) {
    return new Roster(members, List.of(), new AdminReply(0, new OrderOutcome.Done()));
  }

  boolean hasRemovedAny(List<NodeId> nodes) {
    return !Collections.disjoint(removed, nodes);
  }

  Roster after(AdminRequest request, ShardedClusterSetup cluster) {
    SortedSet<NodeId> next = new TreeSet<>(members);
    Optional<String> refusal = apply(request.order(), next, cluster.directory());
    int replicas = cluster.config().replicas();
    if (refusal.isEmpty() && next.size() < replicas) {
      refusal = Optional.of("fewer servers would remain than a shard has replicas, " + replicas);
    }
    if (refusal.isPresent()) {
      return new Roster(
          members,
          removed,
          new AdminReply(request.number(), new OrderOutcome.Refused(refusal.get())));
    }
    List<NodeId> former =
        Stream.concat(removed.stream(), members.stream())
            .filter(node -> !next.contains(node))
            .toList();
    return new Roster(
        List.copyOf(next), former, new AdminReply(request.number(), new OrderOutcome.Done()));
  }

  /** Changes the set, or returns why the command is refused. */
  private static Optional<String> apply(Order order, Set<NodeId> nodes, List<NodeId> directory) {
    return switch (order) {
      case Order.Add add ->
          add.learner()
              ? Optional.of("a sharded store has no learners")
              : add(add.server(), nodes, directory);
      case Order.Remove remove -> remove(remove.server(), nodes);
      case Order.Replace replace ->
          add(replace.by(), nodes, directory).or(() -> remove(replace.server(), nodes));
      case Order.Members all -> {
        nodes.clear();
        all.servers().stream().filter(node -> !directory.contains(node)).forEach(nodes::add);
        yield Optional.empty();
      }
      case Order.Transfer transfer ->
          Optional.of("each shard is led by its first replica; schedule a move instead");
    };
  }

  private static Optional<String> add(NodeId node, Set<NodeId> nodes, List<NodeId> directory) {
    return !directory.contains(node) && nodes.add(node)
        ? Optional.empty()
        : Optional.of(node + " is a member already");
  }

  private static Optional<String> remove(NodeId node, Set<NodeId> nodes) {
    return nodes.remove(node)
        ? Optional.empty()
        : Optional.of(node + " is not one of the storage servers");
  }
}
