package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** A rule that follows the steps of the replicated state, each once, and what others make of it. */
public abstract class TreeRule extends NamedInvariant {
  private long revision;

  protected TreeRule(String name, String reason, List<Class<? extends Fact>> observed) {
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

  /** Like {@link #on}, without the steps that a later leader tells again. */
  protected abstract void judge(Fact fact, NodeId node, Verdicts verdicts);
}
