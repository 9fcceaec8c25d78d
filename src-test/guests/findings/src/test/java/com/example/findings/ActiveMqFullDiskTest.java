package com.example.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.faultline.junit.SimulationReport;
import dev.faultline.junit.SimulationTest;

class ActiveMqFullDiskTest {
  private static final String SCENARIO = "scenarios/activemq-full-disk.yaml";

  @SimulationTest(scenario = SCENARIO, seeds = 2)
  void gapInTheJournalPreventsTheStart(SimulationReport report) {
    assertEquals(2, report.seedsWith("RecoveryFailed"));
  }

  @SimulationTest(
      scenario = SCENARIO,
      set = {"expect=pass", "system.config.jvmOptions=[-DstopWhenFull=true]"},
      seeds = 2)
  void brokerThatStopsAtTheFirstErrorRecovers(SimulationReport report) {
    assertEquals(2, report.seedsWith("WriteFailed"));
  }
}
