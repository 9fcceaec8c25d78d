package dev.faultline.published;

import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Trials of the election benchmark: how long after the crash of their leader the followers hear a
 * new one.
 */
final class ElectionTrials {
  private static final Path SCENARIO =
      Path.of(System.getProperty("faultline.root", "."))
          .resolve("scenarios/library/raft/election-benchmark.yaml");

  /** Shortly before the first moment at which the scenario may crash the leader. */
  private static final Duration BEFORE_CRASH = Duration.ofMillis(1_790);

  private static final NodeId LEADER = NodeId.of("n1");
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  /** From a new leader to a follower, on average. */
  private static final double ONE_WAY_MILLIS = 0.25;

  private final Protocols protocols = Protocols.installed();
  private final Scenario scenario;
  private final UnaryOperator<Deployment<?>> change;

  /**
   * @param electionTimeout as scenarios write it
   * @param heartbeat half the shortest election timeout
   */
  ElectionTrials(String electionTimeout, String heartbeat) {
    this(electionTimeout, heartbeat, UnaryOperator.identity());
  }

  /**
   * @param change makes another system of the scenario's
   */
  ElectionTrials(String electionTimeout, String heartbeat, UnaryOperator<Deployment<?>> change) {
    List<String> overrides =
        List.of(
            "system.config.electionTimeout=" + electionTimeout,
            "system.config.heartbeat=" + heartbeat);
    this.scenario = new ScenarioLoader(protocols).load(SCENARIO, overrides);
    this.change = change;
  }

  /**
   * Runs trials with the seeds 1, 2, ….
   *
   * @return milliseconds from the crash until followers hear a leader, the least first; infinite
   *     where there is none after 15 s
   */
  double[] run(int count) {
    double[] millis = new double[count];
    for (int i = 0; i < count; i++) {
      millis[i] = trial(i + 1);
    }
    Arrays.sort(millis);
    return millis;
  }

  private double trial(long seed) {
    PreparedRun run = scenario.withSeed(seed).prepare(protocols);
    Options options = Options.DEFAULT.checking(Optional.of(List.of()), List.of());
    Simulation simulation = new Simulation(change.apply(run.deployment()), run.settings(), options);
    simulation.runUntil(BEFORE_CRASH);
    while (simulation.view(LEADER).isPresent()) {
      simulation.step();
    }
    Duration crash = simulation.now();
    if (simulation.runUntil(BecameLeader.class, PATIENCE).isEmpty()) {
      return Double.POSITIVE_INFINITY;
    }
    return simulation.now().minus(crash).toNanos() / 1e6 + ONE_WAY_MILLIS;
  }

  /** The value below which a share of the sorted values lies. */
  static double quantile(double[] sorted, double share) {
    return sorted[(int) Math.min(sorted.length - 1, Math.floor(share * sorted.length))];
  }
}
