package dev.faultline.spark.shared;

/**
 * The lines between an executor and its worker JVM, on the worker's standard input and output. A
 * request is {@code ID TEXT}, and {@code ID} alone cancels it. The worker exits when its input
 * ends.
 */
public final class WorkerLineProtocol {
  /** The worker's first line. */
  public static final String READY = "faultline-ready";

  /** Begins the line {@code ANSWER ID TEXT}. */
  public static final String ANSWER = "faultline-answer";

  /** Ends an answer, so that one that was cut short by the end of the JVM is not accepted. */
  public static final String END = " faultline-end";

  /** Asks the executor to send further requests to a new JVM. */
  public static final String UNUSABLE = "faultline-unusable";

  private WorkerLineProtocol() {}
}
