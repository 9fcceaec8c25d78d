package dev.faultline.maelstrom.workload;

import dev.faultline.check.Ending;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Validation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/** A check that is undecided after a node has failed, because that explains any missing reply. */
final class CompleteRunCheck implements Validation, FactObserver {
  private final Validation check;
  private boolean hasNodeFailed;

  CompleteRunCheck(Validation check) {
    this.check = check;
  }

  @Override
  public String name() {
    return check.name();
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    hasNodeFailed |= fact instanceof NodeFailed;
    if (check instanceof FactObserver observer) {
      observer.on(fact, node, time, event);
    }
  }

  @Override
  public Judgement judge(Ending ending) {
    return hasNodeFailed ? Judgements.undecided(0, "a node failed") : check.judge(ending);
  }
}
