package dev.faultline.check;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.Operation;
import dev.faultline.history.RunMeasurements;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A finished run, as the input of validations.
 *
 * @param history every operation, by invocation; empty if they were only counted because no
 *     validation {@linkplain Validation#readsHistory reads} them
 * @param duration length of the fault phase, virtual nanoseconds; operations intended later belong
 *     to the recovery and do not count for thresholds
 * @param end when the run ended, virtual nanoseconds
 * @param messages messages sent in the fault phase
 * @param syncs disk syncs completed in the fault phase
 * @param levels the gauges that nodes reported, by name
 * @param readings the measurements taken during the run
 * @param faults the injected faults and their times, in order
 */
@API(status = API.Status.STABLE)
public record Ending(
    List<Operation> history,
    long duration,
    long end,
    long messages,
    long syncs,
    List<GaugeSeries> levels,
    RunMeasurements readings,
    List<FaultSpan> faults) {
  public Ending {
    history = List.copyOf(history);
    levels = List.copyOf(levels);
    faults = List.copyOf(faults);
  }

  /**
   * Creates the data of a finished run that had no faults, no gauges and no {@link
   * RunMeasurements}.
   */
  public Ending(List<Operation> history, long duration, long end, long messages, long syncs) {
    this(history, duration, end, messages, syncs, List.of(), RunMeasurements.NONE, List.of());
  }
}
