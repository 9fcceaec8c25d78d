package dev.faultline.workload;

import dev.faultline.history.Outcome;
import dev.faultline.trace.Recorder;
import dev.faultline.values.NodeId;

/** Adds the operations of a run to its fingerprint. */
final class OperationFingerprint {
  /**
   * The hashed part of an operation. The name and the components must not change, or every
   * fingerprint does.
   */
  private record Operation(
      long id,
      NodeId client,
      long process,
      Record operation,
      Outcome<?> outcome,
      long intended,
      long invoked,
      long completed) {}

  private OperationFingerprint() {}

  static void add(Recorder recorder, dev.faultline.history.Operation ended) {
    recorder.add(
        ended.completed(),
        new Operation(
            ended.id(),
            ended.client(),
            ended.process(),
            ended.operation(),
            ended.outcome(),
            ended.intended(),
            ended.invoked(),
            ended.completed()));
  }
}
