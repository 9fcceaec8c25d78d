package dev.faultline.explore;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.RunResult;

/**
 * A shortest path to a violation, as a scenario that the engine has run.
 *
 * @param yaml the scenario's file
 * @param result of that run
 */
public record Counterexample(
    Scenario scenario, String yaml, RunResult result, Violation violation) {
  public Schedule schedule() {
    return scenario.extensions().get(Schedule.class).orElseThrow();
  }
}
