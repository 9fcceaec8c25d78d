package dev.faultline.benchmark;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.workload.PlannedOperation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Prints the acknowledged operations per CPU second of our Raft with all its checks, and of
 * MicroRaft in {@link MicroRaftLoop}. Both get the same operations at the same times, the same
 * network and the same crashes. Setting up counts, and so do our checks at the end of a run.
 */
public final class MicroRaftBenchmark {
  private static final int WARM_UP = 6;
  private static final int ROUNDS = 7;
  private static final int SEEDS = 10;

  /** The timeout is long, because MicroRaft needs two seconds to suspect its leader. */
  private static final String SCENARIO =
      """
      duration: 60s
      system: { protocol: raft, nodes: %d }
      network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%% }
      workload:
        service: kv
        clients: 8
        rate: 200/s
        keys: { count: 16, distribution: zipf }
        mix: { get: 60%%, put: 30%%, cas: 10%% }
        timeout: 60s
      faults: [%s]
      checks: [linearizable, raft]
      """;

  private MicroRaftBenchmark() {}

  public static void main(String[] arguments) {
    Protocols protocols = Protocols.installed();
    Scenario scenario = scenario(protocols);
    List<List<PlannedOperation>> operations =
        LongStream.range(0, SEEDS)
            .mapToObj(seed -> run(scenario, seed, protocols).operations())
            .toList();
    double[][] nanos =
        Meter.interleaved(
            WARM_UP,
            ROUNDS,
            () ->
                IntStream.range(0, SEEDS)
                    .mapToLong(seed -> new MicroRaftLoop(seed).run(operations.get(seed)))
                    .sum(),
            () ->
                LongStream.range(0, SEEDS)
                    .map(seed -> run(scenario, seed, protocols).traffic().outcomes().ok())
                    .sum());
    Meter.print(
        "MicroRaft in a plain loop", 1e9 / Meter.median(nanos[0]), "operations a CPU second");
    Meter.print(
        "our Raft with all checks", 1e9 / Meter.median(nanos[1]), "operations a CPU second");
    Meter.printRatio("ours / MicroRaft", nanos[0], nanos[1]);

    MicroRaftLoop loop = new MicroRaftLoop(0);
    double acknowledged = (double) loop.run(operations.getFirst());
    RunResult ours = run(scenario, 0, protocols);
    double ok = (double) ours.traffic().outcomes().ok();
    Meter.print("operations of a run", operations.getFirst().size(), "");
    Meter.print("acknowledged by MicroRaft", acknowledged, "");
    Meter.print("acknowledged by ours", ok, "");
    Meter.print("messages for each, MicroRaft", loop.messages() / acknowledged, "");
    Meter.print("messages for each, ours", ours.messages() / ok, "");
  }

  static Scenario scenario(Protocols protocols) {
    String faults =
        IntStream.rangeClosed(1, MicroRaftLoop.SERVERS)
            .mapToObj(server ->
                "{ at: %ds, for: %ds, crash: { target: n%d } }"
                    .formatted(
                        server * MicroRaftLoop.CRASH_EVERY.toSeconds(),
                        MicroRaftLoop.DOWNTIME.toSeconds(),
                        server))
            .collect(Collectors.joining(", "));
    return new ScenarioLoader(protocols)
        .parse(SCENARIO.formatted(MicroRaftLoop.SERVERS, faults), "crashes", List.of());
  }

  static RunResult run(Scenario scenario, long seed, Protocols protocols) {
    RunResult result = RaftBenchmark.simulation(scenario.withSeed(seed).prepare(protocols)).run();
    if (result.verdict() != Verdict.PASS) {
      throw new IllegalStateException("seed " + seed + " did not pass: " + result.checks());
    }
    return result;
  }
}
