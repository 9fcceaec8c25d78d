package dev.faultline.program;

import dev.faultline.history.Outcome;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a run, as a {@link FinalCheck} sees it. Times are virtual nanoseconds since the
 * start of the run.
 *
 * @param <O> the service's operations
 * @param <R> the service's results
 */
@API(status = API.Status.STABLE)
public final class HistoryEntry<O, R> {
  private final String client;
  private final O operation;
  private final Outcome<R> outcome;
  private final long invokedNanos;
  private final long completedNanos;

  public HistoryEntry(
      String client, O operation, Outcome<R> outcome, long invokedNanos, long completedNanos) {
    this.client = client;
    this.operation = operation;
    this.outcome = outcome;
    this.invokedNanos = invokedNanos;
    this.completedNanos = completedNanos;
  }

  /** Returns the host name of the client, such as {@code c1}. */
  public String client() {
    return client;
  }

  public O operation() {
    return operation;
  }

  public Outcome<R> outcome() {
    return outcome;
  }

  public long invokedNanos() {
    return invokedNanos;
  }

  /** Returns when the operation ended or was given up. */
  public long completedNanos() {
    return completedNanos;
  }

  /** Returns whether the adapter returned in time. */
  public boolean isOk() {
    return outcome instanceof Outcome.Ok;
  }

  /** Returns whether the operation certainly had no effect. */
  public boolean isFailed() {
    return outcome instanceof Outcome.Failed;
  }

  /** Returns whether the operation may or may not have taken effect. */
  public boolean isUnknown() {
    return outcome instanceof Outcome.Unknown;
  }

  /** Returns what the adapter returned; empty unless the operation {@link #isOk}. */
  public Optional<R> result() {
    return outcome instanceof Outcome.Ok<R> ok ? Optional.of(ok.result()) : Optional.empty();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof HistoryEntry<?, ?> that
        && client.equals(that.client)
        && operation.equals(that.operation)
        && outcome.equals(that.outcome)
        && invokedNanos == that.invokedNanos
        && completedNanos == that.completedNanos;
  }

  @Override
  public int hashCode() {
    return Objects.hash(client, operation, outcome, invokedNanos, completedNanos);
  }

  @Override
  public String toString() {
    return "HistoryEntry[client="
        + client
        + ", operation="
        + operation
        + ", outcome="
        + outcome
        + ", invokedNanos="
        + invokedNanos
        + ", completedNanos="
        + completedNanos
        + "]";
  }
}
