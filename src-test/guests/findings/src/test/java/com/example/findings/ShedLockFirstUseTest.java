package com.example.findings;

import dev.faultline.junit.SimulationTest;

class ShedLockFirstUseTest {
  private static final String SCENARIO = "scenarios/shedlock-first-use.yaml";

  @SimulationTest(scenario = SCENARIO, seeds = 2)
  void theJobNeverRuns() {}

  @SimulationTest(
      scenario = SCENARIO,
      set = {"expect=pass", "faults=[{at: 0s, for: 200ms, kill: {target: database}}]"},
      seeds = 2)
  void anotherOutageOnlyDelaysIt() {}
}
