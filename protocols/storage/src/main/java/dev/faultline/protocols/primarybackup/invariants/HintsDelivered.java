package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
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

/** At rest, a primary has acknowledged every write that a stand-in did. */
final class HintsDelivered extends Promise {
  private final SequencedMap<WriteId, Sighting> open = new LinkedHashMap<>();
  private final Set<WriteId> delivered = new HashSet<>();

  HintsDelivered() {
    super(
        "hints-delivered",
        "A write that stays with a stand-in is never read again, though its client was told that it is done.",
        List.of(Hinted.class, Acknowledged.class));
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return fact instanceof Hinted(WriteId write) ? ofWrite(write, "at " + node) : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Acknowledged done) {
      delivered.add(done.write());
      open.remove(done.write());
    } else if (fact instanceof Hinted(WriteId write) && !delivered.contains(write)) {
      open.putIfAbsent(write, verdicts.sighting());
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    Map.Entry<WriteId, Sighting> left = open.firstEntry();
    if (left != null) {
      verdicts.violated(
          List.of(left.getValue()),
          "%s stood in for %s, which never reached its group",
          left.getValue().node(),
          left.getKey());
    }
  }
}
