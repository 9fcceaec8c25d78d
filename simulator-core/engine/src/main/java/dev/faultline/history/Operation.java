package dev.faultline.history;

import dev.faultline.values.NodeId;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * One operation of one client, as the client saw it. Times are virtual nanoseconds.
 *
 * @param id number in order of invocation, from 0
 * @param client the client that issued it
 * @param process the logical process: a client's first is its own, and it gets a new one after each
 *     operation of unknown outcome
 * @param operation the request, a record of the service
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
   * The failure reason of an operation that timed out in its client's queue while the client was
   * busy with successful operations.
   */
  public static final String CLIENT_BUSY = "its client was busy with operations that succeeded";

  /** The failure reason if a fault had stopped the client. */
  public static final String CLIENT_DOWN = "the client is down";

  /**
   * The failure reason of an operation that timed out in its client's queue, behind an operation
   * that did not succeed.
   */
  public static final String WAITED_TOO_LONG = "it waited longer than its time limit";

  /** The failure reason if the operation was still queued when the load ended. */
  public static final String LOAD_ENDED = "it still waited for its client when the load ended";

  /** Returns whether the system performed the operation; a refusal is not a success. */
  public boolean succeeded() {
    return outcome instanceof Outcome.Ok<?> && LedgerEntry.of(this).succeeded();
  }

  /** Returns the business outcome, if the operation is a business transaction with a response. */
  public Optional<BusinessOutcome> businessOutcome() {
    return outcome instanceof Outcome.Ok<?>(Counted result)
        ? result.businessOutcome()
        : Optional.empty();
  }

  /** Returns whether the operation was never sent, because its client was busy or down. */
  public boolean isClientsOwn() {
    return isClientBusy()
        || (outcome instanceof Outcome.Failed<?>(String why) && why.equals(CLIENT_DOWN));
  }

  /**
   * Returns whether the operation never started because its client was busy with other operations,
   * which all succeeded. Then there are too few clients, or the system is too slow for the load.
   */
  public boolean isClientBusy() {
    return outcome instanceof Outcome.Failed<?>(String why) && why.equals(CLIENT_BUSY);
  }
}
