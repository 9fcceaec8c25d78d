package dev.faultline.protocols.coordination.invariants;

import dev.faultline.protocols.coordination.CoordinationFact.ActedAsLeader;
import dev.faultline.protocols.coordination.CoordinationFact.CameFirst;
import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.protocols.coordination.CoordinationFact.PassedBarrier;
import dev.faultline.protocols.coordination.CoordinationFact.SawRevision;
import dev.faultline.protocols.coordination.CoordinationFact.SessionBegan;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.CoordinationFact.WatchSet;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Watch;
import dev.faultline.protocols.coordination.recipes.Barrier;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.Test;

class CoordinationInvariantsTest {
  private static final EntryPath A = EntryPath.parse("/a");
  private static final EntryPath B = EntryPath.parse("/b");
  private static final EntryPath LINE = EntryPath.RECIPES.child("line");
  private static final NodeId C1 = NodeId.of("c1");

  private final EntryChanged changeOfA = new EntryChanged(4, A, "v");
  private final Fact[] bothChanged = {
    new WatchSet(2, 1, Watch.entry(A)),
    new WatchSet(3, 1, Watch.entry(B)),
    changeOfA,
    new EntryChanged(5, B, "v")
  };
  private final Notified ofA = new Notified(1, Watch.entry(A), 4);
  private final Notified ofB = new Notified(1, Watch.entry(B), 5);

  @Test
  void noticesComeInOrderAndOnce() {
    new InvariantHarness(new WatchOrderInvariant("s"))
        .sees("n1", bothChanged)
        .sees("n2", bothChanged)
        .sees("c1", ofA, ofB)
        .findsNothing();
    new InvariantHarness(new WatchOrderInvariant("s"))
        .sees("n1", bothChanged)
        .sees("c1", ofB)
        .finds("c1 was notified of /b (revision 5) before /a (revision 4)", changeOfA, ofB);
    new InvariantHarness(new WatchOrderInvariant("s"))
        .sees("n1", bothChanged)
        .sees("c1", ofA, ofB, ofB)
        .finds("c1 was notified of a change of /b, although none of its watches had fired", ofB);
  }

  @Test
  void aNoticeComesBeforeTheStateThatItTellsOf() {
    new InvariantHarness(new WatchDeliveryInvariant("s"))
        .sees("n1", bothChanged)
        .sees("c1", new SawRevision(1, 3), ofA, new SawRevision(1, 4))
        .findsNothing();
    new InvariantHarness(new WatchDeliveryInvariant("s"))
        .sees("n1", bothChanged)
        .sees("c1", new SawRevision(1, 4))
        .finds(
            "c1 saw revision 4 before its watch on /a was notified of revision 4",
            changeOfA,
            new SawRevision(1, 4));
  }

  @Test
  void entriesGoBeforeTheirSession() {
    EntryCreated made = new EntryCreated(2, A, "", 1);
    SessionEnded ended = new SessionEnded(4, 1, C1);
    new InvariantHarness(new EphemeralCleanupInvariant("s"))
        .sees("n1", made, new EntryDeleted(3, A, "", 1), ended)
        .findsNothing();
    new InvariantHarness(new EphemeralCleanupInvariant("s"))
        .sees("n1", made, ended)
        .finds("the ephemeral entry /a still exists after its session 1 has ended", made, ended);
  }

  @Test
  void theSessionOfAnEarlierLifeHasEndedAtRest() {
    Fact[] both = {new SessionBegan(1, C1), new SessionBegan(2, C1)};
    new InvariantHarness(new SessionExpiryInvariant("s"))
        .sees("n1", both)
        .sees("n1", new SessionEnded(3, 1, C1))
        .atRest()
        .findsNothing();
    new InvariantHarness(new SessionExpiryInvariant("s"))
        .sees("n1", both)
        .atRest()
        .finds("c1 still has two sessions at quiescence", both);
  }

  @Test
  void whoHoldsWasFirstInLineOnce() {
    EntryCreated holder = new EntryCreated(3, LINE.child("n3"), "c1", 1);
    EntryCreated waiter = new EntryCreated(4, LINE.child("n4"), "c2", 2);
    CameFirst claim = new CameFirst(LINE, 4);
    new InvariantHarness(new FifoGrantInvariant("s"))
        .sees("n1", holder, waiter, gone(holder, 5), gone(waiter, 6))
        .sees("c2", claim)
        .findsNothing();
    new InvariantHarness(new FifoGrantInvariant("s"))
        .sees("n1", holder, waiter)
        .sees("c2", claim)
        .finds(
            "c2 acquired /recipes/line, although its entry was not at the head of the queue",
            waiter,
            claim);
    new InvariantHarness(new FifoGrantInvariant("s"))
        .sees("n1", holder, waiter, gone(waiter, 5), gone(holder, 6))
        .sees("c2", claim)
        .finds(
            "c2 acquired /recipes/line, although its queue entry was deleted before it reached the head",
            gone(waiter, 5),
            claim);
  }

  private static EntryDeleted gone(EntryCreated entry, long revision) {
    return new EntryDeleted(revision, entry.path(), entry.data(), entry.owner());
  }

  @Test
  void anEarlierWinnerMayHearLateButNotAct() {
    CameFirst later = new CameFirst(LINE, 7);
    ActedAsLeader act = new ActedAsLeader(LINE, 3);
    new InvariantHarness(new SingleLeaderInvariant("s"))
        .sees("c2", later)
        .sees("c1", new CameFirst(LINE, 3))
        .sees("c2", new ActedAsLeader(LINE, 7))
        .findsNothing();
    new InvariantHarness(new SingleLeaderInvariant("s"))
        .sees("c2", later)
        .sees("c1", new CameFirst(LINE, 3), act)
        .finds("c1 acted as leader of /recipes/line after c2 had taken over", later, act);
  }

  @Test
  void aClientCountsOnceAtABarrierAndOnlyWhileItIsThere() {
    EntryPath barrier = Barrier.ALL.child("b");
    EntryCreated one = new EntryCreated(3, Barrier.waitingAt(barrier).child("n3"), "c1", 1);
    EntryCreated again = new EntryCreated(4, Barrier.waitingAt(barrier).child("n4"), "c1", 2);
    EntryCreated other = new EntryCreated(9, Barrier.waitingAt(barrier).child("n9"), "c2", 8);
    PassedBarrier passed = new PassedBarrier(barrier, 2);
    new InvariantHarness(new BarrierSafetyInvariant("s"))
        .sees("n1", one, other, gone(one, 10))
        .sees("c2", passed)
        .findsNothing();
    new InvariantHarness(new BarrierSafetyInvariant("s"))
        .sees("n1", one, again, gone(one, 5), gone(again, 6), other)
        .sees("c2", passed)
        .finds(
            "c2 passed the barrier /recipes/barriers/b, although the number of clients waiting at once was at most 1",
            passed);
  }
}
