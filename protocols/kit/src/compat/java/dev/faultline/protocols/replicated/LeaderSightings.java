package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;

/**
 * @deprecated Use {@link LeaderContactTracker}.
 */
@Deprecated
public final class LeaderSightings<L> extends LeaderContactTracker<L> {
  public LeaderSightings(Context<?> context, Lease.Settings settings) {
    super(context, settings);
  }

  public LeaderSightings(Context<?> context, LeaseRules rules, Lease.Settings settings) {
    super(context, rules, settings);
  }
}
