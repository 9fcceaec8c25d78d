package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** A client hears of the changes that it watches once each, and in the order in which they were. */
final class WatchesInOrder extends WatchRule {
  WatchesInOrder(String system) {
    super(
        system + "/watches-in-order",
        "Clients act on changes one by one. Told in another order or twice, they pass through states that the tree never had.");
  }

  @Override
  void heard(Notified heard, Optional<Due> first, NodeId client, Verdicts verdicts) {
    if (first.isEmpty()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s heard of a change of %s that fired none of its watches",
          client,
          heard.watch());
    } else if (!first.get().isToldBy(heard)) {
      verdicts.violated(
          List.of(first.get().change(), verdicts.sighting()),
          "%s heard of the change of %s at revision %d before that of %s at %d",
          client,
          heard.watch(),
          heard.revision(),
          first.get().watch(),
          first.get().revision());
    }
  }
}
