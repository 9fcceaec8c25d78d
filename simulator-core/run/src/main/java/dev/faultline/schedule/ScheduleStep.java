package dev.faultline.schedule;

import java.time.Duration;
import java.util.Optional;

/**
 * One step of a schedule. It runs at most one handler.
 *
 * @param at its virtual time, which no node can read
 */
public record ScheduleStep(Action action, HandlerInputs inputs, Optional<Duration> at) {
  public ScheduleStep(Action action) {
    this(action, HandlerInputs.NONE, Optional.empty());
  }
}
