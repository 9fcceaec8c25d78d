package dev.faultline.protocols.coordination.invariants;

import dev.faultline.trace.Fact;
import java.util.List;

/**
 * @deprecated Use {@link DataTreeInvariant}.
 */
@Deprecated
public abstract class TreeRule extends DataTreeInvariant {
  protected TreeRule(String name, String reason, List<Class<? extends Fact>> observed) {
    super(name, reason, observed);
  }
}
