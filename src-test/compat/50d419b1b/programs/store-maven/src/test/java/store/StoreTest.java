package store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.faultline.junit.SimulationReport;
import dev.faultline.junit.SimulationTest;

class StoreTest {
  @SimulationTest(scenario = "store.yaml", seeds = 100)
  void survivesCrashes(SimulationReport report) {
    assertTrue(report.seedsWith("Durable") > 0, "the server acknowledges requests");
  }
}
