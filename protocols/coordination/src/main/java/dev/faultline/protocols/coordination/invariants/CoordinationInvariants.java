package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantWithIdleOverride;
import java.util.List;

/**
 * Creates the invariants of the coordination service and its recipes for one run, with names that
 * begin with {@code system}. A run passes them even if it never uses the feature that they check.
 */
public final class CoordinationInvariants {
  private CoordinationInvariants() {}

  /** Returns the invariants of sessions and watches. */
  public static List<Invariant> ofService(String system) {
    return List.of(
        mayBeIdle(new WatchOrderInvariant(system)),
        mayBeIdle(new WatchDeliveryInvariant(system)),
        mayBeIdle(new EphemeralCleanupInvariant(system)),
        mayBeIdle(new SessionExpiryInvariant(system)));
  }

  /** Returns the invariant of lock and election queues. */
  public static Invariant ofContenders(String system) {
    return mayBeIdle(new FifoGrantInvariant(system));
  }

  /** Returns the invariants of queues, lease-based leaders and barriers. */
  public static List<Invariant> ofRecipes(String system) {
    return List.of(
        ofContenders(system),
        mayBeIdle(new SingleLeaderInvariant(system)),
        mayBeIdle(new BarrierSafetyInvariant(system)));
  }

  private static Invariant mayBeIdle(Invariant invariant) {
    return new InvariantWithIdleOverride(invariant, true);
  }
}
