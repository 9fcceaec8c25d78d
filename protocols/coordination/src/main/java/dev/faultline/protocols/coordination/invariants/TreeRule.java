package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** An invariant that sees each change of the replicated state once, and any other facts. */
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

  /** Like {@link #on}, but skips the changes that a later leader reports again. */
  protected abstract void judge(Fact fact, NodeId node, Verdicts verdicts);
}
