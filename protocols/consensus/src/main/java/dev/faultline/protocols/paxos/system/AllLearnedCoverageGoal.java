package dev.faultline.protocols.paxos.system;

import dev.faultline.check.Sometimes;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A coverage goal: all learners have learned a key's value. It is not an invariant, because a
 * decision is sent only once and may be lost (section 2.3).
 */
final class AllLearnedCoverageGoal implements Sometimes {
  private final String protocol;
  private final Set<NodeId> learners;
  private final Map<String, Set<NodeId>> informed = new HashMap<>();

  AllLearnedCoverageGoal(String protocol, List<NodeId> learners) {
    this.protocol = protocol;
    this.learners = Set.copyOf(learners);
  }

  @Override
  public String name() {
    return protocol + "/all-learned";
  }

  @Override
  public boolean required() {
    return false;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Learned.class);
  }

  @Override
  public boolean happens(Fact fact, NodeId node) {
    Set<NodeId> those = informed.computeIfAbsent(((Learned) fact).key(), absent -> new HashSet<>());
    those.add(node);
    return those.containsAll(learners);
  }
}
