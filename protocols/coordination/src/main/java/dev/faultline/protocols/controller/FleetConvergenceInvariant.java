package dev.faultline.protocols.controller;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.controller.ControllerFact.Obeyed;
import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.invariants.DataTreeInvariant;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks that, at quiescence, every worker runs the most recently requested release. */
final class FleetConvergenceInvariant extends DataTreeInvariant {
  private static final String SUBJECT = "the release";

  private final List<NodeId> fleet;

  /** The release that each worker runs; never iterated. */
  private final Map<NodeId, Sighting> running = new HashMap<>();

  private @Nullable Sighting desired;

  FleetConvergenceInvariant(List<NodeId> fleet) {
    super(
        ControllerProtocol.NAME + "/fleet-converges",
        "Operators rely on the fleet running the release in the tree. A worker that still differs after recovery stays wrong until the next release.",
        List.of(EntryCreated.class, EntryChanged.class, Obeyed.class));
    this.fleet = fleet;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return release(fact).map(release -> new FactAssertion(SUBJECT, release));
  }

  private static Optional<String> release(Fact fact) {
    return switch (fact) {
      case EntryCreated created when created.path().equals(FleetZnodePaths.DESIRED) ->
          Optional.of(created.data());
      case EntryChanged changed when changed.path().equals(FleetZnodePaths.DESIRED) ->
          Optional.of(changed.data());
      case Obeyed obeyed -> Optional.of(obeyed.release());
      default -> Optional.empty();
    };
  }

  @Override
  protected void judge(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Obeyed) {
      running.put(node, verdicts.sighting());
    } else if (release(fact).isPresent()) {
      desired = verdicts.sighting();
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    if (desired == null) {
      return;
    }
    String release = release(desired.fact()).orElseThrow();
    for (NodeId worker : fleet) {
      Sighting last = running.get(worker);
      Optional<String> runs = Optional.ofNullable(last).flatMap(seen -> release(seen.fact()));
      if (!runs.equals(Optional.of(release))) {
        verdicts.violated(
            last == null ? List.of(desired) : inOrder(desired, last),
            ViolationMessage.of(
                "%s runs %s at quiescence, but the desired version is %s",
                worker, runs.orElse("nothing"), release));
        return;
      }
    }
  }
}
