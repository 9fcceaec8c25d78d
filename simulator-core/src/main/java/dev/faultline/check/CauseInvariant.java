package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.Semantics;
import java.util.List;

/**
 * A rule that {@linkplain #seesCause sees a mistake itself}, has nothing to judge in some runs, and
 * leaves those of semantics 1 to 3 alone.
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
