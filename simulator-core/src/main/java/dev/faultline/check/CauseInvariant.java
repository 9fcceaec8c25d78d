package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.Semantics;
import java.util.List;

/**
 * An invariant that {@linkplain #seesCause detects a root cause}. It may see no facts in a run, and
 * by default does not apply to runs with semantics 1 to 3.
 */
public abstract class CauseInvariant extends NamedInvariant {
  protected CauseInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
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
    return Semantics.V4;
  }
}
