package dev.faultline.calibration;

import dev.faultline.figures.Measurements;
import dev.faultline.protocols.blocks.metrics.CopysetsInUse;
import dev.faultline.protocols.blocks.metrics.DataLossRisk;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import dev.faultline.protocols.blocks.placement.RackTopology;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The probability of a loss, and the times of pipelines and repair, in the block store. */
final class BlockFigures {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library/block-store");

  private BlockFigures() {}

  static List<Figure> all() {
    return List.of(
        random(100, 3, 1_000_000, 0.05),
        random(5_000, 50, 1_000_000, 0.5),
        disjoint(5_000, 50),
        disjoint(300, 9),
        new Figure(
            "pipeline, R = 3",
            "ms for 1 MB at 100Mbit/s",
            "B/T",
            80,
            0.5,
            () -> Estimate.exactly(writeMillis(3, "1MB") - writeMillis(3, "1B"))),
        new Figure(
            "pipeline, L = 1ms",
            "ms for R = 5 over R = 1",
            "4L",
            4,
            0.1,
            () -> Estimate.exactly(writeMillis(5, "1MB") - writeMillis(1, "1MB"))),
        new Figure(
            "91 copies at 6.25MB/s",
            "minutes for 600 GB",
            "B/(91T)",
            600e9 / (91 * 6.25e6) / 60,
            1,
            () -> Estimate.exactly(repairMinutes())));
  }

  static Figure random(int nodes, int failures, int blocks, double tolerance) {
    return loss(PlacementPolicyKind.RANDOM, nodes, failures, blocks, blocks, tolerance);
  }

  private static Figure disjoint(int nodes, int failures) {
    return loss(
        PlacementPolicyKind.COPYSETS, nodes, failures, 20 * nodes, Math.ceilDiv(nodes, 3), 0.001);
  }

  private static Figure loss(
      PlacementPolicyKind placement,
      int nodes,
      int failures,
      int blocks,
      int triples,
      double tolerance) {
    return new Figure(
        placement.name().toLowerCase(Locale.ROOT) + ", N = " + nodes + ", M = " + triples,
        "% with a loss, F = " + failures,
        "1−(1−C(F,3)/C(N,3))^M",
        100 * (1 - Math.pow(1 - choose3(failures) / choose3(nodes), triples)),
        tolerance,
        () -> {
          PlacementPolicy policy = placement.policy(RackTopology.of(nodes, node -> 0), 3, 2);
          CopysetsInUse sets = new CopysetsInUse(nodes);
          for (int block = 0; block < blocks; block++) {
            sets.add(policy.preloaded(block), 1);
          }
          DataLossRisk risk = DataLossRisk.of(sets, failures);
          return new Estimate(100 * risk.probability(), 100 * 1.96 * risk.standardError());
        });
  }

  private static double choose3(int n) {
    return n * (n - 1.0) * (n - 2.0) / 6;
  }

  private static double writeMillis(int replicas, String size) {
    return run(
                "calm",
                "system.config={ fileSize: "
                    + size
                    + ", hdfs: { dfs.replication: "
                    + replicas
                    + " } }",
                "network={ latency: 1ms, nodeBandwidth: 100Mbit/s }",
                "disk.sync=1ms",
                "duration=60s",
                "workload={ clients: 1, rate: 10/m, mix: { write: 100% } }")
            .traffic()
            .latencies()
            .percentile(50)
        / 1e6;
  }

  /** Blocks of 400 MB make the waits for heartbeats short beside a copy. */
  private static double repairMinutes() {
    Measurements measured =
        run(
                "gfs-recovery",
                "checks=null",
                "duration=21m",
                "system.config.preloadedBlocks=113500",
                "system.config.hdfs={ dfs.blocksize: 400MB, dfs.namenode.heartbeat.recheck-interval: 1s, dfs.namenode.replication.max-streams: 8,"
                    + " dfs.heartbeat.interval: 2, dfs.namenode.redundancy.interval.seconds: 100ms }",
                "faults=[{ at: 1s, wipe: { target: n1 } }]")
            .measurements();
    return exact(measured, "repairTime") / 60e9 * 600e9 / exact(measured, "bytesCopied");
  }

  private static double exact(Measurements measured, String key) {
    return measured.value(key).orElseThrow().amount();
  }

  private static RunResult run(String name, String... overrides) {
    PreparedRun run =
        new ScenarioLoader(PROTOCOLS)
            .load(LIBRARY.resolve(name + ".yaml"), List.of(overrides))
            .prepare(PROTOCOLS);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }
}
