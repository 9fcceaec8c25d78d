package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that each epoch of a group has at most one promotion. */
final class OnePrimaryPerEpochInvariant extends NamedInvariant {
  private final Map<Epoch, Sighting> begun = new HashMap<>();

  private record Epoch(int group, long number) {}

  OnePrimaryPerEpochInvariant() {
    super(
        ReplicationFactSummarizer.GROUP,
        "one-primary-per-epoch",
        "Servers distinguish primaries only by their epochs. Two primaries with the same epoch cannot fence each other.",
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
          ViolationMessage.of(
              "%s became primary of epoch %d, which already had the primary %s",
              node, promoted.epoch(), first.node()));
    }
  }
}
