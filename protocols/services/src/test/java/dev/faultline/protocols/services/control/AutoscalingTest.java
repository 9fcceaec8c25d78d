package dev.faultline.protocols.services.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.config.AutoscalerSpec;
import dev.faultline.protocols.services.config.ScalingBehavior;
import dev.faultline.protocols.services.config.ScalingBehavior.Limit;
import dev.faultline.protocols.services.config.ScalingBehavior.Rules;
import dev.faultline.protocols.services.config.ScalingBehavior.SelectPolicy;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class AutoscalingTest {

  private static final long SECOND = 1_000_000_000;
  private static final ReplicaCalculator HALF = new ReplicaCalculator(50, true);

  private static OptionalInt recommend(int ready, double percent, int unready, int missing) {
    return HALF.replicas(
        ready + unready + missing,
        new ReplicaCalculator.Pods(Collections.nCopies(ready, percent), unready, missing));
  }

  private static ScalingLimiter limiter(int current, Optional<ScalingBehavior> behavior) {
    return new ScalingLimiter(
        new AutoscalerSpec(Optional.of(2), 100, Optional.of(50), Optional.empty(), behavior),
        current,
        0);
  }

  @Test
  void replicasFollowTheUsageOutsideTheTolerance() {
    assertThat(recommend(10, 55, 0, 0)).hasValue(10);
    assertThat(recommend(10, 56, 0, 0)).hasValue(12);
    assertThat(recommend(10, 45, 0, 0)).hasValue(10);
    assertThat(recommend(10, 21, 0, 0)).hasValue(5);
  }

  @Test
  void unreadyAndMissingPodsCountAsIdleWhenScalingUp() {
    assertThat(recommend(5, 100, 5, 0)).hasValue(10);
    assertThat(recommend(5, 60, 0, 5)).as("the direction would reverse").hasValue(10);
    assertThat(recommend(5, 200, 5, 0)).hasValue(20);
  }

  @Test
  void missingPodsCountAsFullyUsedWhenScalingDown() {
    assertThat(recommend(9, 10, 0, 1)).hasValue(4);
    assertThat(recommend(9, 10, 1, 0)).as("unready pods are left out").hasValue(2);
    assertThat(recommend(0, 0, 2, 1)).isEmpty();
  }

  @Test
  void growthPerPeriodDependsOnWhetherThereIsABehavior() {
    assertThat(limiter(3, Optional.empty()).normalize(3, 50, 15 * SECOND)).isEqualTo(6);
    assertThat(limiter(3, Optional.of(ScalingBehavior.DEFAULT)).normalize(3, 50, 15 * SECOND))
        .isEqualTo(7);
    assertThat(limiter(9, Optional.of(ScalingBehavior.DEFAULT)).normalize(9, 50, 15 * SECOND))
        .isEqualTo(18);
  }

  @Test
  void theHighestRecommendationOfFiveMinutesHolds() {
    ScalingLimiter limiter = limiter(10, Optional.empty());
    assertThat(limiter.normalize(10, 6, 100 * SECOND)).isEqualTo(10);
    assertThat(limiter.normalize(10, 1, 300 * SECOND)).isEqualTo(10);
    assertThat(limiter.normalize(10, 1, 315 * SECOND)).isEqualTo(6);
    assertThat(limiter.normalize(6, 1, 415 * SECOND)).as("minReplicas").isEqualTo(2);
  }

  @Test
  void aPolicyCountsTheChangesOfItsPeriod() {
    Rules slow =
        new Rules(
            0,
            SelectPolicy.MIN,
            List.of(new Limit(Limit.Type.PODS, 3, 60), new Limit(Limit.Type.PERCENT, 50, 60)));
    ScalingLimiter limiter = limiter(20, Optional.of(new ScalingBehavior(Rules.DEFAULT, slow)));
    assertThat(limiter.normalize(20, 5, 15 * SECOND)).isEqualTo(17);
    limiter.observe(17, 15 * SECOND);
    assertThat(limiter.normalize(17, 5, 60 * SECOND)).isEqualTo(17);
    assertThat(limiter.normalize(17, 5, 75 * SECOND)).isEqualTo(14);
  }
}
