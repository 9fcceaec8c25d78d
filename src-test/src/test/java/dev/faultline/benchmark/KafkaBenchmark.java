package dev.faultline.benchmark;

import static dev.faultline.benchmark.Meter.median;
import static dev.faultline.benchmark.Meter.print;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Prints what an event of Kafka costs beside one of Raft, with all checks and on the same network,
 * and how that cost changes with the size of the cluster and the length of the run.
 */
public final class KafkaBenchmark {
  private static final Path LIBRARY = Path.of("scenarios/library");
  private static final int WARM_UP = 3;
  private static final int ROUNDS = 5;
  private static final int RAFT_SEEDS = 10;

  private final Protocols protocols = Protocols.installed();
  private final ScenarioLoader loader = new ScenarioLoader(protocols);

  private KafkaBenchmark() {}

  public static void main(String[] arguments) {
    KafkaBenchmark benchmark = new KafkaBenchmark();
    benchmark.besideRaft();
    benchmark.growth();
  }

  private void besideRaft() {
    Scenario raft = loader.load(LIBRARY.resolve("raft/minority-partition.yaml"), List.of());
    LongSupplier raftRuns =
        () -> LongStream.rangeClosed(1, RAFT_SEEDS).map(seed -> events(raft.withSeed(seed))).sum();
    double[][] nanos = Meter.interleaved(WARM_UP, ROUNDS, raftRuns, kafka(3, 3, 10_000, 100));
    print("an event of Raft", median(nanos[0]), "ns");
    print("an event of a million records", median(nanos[1]), "ns");
    Meter.printRatio("Kafka / Raft", nanos[1], nanos[0]);
  }

  private void growth() {
    double[][] nanos =
        Meter.interleaved(
            1,
            3,
            kafka(3, 100, 200, 100),
            kafka(30, 1_000, 2_000, 10),
            kafka(30, 1_000, 2_000, 40));
    print("an event of 1 000 partitions", median(nanos[1]), "ns");
    Meter.printRatio("1 000 on 30 / 100 on 3 brokers", nanos[1], nanos[0]);
    Meter.printRatio("four times as long, per event", nanos[2], nanos[1]);
  }

  private LongSupplier kafka(int brokers, int partitions, int rate, int seconds) {
    Scenario scenario =
        loader.load(
            LIBRARY.resolve("kafka/calm.yaml"),
            List.of(
                "duration=" + seconds + "s",
                "measure=null",
                "checks=[kafka]",
                "network={ latency: { lognormal: { median: 1ms, p99: 8ms } } }",
                "system.nodes.brokers=" + brokers,
                "system.config.broker.num.partitions=" + partitions,
                "system.config.groups={ app: { processing: 20us } }",
                "workload.clients=4",
                "workload.keys.count=" + 10 * partitions,
                "workload.rate=" + rate + "/s"));
    return () -> events(scenario);
  }

  private long events(Scenario scenario) {
    RunResult result = RaftBenchmark.simulation(scenario.prepare(protocols)).run();
    if (result.verdict() != Verdict.PASS) {
      throw new IllegalStateException(scenario.name() + " did not pass: " + result.checks());
    }
    return result.events();
  }
}
