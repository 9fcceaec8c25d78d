package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** A trigger: the condition on which a fault begins. */
public sealed interface StartCondition {
  /** Triggers at a fixed virtual time. */
  record At(Duration time) implements StartCondition {
    public At {
      Require.notNegative("at", time);
    }
  }

  /**
   * Triggers on a fact, a message or a call.
   *
   * @param node if present, only the events of this node count
   * @param nth the occurrence that triggers the fault, from 1
   * @param offset the delay between the event and the fault
   */
  record OnEvent(EventTrigger event, Optional<NodeId> node, int nth, Duration offset)
      implements StartCondition {
    public OnEvent {
      Require.atLeast(1, "nth", nth);
      Require.notNegative("offset", offset);
    }
  }

  /**
   * Triggers during a disk sync.
   *
   * @param point before the sync completes, or before its callbacks run
   * @param node if present, only syncs on this node count
   * @param nth the occurrence that triggers the fault, from 1
   */
  record OnDisk(DiskPoint point, Optional<NodeId> node, int nth) implements StartCondition {
    public OnDisk {
      Require.atLeast(1, "nth", nth);
    }
  }

  /** The points of a disk sync at which a fault can be injected. */
  enum DiskPoint {
    /** The sync is about to complete: nothing that it covers is durable yet. */
    BEFORE_SYNC,
    /** The sync is complete and its callback has not run. */
    AFTER_SYNC
  }
}
