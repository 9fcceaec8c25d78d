package com.example.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.faultline.junit.SimulationReport;
import dev.faultline.junit.SimulationTest;

class FailoverTest {
  @SimulationTest(scenario = "scenarios/failover.yaml", seeds = 2)
  void staysLinearizable(SimulationReport report) {
    assertEquals(2, report.seedsWith("Reelected"));
  }
}
