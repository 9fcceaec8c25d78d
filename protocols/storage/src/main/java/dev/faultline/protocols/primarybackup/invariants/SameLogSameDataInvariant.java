package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Holds;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that servers whose logs end at the same position have the same keys and values. */
final class SameLogSameDataInvariant extends RootCauseInvariant {
  /** The first digest that was reported at each position; never iterated. */
  private final Map<GroupPosition, Sighting> first = new HashMap<>();

  private record GroupPosition(int group, Position end) {}

  SameLogSameDataInvariant() {
    super(
        "primary-backup/same-log-same-data",
        "Replication compares only where logs end. Servers that differ at the same position stay different, and a failover changes what clients read.",
        List.of(Holds.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Holds holds -> ReplicationFactSummarizer.ofLog(holds.group(), holds.end());
      case Promoted promoted -> ReplicationFactSummarizer.ofLog(promoted.group(), promoted.base());
      default -> Optional.empty();
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Holds holds = (Holds) fact;
    Sighting before =
        first.putIfAbsent(new GroupPosition(holds.group(), holds.end()), verdicts.sighting());
    if (before != null && ((Holds) before.fact()).digest() != holds.digest()) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "%s and %s have different data after applying the same log up to %s",
              node, before.node(), holds.end()));
    }
  }
}
