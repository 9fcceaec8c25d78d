package dev.faultline.history;

import dev.faultline.values.NodeId;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * One operation of one client, as the client saw it. Times are virtual nanoseconds.
 *
 * @param id number in order of invocation, from 0
 * @param client who asked
 * @param process the logical process: a client's first is its own, and it gets a new one after each
 *     operation of unknown outcome
 * @param operation what was asked for, a record of the service
 * @param outcome how it ended; {@link Outcome.Unknown} for one still open at the end of the run
 * @param intended when the workload wanted it to start (before waiting for the client to be free)
 * @param invoked when it started
 * @param completed when it ended or was given up; the end of the run for one still open
 */
@API(status = API.Status.STABLE)
public record Operation(
    long id,
    NodeId client,
    long process,
    Record operation,
    Outcome<?> outcome,
    long intended,
    long invoked,
    long completed) {
  /**
   * Why an operation failed whose client was busy until the time limit with others that all
   * succeeded.
   */
  public static final String CLIENT_BUSY = "its client was busy with operations that succeeded";

  /** Why an operation failed whose client a fault had stopped. */
  public static final String CLIENT_DOWN = "the client is down";

  /** Why an operation failed that waited for its client until its timeout, behind a failure. */
  public static final String WAITED_TOO_LONG = "it waited longer than its time limit";

  /** Why an operation failed that was still queued when the load ended. */
  public static final String LOAD_ENDED = "it still waited for its client when the load ended";

  /** Whether the system did what was asked. A refusal is an answer, but no success. */
  public boolean succeeded() {
    return outcome instanceof Outcome.Ok<?> && LedgerEntry.of(this).succeeded();
  }

  /** How its business transaction ended, if it is one and got an answer. */
  public Optional<BusinessOutcome> businessOutcome() {
    return outcome instanceof Outcome.Ok<?>(Counted result)
        ? result.businessOutcome()
        : Optional.empty();
  }

  /** Whether it failed because its client was busy or down, so that the system was not asked. */
  public boolean isClientsOwn() {
    return isClientBusy()
        || (outcome instanceof Outcome.Failed<?>(String why) && why.equals(CLIENT_DOWN));
  }

  /**
   * Whether it never started, though all that its client did meanwhile succeeded: there are too few
   * clients, or the system is too slow for the load.
   */
  public boolean isClientBusy() {
    return outcome instanceof Outcome.Failed<?>(String why) && why.equals(CLIENT_BUSY);
  }
}
