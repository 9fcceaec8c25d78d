package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Predicate;

/**
 * A coverage goal ("sometimes" assertion): a node reports a fact of this class that meets the
 * condition, which is tested on each such fact in order until it is met.
 */
public record FactCoverageGoal<F extends Fact>(
    String name, boolean required, Class<F> kind, Predicate<F> condition) implements Sometimes {
  /**
   * Creates an optional coverage goal that is reached when any fact of this Java class is reported.
   */
  public FactCoverageGoal(String name, Class<F> kind) {
    this(name, false, kind, fact -> true);
  }

  /** Creates an optional coverage goal that is reached by the second fact of this Java class. */
  public static <F extends Fact> FactCoverageGoal<F> again(String name, Class<F> kind) {
    int[] seen = {0};
    return new FactCoverageGoal<>(name, false, kind, fact -> ++seen[0] > 1);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(kind);
  }

  @Override
  public boolean happens(Fact fact, NodeId node) {
    return condition.test(kind.cast(fact));
  }
}
