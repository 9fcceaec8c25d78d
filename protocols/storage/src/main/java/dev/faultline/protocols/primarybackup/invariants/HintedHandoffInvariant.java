package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hinted;
import dev.faultline.protocols.primarybackup.WriteId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Checks that, at quiescence, a primary has acknowledged every hinted write. */
final class HintedHandoffInvariant extends NamedInvariant {
  private final SequencedMap<WriteId, Sighting> pending = new LinkedHashMap<>();
  private final Set<WriteId> delivered = new HashSet<>();

  HintedHandoffInvariant() {
    super(
        ReplicationFactSummarizer.GROUP,
        "hints-delivered",
        "A write that stays on a fallback server is never read again, although it was acknowledged to its client.",
        List.of(Hinted.class, Acknowledged.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof Hinted(WriteId write)
        ? ReplicationFactSummarizer.ofWrite(write, "at " + node)
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Acknowledged done) {
      delivered.add(done.write());
      pending.remove(done.write());
    } else if (fact instanceof Hinted(WriteId write) && !delivered.contains(write)) {
      pending.putIfAbsent(write, verdicts.sighting());
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    Map.Entry<WriteId, Sighting> left = pending.firstEntry();
    if (left != null) {
      verdicts.violated(
          List.of(left.getValue()),
          ViolationMessage.of(
              "%s stored a hint for %s, which its replica group never acknowledged",
              left.getValue().node(), left.getKey()));
    }
  }
}
