package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.metrics.Availability.Outage;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Of the operations that were due in the fault phase at least this share succeeds. Undecided when
 * none was due.
 */
@About("Least share of the operations that succeed.")
public record AvailabilityThreshold(Share atLeast) implements Validation {
  @Override
  public String name() {
    return "availability";
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    Availability availability = Traffic.of(ending).availability();
    if (availability.due() == 0) {
      return Measured.nothing("no operation was due" + Measured.afterWarmUp(ending));
    }
    String measured =
        Measured.percent(availability.succeeded(), availability.due())
            + " of "
            + availability.due()
            + " operations succeeded";
    return Measured.judgement(
        name(),
        availability.share() >= atLeast.value(),
        availability.due(),
        Measured.with(measured, List.of(longestOutage(availability), Measured.clientsBusy(ending))),
        "at least " + atLeast,
        ending);
  }

  private static Optional<String> longestOutage(Availability availability) {
    return availability.outages().stream()
        .max(Comparator.comparingLong((Outage outage) -> outage.to() - outage.from()))
        .map(outage ->
            "longest outage " + Measured.time(outage.from()) + ".." + Measured.time(outage.to()));
  }
}
