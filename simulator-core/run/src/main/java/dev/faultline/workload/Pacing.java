package dev.faultline.workload;

import dev.faultline.service.DefaultLoad;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Rate;
import dev.faultline.values.Require;
import java.util.Optional;

/** The section {@code pacing} of a scenario. With a burst of 1 it is Jepsen's {@code stagger}. */
@About("Limits the rate of a closed loop: idle clients take turns, at random intervals.")
public record Pacing(
    @About("The mean rate of all clients together, as long as one of them is idle.") Rate rate,
    @About("The mean number of operations that are due at the same time; 1 if it is omitted.")
        Optional<Integer> burst) {
  public static final String KEY = "pacing";

  public Pacing {
    burst.ifPresent(size -> Require.atLeast(1, "burst", size));
  }

  /** Returns the pacing of a scenario without this section. */
  public static Optional<Pacing> defaultOf(Service service, WorkloadSettings load) {
    return service instanceof DefaultLoad own && load.think().isEmpty()
        ? Optional.of(new Pacing(own.defaultRate(), Optional.empty()))
        : Optional.empty();
  }
}
