package dev.faultline.family.programs;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.Fault;
import java.time.Duration;
import java.util.Optional;

/** The time within which generated faults start and end. Shares of it are whole milliseconds. */
record FaultPeriod(Duration from, Duration length) {

  Duration share(double share) {
    return Duration.ofMillis(Math.max(1, (long) (share * length.toMillis())));
  }

  Duration at(double share) {
    return from.plusMillis((long) (share * length.toMillis()));
  }

  FaultPeriod part(double start, double share) {
    return new FaultPeriod(at(start), share(share));
  }

  /** Returns the share of the period that a time takes, but no more than {@code most}. */
  double shareOf(Duration time, double most) {
    return Math.min(most, (double) time.toNanos() / length.toNanos());
  }

  Fault once(String id, double start, double duration, Effect effect) {
    return once(id, start, share(duration), effect);
  }

  Fault once(String id, double start, Duration duration, Effect effect) {
    return new Fault.Once(
        new FaultAction(id, new StartCondition.At(at(start)), Optional.of(duration), effect));
  }
}
