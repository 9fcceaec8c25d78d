package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.random.Choices;

/**
 * @deprecated Use {@link RecurringFaultGenerator}.
 */
@Deprecated
public final class RuleExpander extends RecurringFaultGenerator {
  public RuleExpander(FaultInjector injector, Engine engine, Choices choices) {
    super(injector, engine, choices);
  }
}
