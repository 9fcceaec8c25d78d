package dev.faultline.protocols.balancer.policy;

import java.util.List;
import java.util.Locale;

/** The built-in policies that ignore keys. {@link HashingPolicy} lists the key-based ones. */
public enum StandardPolicy implements BuiltInPolicy {
  /** Ignores weights, like Envoy's random load balancer. */
  RANDOM,
  ROUND_ROBIN,
  WEIGHTED_RANDOM,
  WEIGHTED_ROUND_ROBIN,
  LEAST_REQUESTS,
  P2C,
  JOIN_IDLE_QUEUE,
  LEAST_LOADED,
  PEAK_EWMA;

  @Override
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public Policy create(PolicySettings settings) {
    return switch (this) {
      case RANDOM -> Pick::any;
      case ROUND_ROBIN -> new RoundRobin();
      case WEIGHTED_RANDOM -> new WeightedRandom();
      case WEIGHTED_ROUND_ROBIN -> new SmoothWeightedRoundRobin(Host::weight);
      case LEAST_REQUESTS -> new LeastRequests(settings.activeRequestBias());
      case P2C -> new PowerOfDChoices(settings.choices());
      case JOIN_IDLE_QUEUE -> new JoinIdleQueue();
      case LEAST_LOADED -> new LeastLoaded(settings.reportPeriod(), settings.reportChoices());
      case PEAK_EWMA -> new PeakEwma(settings.decay(), settings.failurePenalty());
    };
  }

  @Override
  public List<Setting> settings() {
    return switch (this) {
      case RANDOM, ROUND_ROBIN -> List.of();
      case WEIGHTED_RANDOM, WEIGHTED_ROUND_ROBIN -> List.of(Setting.WEIGHTS);
      case LEAST_REQUESTS -> List.of(Setting.WEIGHTS, Setting.ACTIVE_REQUEST_BIAS);
      case P2C -> List.of(Setting.CHOICES);
      case JOIN_IDLE_QUEUE -> List.of(Setting.REPORT_PERIOD);
      case LEAST_LOADED -> List.of(Setting.REPORT_PERIOD, Setting.REPORT_CHOICES);
      case PEAK_EWMA -> List.of(Setting.DECAY, Setting.FAILURE_PENALTY);
    };
  }

  @Override
  public Feedback feedback() {
    return switch (this) {
      case JOIN_IDLE_QUEUE -> Feedback.IDLE_NOTICES;
      case LEAST_LOADED -> Feedback.LOAD_REPORTS;
      default -> Feedback.NONE;
    };
  }

  @Override
  public int turnsPerCycle(int weight) {
    return switch (this) {
      case ROUND_ROBIN -> 1;
      case WEIGHTED_ROUND_ROBIN -> weight;
      default -> 0;
    };
  }
}
