package com.example.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.faultline.junit.SimulationReport;
import dev.faultline.junit.SimulationTest;
import org.junit.jupiter.api.Tag;

/** ZooKeeper 3.10.0: what it survives, and what it does not. */
class NewestReleaseTest {
  private static final String PASS = "expect=pass";
  private static final String EARLY_WRITEBACK = "system.config.writeback=1s";

  @SimulationTest(scenario = "scenarios/ensemble.yaml", seeds = 2)
  void survivesTheLossOfItsLeaders(SimulationReport report) {
    assertEquals(2, report.seedsWith("BecameLeader"));
    assertEquals(0, report.seedsWith("DigestMismatch"));
  }

  @Tag("nightly")
  @SimulationTest(
      scenario = "scenarios/ensemble.yaml",
      set = {"faults=[]", "duration=3s", "workload.rate=200/s", "workload.keys.count=2"},
      seeds = 2)
  void adapterIsLinearizableUnderContention(SimulationReport report) {
    assertEquals(0, report.seedsWith("DigestMismatch"));
  }

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/snapshot-before-epoch.yaml", seeds = 2)
  void snapshotOfALaterEpochPreventsTheStart(SimulationReport report) {
    assertEquals(2, report.seedsWith("EpochTooOld"));
  }

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/log-before-epoch.yaml", seeds = 2)
  void logOfALaterEpochPreventsTheStart(SimulationReport report) {
    assertEquals(2, report.seedsWith("EpochTooOld"));
  }

  @SimulationTest(scenario = "scenarios/unsynced-snapshot.yaml", seeds = 1)
  void lostFirstSnapshotPreventsTheStart(SimulationReport report) {
    assertEquals(1, report.seedsWith("NoSnapshot"));
  }

  @SimulationTest(
      scenario = "scenarios/unsynced-snapshot.yaml",
      set = {PASS, EARLY_WRITEBACK},
      seeds = 1)
  void firstSnapshotSurvivesAfterWriteback() {}

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/unsynced-log.yaml", seeds = 1)
  void lostEndOfAnOlderLogCausesAStaleRead() {}

  @Tag("nightly")
  @SimulationTest(
      scenario = "scenarios/unsynced-log.yaml",
      set = {PASS, EARLY_WRITEBACK},
      seeds = 1)
  void olderLogSurvivesAfterWriteback() {}

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/failed-sync.yaml", seeds = 2)
  void failedSyncDuringCatchUpPreventsALaterStart(SimulationReport report) {
    assertEquals(2, report.seedsWith("InvalidHeader"));
  }

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/stale-proposal.yaml", seeds = 2)
  void proposalOfAnOldEpochMakesFollowersExit(SimulationReport report) {
    assertEquals(2, report.seedsWith("UnmatchedCommit"));
  }

  @Tag("nightly")
  @SimulationTest(
      scenario = "scenarios/stale-proposal.yaml",
      set = {PASS, "faults[0].for=50ms"},
      seeds = 2)
  void stallThatEndsBeforeTheElectionIsHarmless() {}
}
