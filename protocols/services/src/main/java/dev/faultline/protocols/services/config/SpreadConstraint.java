package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;

/** A topology spread constraint. It selects all pods of its own service. */
@NotSimulated("labelSelector matchLabelKeys minDomains nodeAffinityPolicy nodeTaintsPolicy")
public record SpreadConstraint(
    @About("By how many pods a domain may exceed the emptiest one.") int maxSkew,
    @About("Whether the domains are hosts or zones.") TopologyKey topologyKey,
    @About("DoNotSchedule leaves a pod pending; ScheduleAnyway only prefers a lower skew.")
        WhenUnsatisfiable whenUnsatisfiable) {

  @Defaults
  public static final SpreadConstraint DEFAULT =
      new SpreadConstraint(1, TopologyKey.ZONE, WhenUnsatisfiable.DO_NOT_SCHEDULE);

  public enum WhenUnsatisfiable {
    @Spelled("DoNotSchedule")
    DO_NOT_SCHEDULE,
    @Spelled("ScheduleAnyway")
    SCHEDULE_ANYWAY
  }

  public SpreadConstraint {
    Require.between("maxSkew", maxSkew, 1, ServiceSpec.MAX_REPLICAS);
  }

  public boolean isRequired() {
    return whenUnsatisfiable == WhenUnsatisfiable.DO_NOT_SCHEDULE;
  }
}
