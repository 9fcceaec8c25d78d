package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupConfig;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Holds;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Stopped;
import dev.faultline.testkit.FilteringInvariantHarness;
import org.junit.jupiter.api.Test;

class CauseRulesTest {
  private static final Position END = new Position(2, 9);

  private static FilteringInvariantHarness rule(String name) {
    return new FilteringInvariantHarness(
        PrimaryBackupInvariants.of(PrimaryBackupConfig.DEFAULT), "primary-backup/" + name);
  }

  @Test
  void aBackupConfirmsWhatItsLogHasSynced() {
    rule("durable-first")
        .sends("n2", new Confirm(2, 1, END), "n1", "hints/wal")
        .findsNothing()
        .sends("n2", new Confirm(2, 1, END), "n1", "wal")
        .finds("n2 sent Confirm to n1 before its writes were synced");
  }

  @Test
  void aFencedServerRefusesTheEarlierEpoch() {
    rule("promises-kept")
        .sends("n2", new Stopped(3, END), "n3")
        .sends("n2", new Confirm(2, 1, END), "n1")
        .finds("n2 answered in epoch 2 after it had answered in the later epoch 3");
  }

  @Test
  void aMonitorHasAnEpochForEachGroup() {
    rule("promises-kept")
        .sees("n1", new Holds(1, END, 0))
        .sees("n4", new Holds(2, END, 0))
        .sends("m1", new Noted(5, 1, 0), "n1")
        .sends("m1", new Noted(2, 1, 0), "n4")
        .findsNothing();
  }

  @Test
  void aBackupKeepsWhatItConfirmed() {
    rule("promises-kept")
        .sends("n2", new Confirm(2, 1, END), "n1")
        .sends("n2", new Confirm(2, 2, new Position(2, 8)), "n1")
        .finds(
            "the log of n2 ends at entry 8 of epoch 2, although it had acknowledged entry 9 of epoch 2");
  }

  @Test
  void equalLogsGiveEqualData() {
    rule("same-log-same-data")
        .sees("n1", new Holds(1, END, 11))
        .sees("n4", new Holds(2, END, 12))
        .findsNothing()
        .sees("n2", new Holds(1, END, 12))
        .finds(
            "n2 and n1 have different data after applying the same log up to entry 9 of epoch 2");
  }
}
