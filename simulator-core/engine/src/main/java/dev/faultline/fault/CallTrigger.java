package dev.faultline.fault;

import dev.faultline.trace.CallSite;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * A trigger that occurs when a thread of a program reaches a call site.
 *
 * @param from the time before which calls do not count
 */
public record CallTrigger(CallSite site, Duration from) implements EventTrigger {

  public static Optional<CallTrigger> of(StartCondition anchor) {
    return anchor instanceof StartCondition.OnEvent on && on.event() instanceof CallTrigger call
        ? Optional.of(call)
        : Optional.empty();
  }

  public static Optional<CallTrigger> of(FaultRule.Trigger trigger) {
    return trigger instanceof FaultRule.EventOccurred on && on.event() instanceof CallTrigger call
        ? Optional.of(call)
        : Optional.empty();
  }

  /** Returns {@code the point before a sync in Store.flush:88 since 3s}. */
  @Override
  public String name() {
    return "the point "
        + site.describe()
        + (from.isZero() ? "" : " since " + Durations.format(from));
  }
}
