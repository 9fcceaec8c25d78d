package dev.faultline.program;

/**
 * Like {@link ClientAdapter}, for a client library that has many operations open at once. A client
 * has one instance, and invokes it on one thread, in the order of the operations.
 *
 * @param <O> the service's operations
 * @param <R> the service's results
 */
public interface AsyncClientAdapter<O, R> {
  /** Ends one operation. Any thread may call it, once. */
  interface Completion<R> {
    void ok(R result);

    /** Reports that the operation certainly had no effect and never will. */
    void failed(String reason);

    /** Reports that the operation may or may not take effect. */
    void unknown(Exception cause);
  }

  /** Starts an operation. While this blocks, later operations wait; no timeout interrupts it. */
  void invoke(O operation, Completion<R> completion);
}
