package dev.faultline.order;

import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The version that a rollout deploys, with its defects.
 *
 * @param restart whether the image stays the same, as in {@code kubectl rollout restart}
 * @param errors the share of requests that fail
 * @param slowdown multiplies the CPU time of each request; at least 1
 * @param crashAfter how long each process runs before it exits
 * @param neverReady whether its readiness probe always fails
 */
public record Release(
    boolean restart,
    Share errors,
    double slowdown,
    Optional<Duration> crashAfter,
    boolean neverReady) {

  /** A new image that behaves like the old one. */
  public static final Release HEALTHY = new Release(false, Share.NONE, 1, Optional.empty(), false);

  public Release {
    Require.between("slowdown", slowdown, 1, 1_000_000);
    crashAfter.ifPresent(time -> Require.withinADay("crashAfter", time));
  }

  /** Describes each defect in a few words; empty for a healthy version. */
  public List<String> defects() {
    List<String> defects = new ArrayList<>();
    if (errors.value() > 0) {
      defects.add(errors + " errors");
    }
    if (slowdown > 1) {
      defects.add(BigDecimal.valueOf(slowdown).stripTrailingZeros().toPlainString() + "x slower");
    }
    crashAfter.ifPresent(time -> defects.add("crashes after " + Durations.format(time)));
    if (neverReady) {
      defects.add("never ready");
    }
    return defects;
  }
}
