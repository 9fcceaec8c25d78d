package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Started;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that each incarnation of a learner learns the value of a key only once. */
final class LearnOnceInvariant extends ConsensusInvariant {
  private final Map<NodeId, Map<String, Sighting>> learned = new HashMap<>();

  LearnOnceInvariant(String protocol) {
    super(
        protocol + "/integrity",
        "A decision is final. A server that decides the same question again could come to"
            + " another answer.",
        PaxosFactSummarizer::valueOfKey,
        List.of(Started.class, Learned.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case Started started -> learned.remove(node);
      case Learned now -> check(now, node, verdicts);
      default -> {}
    }
  }

  private void check(Learned now, NodeId node, Verdicts verdicts) {
    Sighting before =
        learned
            .computeIfAbsent(node, learner -> new HashMap<>())
            .putIfAbsent(now.key(), verdicts.sighting());
    if (before != null) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of("%s learned the chosen value of %s a second time", node, now.key()));
    }
  }
}
