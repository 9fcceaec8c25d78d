package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.SharedChecker;
import dev.faultline.check.SharedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** An invariant that only records facts during a run, and tells when the store is at rest. */
abstract class QuiescenceInvariant extends NamedInvariant
    implements SharedInvariant, SharedChecker {
  private long evaluations;

  QuiescenceInvariant(String name, String reason, List<Class<? extends Fact>> facts) {
    super(name, reason, facts);
  }

  @Override
  public boolean check(Fact fact, NodeId node, Verdicts verdicts) {
    evaluations++;
    on(fact, node, verdicts);
    return false;
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public SharedChecker checker() {
    return this;
  }

  @Override
  public long evaluations() {
    return evaluations;
  }
}
