package dev.faultline.protocols.exclusion;

import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;

/** Checks that the write of a holder that reports a failure is never stored, even later. */
public final class NoWriteOnFailureInvariant extends RootCauseInvariant {
  /** The first of each acquisition's write and failure report; never iterated. */
  private final Map<Tenure, Sighting> first = new RecentLockAcquisitions<>();

  public NoWriteOnFailureInvariant(String system) {
    super(
        system + "/failed-means-no-effect",
        "A client retries work that was reported as failed. If the resource has stored its write, the work is done twice.",
        List.of(ValueStored.class, HoldFailed.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Tenure tenure =
        fact instanceof HoldFailed failed ? failed.tenure() : ((ValueStored) fact).tenure();
    Sighting before = first.putIfAbsent(tenure, verdicts.sighting());
    if (before != null && before.fact().getClass() != fact.getClass()) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "%s reported its critical section as failed, but the resource stored its write",
              tenure.session().client()));
    }
  }
}
