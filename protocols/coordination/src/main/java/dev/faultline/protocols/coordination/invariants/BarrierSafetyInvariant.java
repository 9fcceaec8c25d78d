package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.PassedBarrier;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.recipes.Barrier;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that no client passes a barrier before enough clients have waited at the same time. */
final class BarrierSafetyInvariant extends DataTreeInvariant {
  /** For each barrier's directory, the number of entries that each client has in it. */
  private final Map<EntryPath, Map<String, Integer>> waiting = new HashMap<>();

  private final Map<EntryPath, Integer> peakClients = new HashMap<>();

  BarrierSafetyInvariant(String system) {
    super(
        system + "/barrier-holds",
        "A client that passes a barrier assumes that the others are ready. If it passes early, it starts work without them.",
        List.of(EntryCreated.class, EntryDeleted.class, PassedBarrier.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof PassedBarrier passed
        ? Optional.of(new FactAssertion(passed.barrier().text(), "open"))
        : Optional.empty();
  }

  @Override
  protected void judge(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case EntryCreated created when created.owner() != 0 ->
          count(created.path(), created.data(), 1);
      case EntryDeleted deleted when deleted.owner() != 0 ->
          count(deleted.path(), deleted.data(), -1);
      case PassedBarrier(EntryPath barrier, int parties) -> {
        int arrived = peakClients.getOrDefault(Barrier.waitingAt(barrier), 0);
        if (arrived < parties) {
          verdicts.violated(
              List.of(verdicts.sighting()),
              ViolationMessage.of(
                  "%s passed the barrier %s, although the number of clients waiting at once was at most %d",
                  node, barrier, arrived));
        }
      }
      default -> {}
    }
  }

  private void count(EntryPath entry, String client, int change) {
    if (entry.isBelow(Barrier.ALL)) {
      Map<String, Integer> clients =
          waiting.computeIfAbsent(entry.parent(), none -> new HashMap<>());
      clients.merge(client, change, Integer::sum);
      clients.remove(client, 0);
      peakClients.merge(entry.parent(), clients.size(), Math::max);
    }
  }
}
