package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.exclusion.ExclusionFact.Locked;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.protocols.exclusion.HoldFailed;
import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.timedlock.TimedLockFact.LockRemoved;
import dev.faultline.protocols.timedlock.TimedLockFact.LockTaken;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.testkit.FilteringInvariantHarness;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimedLockInvariantsTest {
  private static final Duration LEASE = Duration.ofSeconds(1);
  private static final Tenure C1 = new Tenure(new Session(NodeId.of("c1"), 0), 1);
  private static final Tenure C2 = new Tenure(new Session(NodeId.of("c2"), 0), 1);

  private static FilteringInvariantHarness rule(String name) {
    List<NodeId> servers = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
    return new FilteringInvariantHarness(
        TimedLockInvariants.of("redlock", servers, 2, LEASE), "redlock/" + name);
  }

  private static FilteringInvariantHarness grantedByN1() {
    return rule("leases-kept")
        .sees("n1", new LockTaken("k1", C1))
        .sends("n1", new Taken(C1, true), "c1");
  }

  @Test
  void aLockIsKeptForItsLease() {
    grantedByN1().after(LEASE).sees("n1", new LockTaken("k1", C2)).findsNothing();
    grantedByN1()
        .after(LEASE.dividedBy(2))
        .sees("n1", new LockTaken("k1", C2))
        .finds("n1 gave k1 to c2 while the lease of c1 was running");
  }

  @Test
  void onlyItsOwnerReleasesIt() {
    grantedByN1().sees("n1", new LockRemoved("k1", C1, C1), new LockTaken("k1", C2)).findsNothing();
    grantedByN1()
        .sees("n1", new LockRemoved("k1", C1, C2))
        .finds("n1 released k1 for c2 while the lease of c1 was running");
  }

  @Test
  void aCrashMayLoseWhatWasNotConfirmed() {
    rule("leases-kept").sees("n1", new LockTaken("k1", C1), new LockTaken("k1", C2)).findsNothing();
  }

  @Test
  void aHolderNeedsAMajority() {
    grantedByN1()
        .sees("c1", new Locked("k1", C1))
        .finds(
            "c1 took the lock k1 with unexpired grants from only 1 of the 2 servers that it needs");
  }

  @Test
  void aFailedHolderWritesNothing() {
    rule("failed-means-no-effect")
        .sees("c1", new HoldFailed(C1))
        .sees("r1", new ValueStored("k1", C2, 1))
        .findsNothing()
        .sees("r1", new ValueStored("k1", C1, 2))
        .finds("c1 reported its critical section as failed, but the resource stored its write");
  }

  @Test
  void aGrantWaitsForTheSyncAndARefusalDoesNot() {
    rule("durable-first")
        .sends("n1", new Taken(C2, false), "c2", "wal")
        .sends("n1", new Taken(C1, true), "c1", "wal")
        .finds("n1 sent Taken to c1 before its writes were synced");
  }
}
