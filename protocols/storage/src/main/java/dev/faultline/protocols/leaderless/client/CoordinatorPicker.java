package dev.faultline.protocols.leaderless.client;

import dev.faultline.node.Context;
import dev.faultline.protocols.leaderless.Query;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.RegionProximityOrder;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A token-aware load balancing policy: it picks a random live replica in the nearest region, or
 * else another server there.
 */
final class CoordinatorPicker {
  private final Context<?> context;
  private final QuorumConfig config;
  private final RegionProximityOrder proximity;
  private TokenRing ring;

  CoordinatorPicker(Context<?> context, QuorumClusterSetup setup) {
    this.context = context;
    this.config = setup.config();
    this.ring = setup.initialRing(context.topology());
    this.proximity =
        new RegionProximityOrder(
            context.topology(), context.topology().locality(context.self()).region());
  }

  void learn(RingState state) {
    if (state.epoch() > ring.epoch()) {
      ring = new TokenRing(state, config);
    }
  }

  List<NodeId> replicas(Query query) {
    return ring.replicas(query.key());
  }

  int ringSize() {
    return ring.nodes().size();
  }

  /**
   * Returns an eligible coordinator, if any. A local level never leaves the nearest region that has
   * replicas.
   */
  Optional<NodeId> pick(Query query, List<NodeId> replicas, Predicate<NodeId> eligible) {
    String home = ring.region(Collections.min(replicas, proximity));
    Predicate<NodeId> local = eligible.and(node -> ring.region(node).equals(home));
    Optional<NodeId> near = anyOf(replicas, local).or(() -> anyOf(ring.nodes(), local));
    return query.level().filter(ConsistencyLevel::isLocal).isPresent()
        ? near
        : near.or(() -> ring.nodes().stream().filter(eligible).min(proximity));
  }

  private Optional<NodeId> anyOf(List<NodeId> nodes, Predicate<NodeId> eligible) {
    List<NodeId> candidates = new ArrayList<>(nodes);
    candidates.removeIf(eligible.negate());
    return candidates.isEmpty()
        ? Optional.empty()
        : Optional.of(candidates.get(context.random().nextInt(candidates.size())));
  }
}
