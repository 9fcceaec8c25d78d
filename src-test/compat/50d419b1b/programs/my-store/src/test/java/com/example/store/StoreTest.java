package com.example.store;

import dev.faultline.junit.SimulationTest;

/** Each seed that does not end as expected fails, with the command that replays it. */
class StoreTest {

  @SimulationTest(scenario = "scenarios/crashes.yaml", seeds = 3)
  void keepsAcknowledgedWrites() {}

  @SimulationTest(
      scenario = "scenarios/crashes.yaml",
      seeds = 1,
      set = {"system.config.properties.skipFsync=true", "expect={violation: linearizable}"})
  void losesWritesWithoutFsync() {}
}
