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
 * @param unsent present if the workload failed the operation without passing it to the client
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
    long completed,
    Optional<UnsentReason> unsent) {

  /** Creates an operation that its client sent. */
  public Operation(
      long id,
      NodeId client,
      long process,
      Record operation,
      Outcome<?> outcome,
      long intended,
      long invoked,
      long completed) {
    this(id, client, process, operation, outcome, intended, invoked, completed, Optional.empty());
  }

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

  /** Returns a copy that failed, for this reason, without being passed to its client. */
  public Operation asUnsent(UnsentReason reason) {
    return new Operation(
        id,
        client,
        process,
        operation,
        reason.outcome(),
        intended,
        invoked,
        completed,
        Optional.of(reason));
  }

  /** Returns whether the operation was never sent, for this reason. */
  public boolean isUnsent(UnsentReason reason) {
    return unsent.isPresent() && unsent.get() == reason;
  }

  /**
   * Returns whether the operation never started because its client was busy with other operations,
   * which all succeeded. Then there are too few clients, or the system is too slow for the load.
   */
  public boolean isClientBusy() {
    return isUnsent(UnsentReason.CLIENT_BUSY);
  }
}
