package dev.faultline.benchmark;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints what an operation of the coordination service costs with 10 000 sessions and 100 000
 * entries, beside one with 100 and 1 000. Setting up, heartbeats, snapshots and invariants count.
 */
public final class SessionsBenchmark {
  private static final Path SCENARIO = Path.of("scenarios/library/coordination/calm.yaml");

  /** Enough for each server to take a snapshot. */
  private static final int OPERATIONS = 200_000;

  private static final int WARM_UP = 1;
  private static final int ROUNDS = 7;

  private SessionsBenchmark() {}

  /** Arguments override settings of all sides. */
  public static void main(String[] arguments) {
    Protocols protocols = Protocols.installed();
    List<String> more = List.of(arguments);
    Scenario small = scenario(protocols, 100, 1_000, 1, more);
    Scenario sameLoad = scenario(protocols, 10_000, 1_000, 100, more);
    Scenario sameClients = scenario(protocols, 10_000, 10_000, 10, more);
    double[][] nanos =
        Meter.interleaved(
            WARM_UP,
            ROUNDS,
            () -> operations(protocols, small),
            () -> operations(protocols, sameLoad),
            () -> operations(protocols, sameClients));
    Meter.print("an operation, 100 sessions", Meter.median(nanos[0]), "ns");
    Meter.print("10 000, at the same rate", Meter.median(nanos[1]), "ns");
    Meter.print("10 000, at ten times the rate", Meter.median(nanos[2]), "ns");
    Meter.printRatio("same rate / 100 sessions", nanos[1], nanos[0]);
    Meter.printRatio("ten times / 100 sessions", nanos[2], nanos[0]);
  }

  /**
   * @param lease in seconds, so that all sides have equally many heartbeats for each operation
   */
  private static Scenario scenario(
      Protocols protocols, int sessions, int rate, int lease, List<String> more) {
    Stream<String> size =
        Stream.of(
            "duration=" + OPERATIONS / rate + "s",
            "workload.clients=" + sessions,
            "workload.rate=" + rate + "/s",
            "workload.keys.count=" + 10 * sessions,
            "system.config.entries=" + 10 * sessions,
            "system.config.lease=" + lease + "s",
            "system.config.heartbeat=" + 250 * lease + "ms",
            "recovery=false",
            "checks=[coordination]");
    return new ScenarioLoader(protocols)
        .load(SCENARIO, Stream.concat(size, more.stream()).toList());
  }

  private static long operations(Protocols protocols, Scenario scenario) {
    RunResult result = RaftBenchmark.simulation(scenario.prepare(protocols)).run();
    if (result.verdict() != Verdict.PASS) {
      throw new IllegalStateException(
          "the run did not pass: " + result.violations() + result.undecided());
    }
    return result.traffic().outcomes().total();
  }
}
