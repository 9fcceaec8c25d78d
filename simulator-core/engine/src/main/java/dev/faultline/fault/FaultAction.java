package dev.faultline.fault;

import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/**
 * One fault: its trigger, its duration and its effect.
 *
 * @param id unique in the run; part of the keys of the action's random draws
 * @param anchor when it begins
 * @param lasts its duration; empty for the rest of the fault phase
 * @param effect what it does
 */
public record FaultAction(
    String id, StartCondition anchor, Optional<Duration> lasts, Effect effect) {
  public FaultAction {
    lasts.ifPresent(duration -> Require.notNegative("for", duration));
  }
}
