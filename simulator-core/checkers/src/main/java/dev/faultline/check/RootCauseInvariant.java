package dev.faultline.check;

import dev.faultline.trace.Fact;
import java.util.List;

/**
 * A base class for invariants that {@linkplain #seesCause detect the root cause} of a bug, before
 * its consequences show. Such an invariant may receive no facts without making the run undecided.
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
}
