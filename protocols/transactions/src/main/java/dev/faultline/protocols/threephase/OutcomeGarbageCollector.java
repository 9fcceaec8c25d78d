package dev.faultline.protocols.threephase;

import dev.faultline.protocols.threephase.ThreePhaseDurableState.Vote;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Garbage collection of transaction outcomes, by low-water marks that heartbeats carry.
 *
 * <p>A server's marks promise two things about every transaction below them: its coordinator has
 * ended or lost it, and this server has either durably finished it or had not voted by then. A
 * transaction below the marks of all participants has therefore committed at all its participants,
 * or can never commit. Its outcome is dropped, and abort is presumed from then on.
 */
final class OutcomeGarbageCollector {
  private final NodeId self;
  private final ThreePhaseDurableState log;
  private final Coordinator coordinator;

  /** The highest marks that each participant has announced. */
  private final SortedMap<NodeId, LowWaterMarks> announced = new TreeMap<>();

  /** Coordinators have ended or lost all their transactions below these marks. */
  private LowWaterMarks ended;

  /** This server's marks, as of its last sync. */
  private LowWaterMarks durable;

  /** Starts from the initial marks, also after a restart: heartbeats bring the current ones. */
  OutcomeGarbageCollector(
      NodeId self,
      int servers,
      List<NodeId> participants,
      ThreePhaseDurableState log,
      Coordinator coordinator) {
    this.self = self;
    this.log = log;
    this.coordinator = coordinator;
    this.ended = LowWaterMarks.initial(servers);
    this.durable = ended;
    participants.forEach(participant -> announced.put(participant, ended));
  }

  /** Returns the marks for a heartbeat. New ones wait for a sync, which must not delay it. */
  LowWaterMarks announce() {
    LowWaterMarks current = currentMarks();
    log.wal().whenDurable(() -> durable = current);
    receive(self, durable);
    return durable;
  }

  private LowWaterMarks currentMarks() {
    LowWaterMarks marks = ended.with(coordinator.oldestOpen());
    for (Vote vote : log.inDoubt()) {
      if (marks.isAbove(vote.branch().id())) {
        marks = marks.with(vote.branch().id());
      }
    }
    return marks;
  }

  /** Records a server's marks, and drops the outcomes below the marks of all participants. */
  void receive(NodeId from, LowWaterMarks marks) {
    ended = ended.max(marks);
    announced.computeIfPresent(from, (same, before) -> before.max(marks));
    LowWaterMarks common =
        announced.values().stream().reduce(ended, LowWaterMarks::min).max(log.forgotten());
    if (!common.equals(log.forgotten())) {
      log.forgetBelow(common);
      coordinator.forgetBelow(common);
    }
  }
}
