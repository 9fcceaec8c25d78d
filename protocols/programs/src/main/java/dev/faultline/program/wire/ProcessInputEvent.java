package dev.faultline.program.wire;

import java.util.List;

/** What happens to a process. */
public sealed interface ProcessInputEvent {

  record Start(ProcessSpec spec, List<FileChange> files) implements ProcessInputEvent {}

  /** The result of an {@link ProcessOutputAction.Sync}. */
  record Synced(long id, boolean isDurable) implements ProcessInputEvent {}

  /** A timeout is due. */
  record Wake() implements ProcessInputEvent {}

  record Receive(String peer, TcpSegment segment) implements ProcessInputEvent {}

  record ReceiveUdp(String peer, UdpPacket packet) implements ProcessInputEvent {}

  /** All connections to a machine are broken. */
  record Disconnect(String peer) implements ProcessInputEvent {}

  /**
   * An operation for the client adapter, encoded so that the guest's class loader can decode it.
   *
   * @param isAsync whether the adapter is an {@code AsyncClientAdapter}
   */
  record Invoke(long id, String operation, long timeoutNanos, boolean isAsync)
      implements ProcessInputEvent {}

  /**
   * The answer to {@link ProcessOutputAction.Reached}, within the same event.
   *
   * @param halts whether the event ends here, and no thread runs until a {@link Resume}
   */
  record Continue(boolean halts) implements ProcessInputEvent {}

  /**
   * Says which threads still have to wait at their call sites.
   *
   * @param stalled the halts, counted from 1, whose threads wait although the process runs
   */
  record Resume(boolean isHalted, List<Integer> stalled) implements ProcessInputEvent {}

  /** Asks for the {@link ProcessOutputAction.BusyThreads}. No thread runs and no time passes. */
  record DumpThreads() implements ProcessInputEvent {}

  /** SIGTERM. */
  record Stop() implements ProcessInputEvent {}

  /** The process has ended, and its threads and classes can be released. */
  record Destroy() implements ProcessInputEvent {}
}
