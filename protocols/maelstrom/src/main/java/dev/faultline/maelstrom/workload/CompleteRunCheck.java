package dev.faultline.maelstrom.workload;

import dev.faultline.check.Ending;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Validation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** A check that is undecided in a run that ended early, because that explains any missing reply. */
public final class CompleteRunCheck implements Validation, FactObserver {
  private final Validation check;
  private Optional<String> earlyEnd = Optional.empty();

  public CompleteRunCheck(Validation check) {
    this.check = check;
  }

  @Override
  public String name() {
    return check.name();
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    if (fact instanceof NodeFailed) {
      earlyEnd = Optional.of("a node failed");
    } else if (fact instanceof LimitExceeded) {
      earlyEnd = Optional.of("the run exceeded a limit");
    }
    if (check instanceof FactObserver observer) {
      observer.on(fact, node, time, event);
    }
  }

  @Override
  public Judgement judge(Ending ending) {
    return earlyEnd.map(why -> Judgements.undecided(0, why)).orElseGet(() -> check.judge(ending));
  }
}
