package dev.faultline.protocols.controller;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.controller.ControllerFact.Obeyed;
import dev.faultline.protocols.controller.ControllerFact.TookControl;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that a worker never accepts a command of a lower epoch than it accepted before. */
final class EpochFencingInvariant extends NamedInvariant {
  /** The command that each worker accepted last; never iterated. */
  private final Map<NodeId, Sighting> latest = new HashMap<>();

  EpochFencingInvariant() {
    super(
        ControllerProtocol.NAME + "/deposed-refused",
        "A controller may not know that it was replaced. A worker that still accepts its commands undoes those of the new controller.",
        List.of(Obeyed.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Obeyed obeyed -> Optional.of(new FactAssertion("the fleet", "epoch " + obeyed.epoch()));
      case TookControl(long epoch) -> Optional.of(new FactAssertion("the fleet", "epoch " + epoch));
      default -> Optional.empty();
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Obeyed obeyed = (Obeyed) fact;
    Sighting before = latest.put(node, verdicts.sighting());
    if (before != null
        && before.fact() instanceof Obeyed earlier
        && earlier.epoch() > obeyed.epoch()) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "%s accepted a command of controller epoch %d after one of the newer epoch %d",
              node, obeyed.epoch(), earlier.epoch()));
    }
  }
}
