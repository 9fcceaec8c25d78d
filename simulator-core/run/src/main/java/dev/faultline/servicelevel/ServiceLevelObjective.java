package dev.faultline.servicelevel;

import dev.faultline.values.About;
import dev.faultline.values.Require;
import dev.faultline.values.Sections;
import dev.faultline.values.Share;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** The section {@code slo} of a scenario. */
@About("The service level objective (SLO): which operations are good, and how many must be.")
@UnknownKeyHint(
    keys = {"objective", "target"},
    advice = "write availability: 99.9%")
public record ServiceLevelObjective(
    @About("The share of operations that must be good, from which the error budget follows.")
        Optional<Share> availability,
    @About("The period for which the error budget lasts; 30d if it is omitted.")
        Optional<Duration> window,
    @About(
            "A success that takes longer is slow, and counts against the error budget and the time"
                + " to recover.")
        Optional<Duration> latency) {
  public static final ServiceLevelObjective DEFAULT =
      new ServiceLevelObjective(Optional.empty(), Optional.empty(), Optional.empty());

  private static final Duration DEFAULT_WINDOW = Duration.ofDays(30);

  /** A deployment whose own settings state an objective, such as that of its alerts. */
  public interface Provider {
    /** Returns the default of {@code slo.availability}. */
    Optional<Share> availabilityObjective();
  }

  public ServiceLevelObjective {
    if (availability.equals(Optional.of(Share.ALL))) {
      throw new IllegalArgumentException(
          "availability: must be below 100%, or there is no error budget");
    }
    if (availability.filter(Share::isNone).isPresent()) {
      throw new IllegalArgumentException("availability: must be above 0%");
    }
    window.ifPresent(length -> Require.withinAYear(Duration.ofSeconds(1), "window", length));
    latency.ifPresent(limit -> Require.positive("latency", limit));
  }

  /** Returns the objective of a run: the scenario's, with the system's default availability. */
  public static ServiceLevelObjective of(Sections sections, Optional<Provider> system) {
    ServiceLevelObjective stated = sections.get(ServiceLevelObjective.class).orElse(DEFAULT);
    return new ServiceLevelObjective(
        stated.availability.or(() -> system.flatMap(Provider::availabilityObjective)),
        stated.window,
        stated.latency);
  }

  public Duration windowOrDefault() {
    return window.orElse(DEFAULT_WINDOW);
  }
}
