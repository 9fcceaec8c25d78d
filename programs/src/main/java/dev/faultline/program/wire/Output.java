package dev.faultline.program.wire;

/** What a process asks of its node. */
public sealed interface Output {

  record Send(String peer, Segment segment) implements Output {}

  /** A line on standard output or standard error. */
  record Log(String line) implements Output {}

  /** The encoded outcome of an {@link Input.Invoke}. */
  record Complete(long id, String outcome) implements Output {}

  /**
   * The process has exited.
   *
   * @param reason a phrase that follows the node's name
   */
  record Exit(String reason, String stack) implements Output {}

  /**
   * The run cannot continue.
   *
   * @param reason a phrase that follows the node's name
   */
  record Fail(FailureKind kind, String reason, String stack) implements Output {}

  /**
   * Threads of a destroyed process could not be unwound, so the worker must not get another run.
   */
  record Leak() implements Output {}
}
