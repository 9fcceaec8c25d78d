package dev.faultline.protocols.timedlock;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.exclusion.MutualExclusion;
import dev.faultline.protocols.exclusion.NoWriteOnFailureInvariant;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueIs;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueWritten;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/** The invariants of locks that expire. */
final class TimedLockInvariants {
  private TimedLockInvariants() {}

  /** Creates the invariants for one run, in which {@code quorum} servers must grant a lock. */
  static List<Invariant> of(String system, List<NodeId> servers, int quorum, Duration lease) {
    return List.of(
        new MutualExclusion(system),
        new LeaseSafetyInvariant(system, servers, quorum, lease),
        new NoWriteOnFailureInvariant(system),
        new SyncBeforeAckInvariant(
            system,
            List.of(ValueIs.class, ValueWritten.class, Taken.class),
            (node, emitted) -> !(emitted.content() instanceof Taken answer) || answer.granted()));
  }
}
