package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** An invariant whose evidence is about one job. */
abstract class JobInvariant extends NamedInvariant {
  JobInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
    super("mapreduce/" + name, reason, observed);
  }

  /** Faults can keep a run from reaching any one mechanism; liveness is checked separately. */
  @Override
  public boolean mayBeIdle() {
    return true;
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return JobClaims.of(observes()).apply(fact, node);
  }

  /** Reports a violation whose evidence is the current fact. */
  static void report(Verdicts verdicts, String message) {
    verdicts.violated(List.of(verdicts.sighting()), "%s", message);
  }

  /** Reports that the current fact contradicts an earlier one. */
  static void report(Verdicts verdicts, Sighting earlier, String message) {
    verdicts.violated(List.of(earlier, verdicts.sighting()), "%s", message);
  }
}
