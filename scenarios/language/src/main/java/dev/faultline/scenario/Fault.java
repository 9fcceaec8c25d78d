package dev.faultline.scenario;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;

/** One entry of a scenario's {@code faults} list. */
public sealed interface Fault {
  /** Returns the id, which is unique within the scenario. */
  String id();

  /** Returns the effect that is injected. */
  Effect effect();

  /** Returns a copy with another id. */
  Fault named(String id);

  /** A fault that is injected once. */
  record Once(FaultAction action) implements Fault {
    @Override
    public String id() {
      return action.id();
    }

    @Override
    public Effect effect() {
      return action.effect();
    }

    @Override
    public Fault named(String id) {
      return new Once(new FaultAction(id, action.start(), action.duration(), action.effect()));
    }
  }

  /** A fault that is injected repeatedly. */
  record Repeated(FaultRule rule) implements Fault {
    @Override
    public String id() {
      return rule.id();
    }

    @Override
    public Effect effect() {
      return rule.effect();
    }

    @Override
    public Fault named(String id) {
      return new Repeated(new FaultRule(id, rule.schedule(), rule.duration(), rule.effect()));
    }
  }
}
