package dev.faultline.protocols.lock;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.durable.DurableFirst;
import dev.faultline.protocols.exclusion.FailedMeansNoWrite;
import dev.faultline.protocols.exclusion.MutualExclusion;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueIs;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueWritten;
import dev.faultline.protocols.exclusion.TokensGrow;
import java.util.List;

/** The rules of fenced locks, beside those of the coordination service. */
final class LockInvariants {
  private LockInvariants() {}

  /** All of them, for one run. */
  static List<Invariant> of(String system) {
    return List.of(
        new MutualExclusion(system),
        CoordinationInvariants.ofContenders(system),
        new TokensGrow(system),
        new FailedMeansNoWrite(system),
        new DurableFirst(system, List.of(ValueIs.class, ValueWritten.class)));
  }
}
