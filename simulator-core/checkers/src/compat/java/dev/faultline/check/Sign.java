package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Predicate;

/**
 * @deprecated Use {@link FactCoverageGoal}.
 */
@Deprecated
public record Sign<F extends Fact>(
    String name, boolean required, Class<F> kind, Predicate<F> condition) implements Sometimes {
  public Sign(String name, Class<F> kind) {
    this(name, false, kind, fact -> true);
  }

  public static <F extends Fact> Sign<F> again(String name, Class<F> kind) {
    return new Sign<>(name, false, kind, FactCoverageGoal.again(name, kind).condition());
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
