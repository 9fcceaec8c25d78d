package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Each epoch of a group is begun once. */
final class OnePrimaryPerEpoch extends Promise {
  private final Map<Epoch, Sighting> begun = new HashMap<>();

  private record Epoch(int group, long number) {}

  OnePrimaryPerEpoch() {
    super(
        "one-primary-per-epoch",
        "Servers tell primaries apart by their epochs alone. Two with the same epoch cannot be fenced from each other.",
        List.of(Promoted.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Promoted promoted = (Promoted) fact;
    Sighting first =
        begun.putIfAbsent(new Epoch(promoted.group(), promoted.epoch()), verdicts.sighting());
    if (first != null) {
      verdicts.violated(
          List.of(first, verdicts.sighting()),
          "%s began epoch %d, as %s had",
          node,
          promoted.epoch(),
          first.node());
    }
  }
}
