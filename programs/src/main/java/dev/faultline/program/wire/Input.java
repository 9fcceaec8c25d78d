package dev.faultline.program.wire;

import java.util.List;

/** What happens to a process. */
public sealed interface Input {

  record Start(ProcessSpec spec, List<FileChange> files) implements Input {}

  /** The result of an {@link Output.Sync}. */
  record Synced(long id, boolean isDurable) implements Input {}

  /** A timeout is due. */
  record Wake() implements Input {}

  record Receive(String peer, Segment segment) implements Input {}

  /** All connections to a machine are broken. */
  record Disconnect(String peer) implements Input {}

  /**
   * An operation for the client adapter, encoded so that the guest's class loader can decode it.
   */
  record Invoke(long id, String operation, long timeoutNanos) implements Input {}

  /** SIGTERM. */
  record Stop() implements Input {}

  /** The process has ended, and its threads and classes can be released. */
  record Destroy() implements Input {}
}
