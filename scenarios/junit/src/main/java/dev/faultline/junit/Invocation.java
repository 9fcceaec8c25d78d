package dev.faultline.junit;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.PlannedOperation;
import java.util.Optional;
import org.apiguardian.api.API;

/** An operation that a client of a {@link TestCluster} has begun. */
@API(status = API.Status.STABLE)
public final class Invocation {
  private final DirectedRun run;
  private final PlannedOperation planned;

  Invocation(DirectedRun run, PlannedOperation planned) {
    this.run = run;
    this.planned = planned;
  }

  /** Returns whether the operation has a result, has failed or has timed out. */
  public boolean isDone() {
    return run.ended(planned).isPresent();
  }

  /**
   * Runs until the operation ends, and returns its result.
   *
   * @throws AssertionError if it fails, or exceeds {@code workload.timeout}
   */
  public Object await() {
    return switch (awaitOutcome()) {
      case Outcome.Ok<?>(Object result) -> result;
      case Outcome.Failed<?>(String why) -> throw failure("failed: " + why);
      case Outcome.Unknown<?>() ->
          throw failure(
              "got no response in "
                  + NumberFormats.duration(operation().completed() - operation().invoked()));
    };
  }

  /** Runs until the operation ends in any way; one that times out has an unknown outcome. */
  public Outcome<?> awaitOutcome() {
    run.runUntil(this::isDone, DirectedRun.MAX_DURATION, this + " did not end");
    return operation().outcome();
  }

  private Operation operation() {
    return run.ended(planned).orElseThrow();
  }

  private AwaitFailedError failure(String how) {
    return new AwaitFailedError(this + " " + how, Optional.of(operation()));
  }

  @Override
  public String toString() {
    return run.describe(planned);
  }
}
