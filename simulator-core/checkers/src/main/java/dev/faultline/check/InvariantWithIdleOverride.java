package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Wraps an invariant to override {@link Invariant#mayBeIdle}, which depends on the system. */
public record InvariantWithIdleOverride(Invariant rule, boolean mayBeIdle) implements Invariant {
  public InvariantWithIdleOverride {
    rule = unwrap(rule);
  }

  /** Returns an invariant without this wrapper, which hides the other interfaces that it has. */
  public static Invariant unwrap(Invariant invariant) {
    return invariant instanceof InvariantWithIdleOverride same ? same.rule() : invariant;
  }

  @Override
  public String name() {
    return rule.name();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return rule.observes();
  }

  @Override
  public List<Class<?>> watches() {
    return rule.watches();
  }

  @Override
  public boolean seesCause() {
    return rule.seesCause();
  }

  @Override
  public String reason() {
    return rule.reason();
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return rule.claim(fact, node);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    rule.on(fact, node, verdicts);
  }

  @Override
  public boolean judgesRest() {
    return rule.judgesRest();
  }

  @Override
  public void atRest(Verdicts verdicts) {
    rule.atRest(verdicts);
  }
}
