package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coordination.CoordinationFact.SawRevision;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a client is notified of a watched change before it observes that revision or a later
 * one. Heartbeat responses carry the revision too, so a live session must get every notification.
 */
final class WatchDeliveryInvariant extends WatchInvariant {
  WatchDeliveryInvariant(String system) {
    super(
        system + "/watches-never-lost",
        "A client that has set a watch does not poll. If the notification is lost, it waits forever or continues with stale data.");
  }

  @Override
  void onRevisionSeen(SawRevision saw, Optional<Expected> first, NodeId client, Verdicts verdicts) {
    first
        .filter(due -> due.revision() <= saw.revision())
        .ifPresent(due ->
            verdicts.violated(
                List.of(due.change(), verdicts.sighting()),
                ViolationMessage.of(
                    "%s saw revision %d before its watch on %s was notified of revision %d",
                    client, saw.revision(), due.watch(), due.revision())));
  }
}
