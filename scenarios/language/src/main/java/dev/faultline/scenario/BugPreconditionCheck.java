package dev.faultline.scenario;

import dev.faultline.check.Ending;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a run still reaches the state in which a bug was found. The run must report every
 * witness fact but the last, in order; otherwise it no longer tests for the bug, and is undecided.
 */
final class BugPreconditionCheck implements FactObserver, Validation {
  private final List<String> requiredFacts;
  private int reached;

  BugPreconditionCheck(Found found) {
    List<String> witness = found.witness();
    this.requiredFacts = witness.subList(0, Math.max(0, witness.size() - 1));
  }

  @Override
  public String name() {
    return Found.WITNESS;
  }

  @Override
  public boolean seesPurpose() {
    return true;
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    if (reached < requiredFacts.size() && isNext(fact, node)) {
      reached++;
    }
  }

  /** Compares the node name first, because formatting a fact is more expensive. */
  private boolean isNext(Fact fact, NodeId node) {
    String next = requiredFacts.get(reached);
    String start = node + " ";
    return next.startsWith(start) && fact.isDescribedBy(next.substring(start.length()));
  }

  @Override
  public Judgement judge(Ending ending) {
    // A witness of a single fact is reached by every run, and counts as one evaluation.
    return reached == requiredFacts.size()
        ? new Judgement(Verdict.PASS, Math.max(1, reached), Optional.empty(), Optional.empty())
        : new Judgement(
            Verdict.UNDECIDED,
            requiredFacts.size(),
            Optional.of(
                "the run no longer tests the bug, because it does not reach \""
                    + requiredFacts.get(reached)
                    + "\""),
            Optional.empty());
  }
}
