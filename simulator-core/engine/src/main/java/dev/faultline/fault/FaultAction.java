package dev.faultline.fault;

import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/**
 * One fault: its trigger, its duration and its effect.
 *
 * @param id unique in the run; part of the keys of the action's random draws
 * @param start when it begins
 * @param duration empty for the rest of the fault phase
 * @param effect what it does
 */
public record FaultAction(
    String id, StartCondition start, Optional<Duration> duration, Effect effect) {
  public FaultAction {
    duration.ifPresent(length -> Require.notNegative("for", length));
  }
}
