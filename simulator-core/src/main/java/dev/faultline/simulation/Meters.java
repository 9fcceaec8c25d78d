package dev.faultline.simulation;

import dev.faultline.figures.CombinedMeter;
import dev.faultline.figures.Meter;
import dev.faultline.values.Extensions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the meters of a system behind the wrappers of its deployment. */
public final class Meters {
  private Meters() {}

  public static boolean isMetered(Deployment<?> system) {
    return GuardedDeployment.as(Meter.Provider.class, system).isPresent();
  }

  /**
   * Returns a new meter of the system's figures, and of those that scenario sections add. With an
   * upgrade, the system's are those of the first version.
   */
  public static Optional<Meter> of(
      Deployment<?> system, Extensions sections, long warmUpNanos, long durationNanos) {
    List<Meter> meters =
        Stream.concat(
                GuardedDeployment.as(Meter.Provider.class, system).stream(),
                sections.all(Meter.Provider.class).stream())
            .flatMap(provider -> provider.meters(warmUpNanos, durationNanos).stream())
            .toList();
    return meters.isEmpty() ? Optional.empty() : Optional.of(new CombinedMeter(meters));
  }
}
