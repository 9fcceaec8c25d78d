package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.ReplicationLagAwareInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.FoundDamage;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Holds;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that, at quiescence, the servers of a group have the same keys and values. */
final class ReplicaConvergenceInvariant extends NamedInvariant
    implements ReplicationLagAwareInvariant {
  private final SortedMap<NodeId, Sighting> latest = new TreeMap<>();

  ReplicaConvergenceInvariant() {
    super(
        ReplicationFactSummarizer.GROUP,
        "convergence",
        "Servers that still differ after recovery will never converge, and the next failover changes what clients read.",
        List.of(Holds.class, FoundDamage.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof Holds holds
        ? ReplicationFactSummarizer.ofLog(holds.group(), holds.end())
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Holds) {
      latest.put(node, verdicts.sighting());
    } else {
      latest.remove(node);
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public long lag() {
    List<Holds> logs = latest.values().stream().map(seen -> (Holds) seen.fact()).toList();
    Map<Integer, Long> longest = new HashMap<>();
    logs.forEach(log -> longest.merge(log.group(), log.end().index(), Math::max));
    return logs.stream()
        .mapToLong(log -> longest.getOrDefault(log.group(), 0L) - log.end().index())
        .sum();
  }

  @Override
  public void atRest(Verdicts verdicts) {
    Map<Integer, Sighting> firstOfGroup = new HashMap<>();
    for (Sighting seen : latest.values()) {
      Holds holds = (Holds) seen.fact();
      Sighting first = firstOfGroup.putIfAbsent(holds.group(), seen);
      if (first != null && ((Holds) first.fact()).digest() != holds.digest()) {
        verdicts.violated(
            inOrder(first, seen),
            ViolationMessage.of(
                "%s and %s hold different data at quiescence", first.node(), seen.node()));
        return;
      }
    }
  }
}
