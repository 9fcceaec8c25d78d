package dev.faultline.protocols.services.control;

import dev.faultline.protocols.services.config.AutoscalerSpec;
import dev.faultline.protocols.services.config.ScalingBehavior;
import dev.faultline.protocols.services.config.ScalingBehavior.Limit;
import dev.faultline.protocols.services.config.ScalingBehavior.Rules;
import dev.faultline.protocols.services.config.ScalingBehavior.SelectPolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Stabilizes an autoscaler's recommendations and limits their rate, after {@code horizontal.go}.
 */
final class ScalingLimiter {

  private static final int DOWNSCALE_STABILIZATION_SECONDS = 300;

  /** The longest stabilization window; periods of policies are shorter. */
  private static final long HISTORY_NANOS = Duration.ofHours(1).toNanos();

  private final AutoscalerSpec spec;
  private final Deque<Entry> recommendations = new ArrayDeque<>();
  private final Deque<Entry> changes = new ArrayDeque<>();
  private int observed;

  private record Entry(long nanos, int value) {}

  /** Creates a limiter whose first recommendation is the current number of replicas. */
  ScalingLimiter(AutoscalerSpec spec, int current, long now) {
    this.spec = spec;
    this.observed = current;
    recommendations.add(new Entry(now, current));
  }

  /** Records a recommendation, and returns the number of replicas to scale to. */
  int normalize(int current, int recommended, long now) {
    int limited =
        spec.behavior()
            .map(behavior -> withBehavior(behavior, current, recommended, now))
            .orElseGet(() -> withoutBehavior(current, recommended, now));
    add(recommendations, new Entry(now, recommended));
    return Math.clamp(limited, spec.lowestReplicas(), spec.maxReplicas());
  }

  /**
   * Notes the stored number of replicas. A change counts against the scaling policies from the time
   * of its request, and a request that was never stored does not count.
   */
  void observe(int current, long requestedNanos) {
    if (current != observed) {
      add(changes, new Entry(requestedNanos, current - observed));
      observed = current;
    }
  }

  /** Unlike the variant with {@code behavior}, this window includes its start. */
  private int withoutBehavior(int current, int recommended, long now) {
    int highest =
        within(recommendations, DOWNSCALE_STABILIZATION_SECONDS, now - 1)
            .reduce(recommended, Math::max);
    return Math.min(highest, Math.max(2 * current, 4));
  }

  private int withBehavior(ScalingBehavior behavior, int current, int recommended, long now) {
    int up =
        within(recommendations, behavior.scaleUp().stabilizationWindowSeconds(), now)
            .reduce(recommended, Math::min);
    int down =
        within(recommendations, behavior.scaleDown().stabilizationWindowSeconds(), now)
            .reduce(recommended, Math::max);
    int stabilized = Math.clamp(current, up, down);
    return stabilized > current
        ? Math.min(stabilized, current + allowedChange(behavior.scaleUp(), 1, current, now))
        : Math.max(stabilized, current - allowedChange(behavior.scaleDown(), -1, current, now));
  }

  /** Returns by how many replicas the policies allow a change in a direction, 1 or -1. */
  private int allowedChange(Rules rules, int direction, int current, long now) {
    IntStream allowed =
        rules.policies().stream()
            .mapToInt(policy -> direction * (bound(policy, direction, current, now) - current));
    OptionalInt selected = rules.selectPolicy() == SelectPolicy.MIN ? allowed.min() : allowed.max();
    return rules.selectPolicy() == SelectPolicy.DISABLED ? 0 : Math.max(0, selected.orElse(0));
  }

  private int bound(Limit policy, int direction, int current, long now) {
    int atPeriodStart = current - within(changes, policy.periodSeconds(), now).sum();
    double scaled = atPeriodStart * (1 + direction * policy.value() / 100.0);
    return switch (policy.type()) {
      case PODS -> atPeriodStart + direction * policy.value();
      case PERCENT -> (int) (direction > 0 ? Math.ceil(scaled) : scaled);
    };
  }

  private static IntStream within(Deque<Entry> history, int seconds, long now) {
    long start = now - Duration.ofSeconds(seconds).toNanos();
    return history.stream().filter(entry -> entry.nanos() > start).mapToInt(Entry::value);
  }

  private static void add(Deque<Entry> history, Entry entry) {
    history.add(entry);
    while (entry.nanos() - history.getFirst().nanos() > HISTORY_NANOS) {
      history.removeFirst();
    }
  }
}
