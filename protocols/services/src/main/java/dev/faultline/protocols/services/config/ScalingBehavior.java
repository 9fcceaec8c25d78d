package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;
import java.util.List;

/** The {@code behavior} of an autoscaler. */
public record ScalingBehavior(
    @About("The rules for adding replicas.") Rules scaleUp,
    @About("The rules for removing replicas.") Rules scaleDown) {

  @Defaults
  public static final ScalingBehavior DEFAULT =
      new ScalingBehavior(
          Rules.DEFAULT,
          new Rules(300, SelectPolicy.MAX, List.of(new Limit(Limit.Type.PERCENT, 100, 15))));

  public enum SelectPolicy {
    @Spelled("Max")
    MAX,
    @Spelled("Min")
    MIN,
    @Spelled("Disabled")
    DISABLED
  }

  /** The rules for one direction. */
  @NotSimulated("tolerance")
  public record Rules(
      @About("For how long earlier recommendations hold back a change; 0 to 3600.")
          int stabilizationWindowSeconds,
      @About("Max applies the policy that allows the largest change, and Min the smallest.")
          SelectPolicy selectPolicy,
      @About("The limits on the change within a period.") List<Limit> policies) {

    @Defaults
    public static final Rules DEFAULT =
        new Rules(
            0,
            SelectPolicy.MAX,
            List.of(new Limit(Limit.Type.PODS, 4, 15), new Limit(Limit.Type.PERCENT, 100, 15)));

    public Rules {
      policies = List.copyOf(policies);
      Require.between("stabilizationWindowSeconds", stabilizationWindowSeconds, 0, 3600);
      if (policies.isEmpty()) {
        throw new IllegalArgumentException("policies: expected at least one policy");
      }
    }
  }

  /** A scaling policy. */
  public record Limit(
      @About("Whether the value counts pods or percent.") Type type,
      @About("The largest change within the period; at least 1.") int value,
      @About("The length of the period; 1 to 1800.") int periodSeconds) {

    public enum Type {
      @Spelled("Pods")
      PODS,
      @Spelled("Percent")
      PERCENT
    }

    public Limit {
      Require.between("value", value, 1, 100_000);
      Require.between("periodSeconds", periodSeconds, 1, 1800);
    }
  }
}
