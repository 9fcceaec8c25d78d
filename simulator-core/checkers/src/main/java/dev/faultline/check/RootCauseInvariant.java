package dev.faultline.check;

import static dev.faultline.check.CheckerCorrection.ROOT_CAUSE_INVARIANTS_ARE_ON;

import dev.faultline.trace.Fact;
import dev.faultline.values.Semantics;
import java.util.List;

/**
 * A base class for invariants that {@linkplain #seesCause detect the root cause} of a bug, before
 * its consequences show. Such an invariant may receive no facts without making the run undecided.
 * By default it is off in runs with semantics versions 1 to 3.
 */
public abstract class RootCauseInvariant extends NamedInvariant {
  protected RootCauseInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
    super(name, reason, observed);
  }

  @Override
  public final boolean seesCause() {
    return true;
  }

  @Override
  public final boolean mayBeIdle() {
    return true;
  }

  @Override
  public Semantics since() {
    return ROOT_CAUSE_INVARIANTS_ARE_ON.since();
  }
}
