package dev.faultline.benchmark;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Runs of library scenarios as workloads for benchmarks; each returns its number of events. */
final class LibraryRuns {
  private static final Path LIBRARY = Path.of("scenarios/library");
  private static final int RAFT_SEEDS = 10;

  /** The override that gives a scenario the network of {@link #raft}. */
  static final String RAFT_NETWORK =
      "network={ latency: { lognormal: { median: 1ms, p99: 8ms } } }";

  private final Protocols protocols = Protocols.installed();

  /** The Raft scenario against which other protocols are measured. */
  LongSupplier raft() {
    Scenario raft = load("raft/minority-partition");
    return () ->
        LongStream.rangeClosed(1, RAFT_SEEDS).map(seed -> events(raft.withSeed(seed))).sum();
  }

  /**
   * Returns the override that divides n1, n2, ... evenly among racks, and adds a rack for the
   * others.
   */
  static String racks(int racks, int nodes, String others) {
    int size = nodes / racks;
    return IntStream.rangeClosed(1, racks)
        .mapToObj(rack -> "r" + rack + ": [n" + ((rack - 1) * size + 1) + "..n" + rack * size + "]")
        .collect(Collectors.joining(", ", "network.racks={ ", ", others: [" + others + "] }"));
  }

  LongSupplier of(String name, String... overrides) {
    Scenario scenario = load(name, overrides);
    return () -> events(scenario);
  }

  private Scenario load(String name, String... overrides) {
    return new ScenarioLoader(protocols).load(LIBRARY.resolve(name + ".yaml"), List.of(overrides));
  }

  private long events(Scenario scenario) {
    RunResult result = RaftBenchmark.simulation(scenario.prepare(protocols)).run();
    if (result.verdict() != Verdict.PASS) {
      throw new IllegalStateException(scenario.name() + " did not pass: " + result.checks());
    }
    return result.events();
  }
}
