package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.SawRevision;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A client hears of a change that it watches before it sees the tree as of then. Heartbeats show
 * the tree's revision too, so a session that lives on hears of every one.
 */
final class WatchesNeverLost extends WatchRule {
  WatchesNeverLost(String system) {
    super(
        system + "/watches-never-lost",
        "Who has set a watch does not look again. Without its notice a client waits for ever, or goes on with what is no longer true.");
  }

  @Override
  void saw(SawRevision saw, Optional<Due> first, NodeId client, Verdicts verdicts) {
    first
        .filter(due -> due.revision() <= saw.revision())
        .ifPresent(due ->
            verdicts.violated(
                List.of(due.change(), verdicts.sighting()),
                "%s saw revision %d and had not heard of the change of %s at %d",
                client,
                saw.revision(),
                due.watch(),
                due.revision()));
  }
}
