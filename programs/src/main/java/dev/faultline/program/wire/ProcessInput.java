package dev.faultline.program.wire;

import java.util.List;

/** What happens to a process. */
public sealed interface ProcessInput {

  record Start(ProcessSpec spec, List<FileChange> files) implements ProcessInput {}

  /** The result of an {@link ProcessOutput.Sync}. */
  record Synced(long id, boolean isDurable) implements ProcessInput {}

  /** A timeout is due. */
  record Wake() implements ProcessInput {}

  record Receive(String peer, Segment segment) implements ProcessInput {}

  /** All connections to a machine are broken. */
  record Disconnect(String peer) implements ProcessInput {}

  /**
   * An operation for the client adapter, encoded so that the guest's class loader can decode it.
   */
  record Invoke(long id, String operation, long timeoutNanos) implements ProcessInput {}

  /** SIGTERM. */
  record Stop() implements ProcessInput {}

  /** The process has ended, and its threads and classes can be released. */
  record Destroy() implements ProcessInput {}
}
