package com.example.kraft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.faultline.junit.SimulationReport;
import dev.faultline.junit.SimulationTest;
import org.junit.jupiter.api.Tag;

/**
 * Kafka's Raft: what it survives, one way in which it stops, and what it needs from its machines.
 */
class KraftTest {
  @SimulationTest(scenario = "scenarios/calm.yaml", seeds = 5)
  void servesClients(SimulationReport report) {
    assertTrue(report.seedsWith("Committed") == 5, "every seed gets something done");
  }

  @Tag("system")
  @SimulationTest(scenario = "scenarios/crashes.yaml", seeds = 20)
  void survivesCrashesAndPartitions(SimulationReport report) {
    assertTrue(report.seedsWith("Elected") == 20, "every seed has a leader");
  }

  @Tag("system")
  @SimulationTest(scenario = "scenarios/lagging-follower.yaml", seeds = 5)
  void followersCatchUpBySnapshot() {}

  @Tag("system")
  @SimulationTest(scenario = "scenarios/restarted-candidate.yaml", seeds = 5)
  void restartedCandidateStops() {}

  @SimulationTest(scenario = "scenarios/single-server.yaml", seeds = 1)
  void singleServerCommitsBeforeItFlushes() {}

  @Tag("system")
  @SimulationTest(scenario = "scenarios/clocks-set-back.yaml", seeds = 5)
  void clocksThatAreSetBackDelayElections() {}
}
