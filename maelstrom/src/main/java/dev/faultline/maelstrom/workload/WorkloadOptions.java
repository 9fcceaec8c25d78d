package dev.faultline.maelstrom.workload;

import dev.faultline.values.About;
import dev.faultline.values.Require;

/** The settings of single workloads, which scenarios write among those of the protocol. */
public record WorkloadOptions(
    @About("The neighbours that the workload broadcast suggests to each node.")
        TopologyKind topology,
    @About("The most reads and writes in a transaction.") int maxTxnLength,
    @About("The number of writes after which a key is replaced by a new one.") int maxWritesPerKey,
    @About("Whether transactions also fail on the violations that Elle, and so Maelstrom, misses.")
        boolean exhaustive) {
  public static final WorkloadOptions DEFAULT =
      new WorkloadOptions(TopologyKind.GRID, 4, 16, /* exhaustive= */ false);

  public WorkloadOptions {
    Require.atLeast(1, "maxTxnLength", maxTxnLength);
    Require.atLeast(1, "maxWritesPerKey", maxWritesPerKey);
  }
}
