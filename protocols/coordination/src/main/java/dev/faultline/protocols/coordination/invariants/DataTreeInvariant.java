package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** The base class of invariants on the tree. It skips changes that a later leader repeats. */
public abstract class DataTreeInvariant extends NamedInvariant {
  private long revision;

  protected DataTreeInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
    super(name, reason, observed);
  }

  @Override
  public final void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Step step) {
      if (step.revision() <= revision) {
        return;
      }
      revision = step.revision();
    }
    judge(fact, node, verdicts);
  }

  /** Checks a fact, like {@link #on}, but sees each change of the tree only once. */
  protected abstract void judge(Fact fact, NodeId node, Verdicts verdicts);
}
