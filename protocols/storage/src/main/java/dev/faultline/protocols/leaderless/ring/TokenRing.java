package dev.faultline.protocols.leaderless.ring;

import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the replicas of keys under one version of the membership. */
public final class TokenRing {
  private final RingState state;
  private final List<NodeId> nodes;
  private final ReplicationStrategy before;
  private final ReplicationStrategy after;
  private final Map<NodeId, String> regions = new HashMap<>();

  public TokenRing(RingState state, QuorumConfig config) {
    this.state = state;
    this.nodes = state.nodes();
    this.before = new ReplicationStrategy(state.before(), config);
    this.after = state.isStable() ? before : new ReplicationStrategy(state.after(), config);
    Stream.concat(state.before().stream(), state.after().stream())
        .forEach(member -> regions.put(member.node(), member.locality().region()));
  }

  public static long token(String key) {
    return Hash.of(key);
  }

  public RingState state() {
    return state;
  }

  public long epoch() {
    return state.epoch();
  }

  /** Returns the members, including one that is joining or leaving. */
  public List<NodeId> nodes() {
    return nodes;
  }

  public String region(NodeId member) {
    return regions.getOrDefault(member, "");
  }

  /** Returns the replicas that serve reads. */
  public List<NodeId> replicas(String key) {
    return state.phase() == RingState.Phase.STREAMING ? formerReplicas(key) : finalReplicas(key);
  }

  /** Returns the replicas before the current change, if any. */
  public List<NodeId> formerReplicas(String key) {
    return before.replicas(token(key));
  }

  /** Returns the replicas once the current change, if any, is complete. */
  public List<NodeId> finalReplicas(String key) {
    return after.replicas(token(key));
  }

  /** Returns the replicas of each token range once the current change, if any, is complete. */
  public Stream<List<NodeId>> replicasOfRanges() {
    return after.replicasOfRanges();
  }

  /** Returns the members that hand a range over to the server that is joining. */
  public Stream<NodeId> displacedByJoin() {
    return after.displacedFrom(before);
  }

  /** Returns the replicas that get writes but serve no reads. */
  public List<NodeId> pending(String key) {
    return switch (state.phase()) {
      case STABLE -> List.of();
      case STREAMING -> gaining(key);
      case SWITCHING -> losing(key);
    };
  }

  /** Returns all replicas that get writes. */
  public List<NodeId> writeReplicas(String key) {
    List<NodeId> all = new ArrayList<>(replicas(key));
    all.addAll(pending(key));
    return all;
  }

  /** Returns the servers that the current change makes replicas of a key. */
  public List<NodeId> gaining(String key) {
    return without(finalReplicas(key), formerReplicas(key));
  }

  /** Returns the servers that cease to be replicas of a key in the current change. */
  public List<NodeId> losing(String key) {
    return without(formerReplicas(key), finalReplicas(key));
  }

  /** Returns whether the current change gives up a dead replica of a key. */
  public boolean losesDeadReplica(String key) {
    return state.dead().filter(formerReplicas(key)::contains).isPresent();
  }

  /** Returns the rest of a key's preference list, after its replicas (Dynamo, section 4.6). */
  public List<NodeId> fallbacks(String key) {
    return without(
        after.walk(token(key), state.after().size(), member -> true), writeReplicas(key));
  }

  private static List<NodeId> without(List<NodeId> all, List<NodeId> excluded) {
    return all.stream().filter(node -> !excluded.contains(node)).toList();
  }
}
