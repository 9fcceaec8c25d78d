package dev.faultline.simulation;

import dev.faultline.check.FactObserver;
import dev.faultline.fault.FaultInjector;
import dev.faultline.fault.TriggerDefinitions;
import dev.faultline.trace.ScenarioDefinedFact;
import java.util.stream.Stream;

/** An occurrence of a trigger that a scenario section defines. Only the injector sees it. */
record DefinedTrigger(String name) implements ScenarioDefinedFact {
  /** Returns observers that evaluate the triggers of a run, and notify its injector. */
  static Stream<FactObserver> observers(RunSettings settings, FaultInjector faults) {
    return settings.extensions().all(TriggerDefinitions.class).stream()
        .flatMap(section -> section.triggers().entrySet().stream())
        .map(trigger ->
            (fact, node, time, event) -> {
              if (trigger.getValue().test(fact)) {
                faults.on(new DefinedTrigger(trigger.getKey()), node, time);
              }
            });
  }
}
