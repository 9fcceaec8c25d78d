package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** A trigger: the condition on which a fault begins. */
public sealed interface Anchor {
  /** Triggers at a fixed virtual time. */
  record At(Duration time) implements Anchor {
    public At {
      Require.notNegative("at", time);
    }
  }

  /**
   * Triggers when a fact is reported.
   *
   * @param fact the simple name of the fact's class: {@code BecameLeader}
   * @param node if present, only reports by this node count
   * @param nth the occurrence that triggers the fault, from 1
   * @param offset the delay between the report and the fault
   */
  record OnFact(String fact, Optional<NodeId> node, int nth, Duration offset) implements Anchor {
    public OnFact {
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
  record OnDisk(DiskPoint point, Optional<NodeId> node, int nth) implements Anchor {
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
