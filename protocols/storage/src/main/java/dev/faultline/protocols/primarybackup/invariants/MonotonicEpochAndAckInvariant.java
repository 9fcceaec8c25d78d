package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Holds;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Grant;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Stopped;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a server or monitor never responds in an earlier epoch than before, even after a
 * restart, and that a backup's confirmed log end never moves back within an epoch.
 */
final class MonotonicEpochAndAckInvariant extends RootCauseInvariant {
  // The group of each server, and the latest response of each node; never iterated.
  private final Map<NodeId, Integer> groups = new HashMap<>();
  private final Map<Responder, Promised> latest = new HashMap<>();

  /** A node and the group for which it responds. A monitor has a separate epoch for each group. */
  private record Responder(NodeId node, int group) {}

  private record Promised(long epoch, Optional<Position> end, Sighting sighting) {}

  MonotonicEpochAndAckInvariant() {
    super(
        "primary-backup/promises-kept",
        "A new primary relies on the nodes that responded to it to reject the old primary and to keep what they confirmed. Otherwise both primaries acknowledge writes, and some are lost.",
        List.of(Holds.class, Emitted.class));
  }

  @Override
  public List<Class<?>> watches() {
    return List.of(Confirm.class, Stopped.class, Noted.class, Grant.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Holds holds) {
      groups.put(node, holds.group());
    } else if (fact instanceof Emitted<?> emitted && emitted.to().isPresent()) {
      Responder responder = new Responder(node, groups.getOrDefault(emitted.to().get(), 0));
      switch (emitted.content()) {
        case Confirm it -> onResponse(responder, it.epoch(), Optional.of(it.end()), verdicts);
        case Stopped it -> onResponse(responder, it.epoch(), Optional.of(it.end()), verdicts);
        case Noted it -> onResponse(responder, it.epoch(), Optional.empty(), verdicts);
        case Grant it -> onResponse(responder, it.epoch(), Optional.empty(), verdicts);
        default -> {}
      }
    }
  }

  private void onResponse(
      Responder responder, long epoch, Optional<Position> end, Verdicts verdicts) {
    Promised before = latest.put(responder, new Promised(epoch, end, verdicts.sighting()));
    if (before == null) {
      return;
    }
    if (epoch < before.epoch()) {
      verdicts.violated(
          List.of(before.sighting(), verdicts.sighting()),
          ViolationMessage.of(
              "%s answered in epoch %d after it had answered in the later epoch %d",
              responder.node(), epoch, before.epoch()));
    } else if (epoch == before.epoch()
        && end.isPresent()
        && before.end().filter(was -> was.compareTo(end.get()) > 0).isPresent()) {
      verdicts.violated(
          List.of(before.sighting(), verdicts.sighting()),
          ViolationMessage.of(
              "the log of %s ends at %s, although it had acknowledged %s",
              responder.node(), end.get(), before.end().orElseThrow()));
    }
  }
}
