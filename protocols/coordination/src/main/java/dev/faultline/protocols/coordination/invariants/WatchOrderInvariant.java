package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Checks that a client is notified of each watched change once, in the order of the changes. */
final class WatchOrderInvariant extends WatchInvariant {
  WatchOrderInvariant(String system) {
    super(
        system + "/watches-in-order",
        "Clients act on each change in turn. With reordered or duplicate notifications, they see states that the tree never had.");
  }

  @Override
  void onNotified(Notified heard, Optional<Expected> first, NodeId client, Verdicts verdicts) {
    if (first.isEmpty()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s was notified of a change of %s, although none of its watches had fired",
              client, heard.watch()));
    } else if (!first.get().matches(heard)) {
      verdicts.violated(
          List.of(first.get().change(), verdicts.sighting()),
          ViolationMessage.of(
              "%s was notified of %s (revision %d) before %s (revision %d)",
              client,
              heard.watch(),
              heard.revision(),
              first.get().watch(),
              first.get().revision()));
    }
  }
}
