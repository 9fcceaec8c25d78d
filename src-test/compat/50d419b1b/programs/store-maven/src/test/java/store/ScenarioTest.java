package store;

import dev.faultline.junit.SimulationTest;

/** Each seed that does not end as expected fails, with the commands that replay and shrink it. */
class ScenarioTest {
  @SimulationTest(scenario = "store.yaml", seeds = 20)
  void survivesTheScenario() {}

  /** Generates the faults, network, workload and settings of each seed, as a campaign does. */
  @SimulationTest(scenario = "store.yaml", seeds = 100, swarm = true)
  void survivesGeneratedScenarios() {}
}
