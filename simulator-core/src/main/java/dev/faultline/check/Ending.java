package dev.faultline.check;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LevelCurve;
import dev.faultline.history.Operation;
import dev.faultline.history.Readings;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A run that is over, as validations see it.
 *
 * @param history every operation, by invocation; none where nothing {@linkplain
 *     Validation#readsHistory reads} it and they were counted
 * @param duration length of the fault phase, virtual nanoseconds; operations intended later belong
 *     to the recovery and do not count for thresholds
 * @param end when the run ended, virtual nanoseconds
 * @param messages messages sent in the fault phase
 * @param syncs disk syncs completed in the fault phase
 * @param levels what nodes reported of each level, by name
 * @param readings what was measured on the way
 * @param faults what went wrong and when, in order
 */
@API(status = API.Status.STABLE)
public record Ending(
    List<Operation> history,
    long duration,
    long end,
    long messages,
    long syncs,
    List<LevelCurve> levels,
    Readings readings,
    List<FaultSpan> faults) {
  public Ending {
    history = List.copyOf(history);
    levels = List.copyOf(levels);
    faults = List.copyOf(faults);
  }

  /** One without faults. */
  public Ending(
      List<Operation> history,
      long duration,
      long end,
      long messages,
      long syncs,
      List<LevelCurve> levels,
      Readings readings) {
    this(history, duration, end, messages, syncs, levels, readings, List.of());
  }

  /** One without readings. */
  public Ending(
      List<Operation> history,
      long duration,
      long end,
      long messages,
      long syncs,
      List<LevelCurve> levels) {
    this(history, duration, end, messages, syncs, levels, Readings.NONE);
  }

  /** One without levels. */
  public Ending(List<Operation> history, long duration, long end, long messages, long syncs) {
    this(history, duration, end, messages, syncs, List.of());
  }
}
