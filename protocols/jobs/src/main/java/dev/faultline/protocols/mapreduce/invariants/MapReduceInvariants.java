package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import java.util.List;
import java.util.stream.Stream;

/** Lists the invariants of jobs. Those of the block store come on top. */
public final class MapReduceInvariants {
  private MapReduceInvariants() {}

  /** Creates them for one run. */
  public static List<Invariant> all(MapReduceClusterSetup cluster) {
    return Stream.concat(
            Stream.of(
                new CorrectOutputInvariant(cluster),
                new OutputCommittedOnceInvariant(),
                new AtomicOutputCommitInvariant(cluster.plan()),
                new JobLifecycleInvariant(cluster.hadoop()),
                new WorkerLimitsInvariant(cluster)),
            new JobMasterChecker(cluster).invariants().stream())
        .toList();
  }
}
