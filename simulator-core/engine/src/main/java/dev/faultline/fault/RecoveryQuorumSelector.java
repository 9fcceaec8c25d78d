package dev.faultline.fault;

import dev.faultline.network.Network;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Selects the core for a partial recovery: the members that will be up and fully connected while
 * faults continue elsewhere. It prefers members that need the least healing, so that most faults
 * stay in place. It greedily takes the member with the fewest blocked links to those already
 * selected, breaking ties by connectivity and then by name. It first selects as many servers from
 * each group as that group needs to make progress.
 */
record RecoveryQuorumSelector(Cluster cluster, Network network) {

  private static final class Candidate {
    private final NodeId id;
    private final boolean needsRejoin;
    private final boolean isStopped;
    private int connections;
    private int blockedLinks;

    Candidate(NodeId id, boolean needsRejoin, boolean isStopped) {
      this.id = id;
      this.needsRejoin = needsRejoin;
      this.isStopped = isStopped;
    }
  }

  private static final Comparator<Candidate> BEST =
      Comparator.<Candidate, Boolean>comparing(candidate -> candidate.needsRejoin)
          .thenComparing(candidate -> candidate.isStopped)
          .thenComparingInt(candidate -> candidate.blockedLinks)
          .thenComparingInt(candidate -> -candidate.connections)
          .thenComparing(candidate -> candidate.id);

  /** Returns {@code size} members to heal, sorted; all members if there are fewer. */
  List<NodeId> of(int size) {
    List<Candidate> remaining = candidates();
    List<NodeId> core = new ArrayList<>();
    for (Cluster.Group group : cluster.groups()) {
      long chosen = core.stream().filter(group.nodes()::contains).count();
      choose(
          group.core() - chosen,
          candidate -> group.nodes().contains(candidate.id),
          remaining,
          core);
    }
    choose(size - core.size(), candidate -> true, remaining, core);
    return core.stream().sorted().toList();
  }

  /** Moves up to {@code count} servers into the core, preferring those that need least healing. */
  private void choose(
      long count, Predicate<Candidate> wanted, List<Candidate> remaining, List<NodeId> core) {
    for (long i = 0; i < count; i++) {
      remaining.stream()
          .filter(wanted)
          .min(BEST)
          .ifPresent(best -> {
            remaining.remove(best);
            core.add(best.id);
            remaining.forEach(each -> each.blockedLinks += areConnected(each, best) ? 0 : 1);
          });
    }
  }

  private List<Candidate> candidates() {
    List<Candidate> all = new ArrayList<>();
    for (NodeId member : cluster.members()) {
      boolean isStopped = !cluster.get(member).isUp() || cluster.get(member).isPaused();
      all.add(new Candidate(member, cluster.needsRejoin(member), isStopped));
    }
    for (Candidate each : all) {
      each.connections =
          (int) all.stream().filter(other -> !other.isStopped && areConnected(each, other)).count();
    }
    return all;
  }

  private boolean areConnected(Candidate one, Candidate other) {
    return network.areConnected(cluster.get(one.id), cluster.get(other.id));
  }
}
