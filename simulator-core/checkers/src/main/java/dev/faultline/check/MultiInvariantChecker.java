package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * Keeps the state that several {@linkplain CheckerBackedInvariant invariants} need, and checks them
 * all in one pass over each fact. Protocols extend the kit's {@code PropertyChecker}, which
 * implements it.
 */
public interface MultiInvariantChecker {

  List<Class<? extends Fact>> observes();

  /** Returns whether the fact violates any of the invariants, which are then asked to report it. */
  boolean check(Fact fact, NodeId node, Verdicts verdicts);

  /**
   * Returns whether nothing is left to wait for after the faults. The run then ends, so a generous
   * time limit costs nothing.
   */
  boolean isQuiescent();

  /** Called before the recovery phase starts any operation, if the run has that phase. */
  void onRecoveryStart();

  /**
   * Returns the members of the observed fact families that no trace of this system contains. They
   * are no fault triggers, and no gaps in a campaign's coverage.
   */
  List<Class<? extends Fact>> untraced();
}
