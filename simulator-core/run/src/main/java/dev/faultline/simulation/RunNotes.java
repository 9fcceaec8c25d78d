package dev.faultline.simulation;

import dev.faultline.fault.UntestedFaults;
import dev.faultline.network.IdleDelays;
import dev.faultline.schedule.ScheduleProgress;
import java.util.Optional;

/**
 * What explains the verdict of a run, beside its checks.
 *
 * @param diagnosis what the logs and threads of programs say about a lack of progress, in the form
 *     of a stack trace, and the requests that stand-ins have refused; empty for other runs
 * @param schedule how far the run followed its schedule; its times then measure nothing
 * @param untestedFaults the faults of the scenario if none took place, and none depends on chance
 * @param idleDelays the entries of {@code network.delays} that matched no message
 * @param failureAfterRefusal present if that is why the run is undecided
 */
public record RunNotes(
    String diagnosis,
    Optional<ScheduleProgress> schedule,
    Optional<UntestedFaults> untestedFaults,
    Optional<IdleDelays> idleDelays,
    Optional<FailureAfterRefusal> failureAfterRefusal) {
  public static final RunNotes NONE =
      new RunNotes("", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  RunNotes withDiagnosis(String other) {
    return new RunNotes(other, schedule, untestedFaults, idleDelays, failureAfterRefusal);
  }
}
