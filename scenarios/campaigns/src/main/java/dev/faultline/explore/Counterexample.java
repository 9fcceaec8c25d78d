package dev.faultline.explore;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;

/**
 * A shortest path to a violation, as a scenario that the engine has run.
 *
 * @param yaml the scenario's file
 * @param result of that run
 * @param steps one for each entry of the schedule
 */
public record Counterexample(
    Scenario scenario, String yaml, RunResult result, Violation violation, List<Step> steps) {
  public static final String FILE = "counterexample.yaml";

  /**
   * @param event its number in the run; empty if it runs no handler
   */
  public record Step(String words, Optional<Long> event) {}

  public Schedule schedule() {
    return scenario.schedule().orElseThrow();
  }
}
