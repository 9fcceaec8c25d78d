package com.example.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.faultline.junit.SimulationReport;
import dev.faultline.junit.SimulationTest;
import org.junit.jupiter.api.Tag;

/** Each published bug shows in the release before its fix, and not in the release with it. */
class PublishedBugsTest {
  private static final String PASS = "expect=pass";

  @SimulationTest(scenario = "scenarios/empty-log.yaml", seeds = 1)
  void emptyLogPreventsTheStart(SimulationReport report) {
    assertEquals(1, report.seedsWith("NoHeader"));
  }

  @SimulationTest(
      scenario = "scenarios/empty-log.yaml",
      set = {PASS, "system.config.classpath=[../target/3.9.3/*]"},
      seeds = 1)
  void emptyLogIsDeletedAfterTheFix(SimulationReport report) {
    assertEquals(1, report.seedsWith("DeletedEmptyLog"));
  }

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/gap-in-diff.yaml", seeds = 2)
  void gapInADiffLosesAWrite(SimulationReport report) {
    assertEquals(2, report.seedsWith("DigestMismatch"));
  }

  @Tag("nightly")
  @SimulationTest(
      scenario = "scenarios/gap-in-diff.yaml",
      set = {PASS, "system.config.classpath=[../target/3.9.4/*]"},
      seeds = 2)
  void diffIsCompleteAfterTheFix(SimulationReport report) {
    assertEquals(0, report.seedsWith("DigestMismatch"));
  }

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/epoch-before-log.yaml", seeds = 2)
  void epochBeforeTheLogLosesAWrite() {}

  @Tag("nightly")
  @SimulationTest(
      scenario = "scenarios/epoch-before-log.yaml",
      set = {PASS, "system.config.classpath=[../target/3.9.2/*]"},
      seeds = 2)
  void logPrecedesTheEpochAfterTheFix() {}

  @SimulationTest(scenario = "scenarios/unlogged-diff.yaml", seeds = 2)
  void unloggedDiffLosesAWrite() {}

  @SimulationTest(
      scenario = "scenarios/unlogged-diff.yaml",
      set = {PASS, "system.config.classpath=[../target/3.6.3/*]"},
      seeds = 2)
  void diffIsLoggedAfterTheFix() {}

  @Tag("nightly")
  @SimulationTest(scenario = "scenarios/epoch-not-renamed.yaml", seeds = 2)
  void missedRenamePreventsTheStart(SimulationReport report) {
    assertEquals(2, report.seedsWith("EpochTooOld"));
  }

  @Tag("nightly")
  @SimulationTest(
      scenario = "scenarios/epoch-not-renamed.yaml",
      set = {PASS, "system.config.classpath=[../target/3.6.3/*]"},
      seeds = 2)
  void temporaryFileIsReadAfterTheFix() {}
}
