package dev.faultline.protocols.leaderless.ring;

import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The responses that a coordinator waits for: enough for each part. */
public record Quorum(List<Part> parts) {
  public Quorum {
    parts = List.copyOf(parts);
  }

  /** A number of servers in one region, or anywhere. */
  public record Part(Optional<String> region, int size) {
    boolean accepts(NodeId node, TokenRing ring) {
      return region.isEmpty() || region.get().equals(ring.region(node));
    }

    int count(Collection<NodeId> nodes, TokenRing ring) {
      return region.isEmpty()
          ? nodes.size()
          : (int) nodes.stream().filter(node -> accepts(node, ring)).count();
    }
  }

  public static Quorum of(int size) {
    return new Quorum(List.of(new Part(Optional.empty(), size)));
  }

  /** Returns the quorum of a level for a coordinator in a region. */
  public static Quorum of(ConsistencyLevel level, String region, QuorumConfig config) {
    SortedMap<String, Integer> factors = config.replicasByRegion();
    Optional<String> local = factors.isEmpty() ? Optional.empty() : Optional.of(region);
    return switch (level) {
      case ANY, ONE, TWO, THREE -> of(level.minReplicas());
      case QUORUM -> of(majority(config.replicas()));
      case ALL -> of(config.replicas());
      case LOCAL_ONE -> new Quorum(List.of(new Part(local, 1)));
      case LOCAL_QUORUM ->
          new Quorum(
              List.of(new Part(local, majority(factors.getOrDefault(region, config.replicas())))));
      case EACH_QUORUM ->
          factors.isEmpty()
              ? of(majority(config.replicas()))
              : new Quorum(
                  factors.entrySet().stream()
                      .map(each -> new Part(Optional.of(each.getKey()), majority(each.getValue())))
                      .toList());
    };
  }

  private static int majority(int replicas) {
    return replicas / 2 + 1;
  }

  /**
   * Adds one response for each pending replica, so that the quorum holds among the old and the new
   * replicas.
   */
  public Quorum plus(List<NodeId> pending, TokenRing ring) {
    return pending.isEmpty()
        ? this
        : new Quorum(
            parts.stream()
                .map(part -> new Part(part.region(), part.size() + part.count(pending, ring)))
                .toList());
  }

  /** Returns whether these distinct servers are enough. */
  public boolean isMetBy(Collection<NodeId> nodes, TokenRing ring) {
    for (Part part : parts) {
      if (part.count(nodes, ring) < part.size()) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a server's response counts. */
  public boolean accepts(NodeId node, TokenRing ring) {
    return parts.stream().anyMatch(part -> part.accepts(node, ring));
  }

  /** Returns the first candidates that are just enough. */
  public List<NodeId> select(List<NodeId> candidates, TokenRing ring) {
    List<NodeId> selected = new ArrayList<>();
    for (Part part : parts) {
      int enough = selected.size() + part.size();
      for (NodeId node : candidates) {
        if (selected.size() < enough && part.accepts(node, ring)) {
          selected.add(node);
        }
      }
    }
    return selected;
  }
}
