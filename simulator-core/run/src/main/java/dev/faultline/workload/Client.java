package dev.faultline.workload;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.node.Node;
import dev.faultline.servicelevel.OperationLabels;
import java.util.List;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * A node that performs operations of a service on behalf of one user.
 *
 * <p>One operation is open at a time. The client retries the <em>same</em> operation until the
 * timeout. The caller then records {@link Outcome.Unknown} and may invoke the next operation, which
 * abandons the open one: the client stops retrying it and never completes it.
 *
 * <p>Between the timeout and the next operation, the simulator stops the retries: it discards
 * copies of the operation's requests. Timers that run from {@link #start} are exempt, so start
 * heartbeats there.
 *
 * <p>If a protocol declares that its clients <em>multiplex</em>, many operations are open at once,
 * and none abandons another.
 *
 * @param <M> the protocol's messages
 * @param <O> the service's operations
 * @param <R> the service's results
 */
@API(status = API.Status.STABLE)
public interface Client<M, O, R> extends Node<M> {
  /**
   * Starts an operation.
   *
   * @param operation what to do
   * @param done called at most once, from a handler of this client
   */
  void invoke(O operation, Consumer<Outcome<R>> done);

  /**
   * Starts an operation with a known timeout. A client that overrides this method must stop its
   * retries itself.
   *
   * @param timeoutNanos the timeout, counted from now
   */
  default void invoke(O operation, long timeoutNanos, Consumer<Outcome<R>> done) {
    invoke(operation, done);
  }

  /**
   * Starts an operation that the client may label until it ends; runs call this overload. Override
   * it to name errors, or subjects that {@link #subjects} cannot know in advance. A client that
   * delegates to another passes the labels on.
   */
  default void invoke(
      O operation, long timeoutNanos, OperationLabels labels, Consumer<Outcome<R>> done) {
    subjects(operation).forEach(labels::subject);
    invoke(operation, timeoutNanos, done);
  }

  /**
   * Returns the parts of the system that an operation needs, such as its shard; see {@link
   * OperationLabels#subject}. It must not change the client's state or draw random values.
   */
  default List<MetricSubject> subjects(O operation) {
    return List.of();
  }
}
