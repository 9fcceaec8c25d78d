package dev.faultline.program.wire;

/** What a process asks of its node. */
public sealed interface ProcessOutput {

  record Send(String peer, Segment segment) implements ProcessOutput {}

  record Change(FileChange change) implements ProcessOutput {}

  /** An fsync of one file or directory. */
  record Sync(long id, int inode) implements ProcessOutput {}

  /** The process has noticed a disk fault, which is a legitimate reason to exit. */
  record DiskError() implements ProcessOutput {}

  /** The process begins to run its shutdown hooks. */
  record Exiting() implements ProcessOutput {}

  /** A line on standard output or standard error. */
  record Log(String line) implements ProcessOutput {}

  /** The encoded outcome of an {@link ProcessInput.Invoke}. */
  record Complete(long id, String outcome) implements ProcessOutput {}

  /**
   * The process has exited.
   *
   * @param reason a phrase that follows the node's name
   */
  record Exit(String reason, String stack) implements ProcessOutput {}

  /** The main thread has ended with an exception; other threads may keep the process alive. */
  record MainThrew(String reason, String stack) implements ProcessOutput {}

  /**
   * The run cannot continue.
   *
   * @param reason a phrase that follows the node's name
   */
  record Fail(FailureKind kind, String reason, String stack) implements ProcessOutput {}

  /**
   * Threads of a destroyed process could not be unwound, so the worker must not get another run.
   */
  record Leak() implements ProcessOutput {}
}
