package dev.faultline.maelstrom.workload;

import dev.faultline.values.About;
import dev.faultline.values.Require;

/** The settings of single workloads, which scenarios write among those of the protocol. */
public record WorkloadOptions(
    @About("The neighbours that the workload broadcast suggests to each node.")
        TopologyKind topology,
    @About("The most reads and writes in a transaction.") int maxTxnLength,
    @About("The number of writes after which a key is replaced by a new one.") int maxWritesPerKey,
    @About(
            "Whether transactions are undecided if the search for a version order reaches its limit; otherwise Elle's inference then decides.")
        boolean exhaustive,
    @About(
            "Whether transactions and lin-kv get Maelstrom's verdict, which passes some violations, such as a read of a value that nobody wrote.")
        boolean jepsenCompatible) {
  public static final WorkloadOptions DEFAULT =
      new WorkloadOptions(
          TopologyKind.GRID, 4, 16, /* exhaustive= */ false, /* jepsenCompatible= */ false);

  public WorkloadOptions {
    Require.atLeast(1, "maxTxnLength", maxTxnLength);
    Require.atLeast(1, "maxWritesPerKey", maxWritesPerKey);
    if (exhaustive && jepsenCompatible) {
      throw new IllegalArgumentException(
          "exhaustive contradicts jepsenCompatible, which gives the verdict of Elle's inference; set one of them");
    }
  }
}
