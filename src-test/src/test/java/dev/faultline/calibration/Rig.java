package dev.faultline.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * A system as queueing theory has it: Poisson arrivals, a network that takes no time, clients that
 * never give up.
 *
 * @param load ρ, the share of the workers' time that is asked for
 * @param requests of each seed, after the warm-up
 * @param settings overrides, as on the command line
 */
record Rig(int servers, int workers, double load, int requests, List<String> settings) {
  /** The mean service time, in which all times are given. */
  static final double UNIT_NANOS = 1e7;

  private static final String SCENARIO =
      """
      system: { protocol: balancer, nodes: %d, config: { policy: random, workers: %d, queue: unlimited } }
      network: { latency: 0s }
      workload: { clients: 10, open: unlimited, rate: %d/s, work: { exponential: { mean: 10ms } }, timeout: 1m }
      measure: { from: %ds }
      duration: %ds
      """;

  /** So many servers of one worker. */
  static Rig of(int servers, double load, String... settings) {
    return new Rig(servers, 1, load, isHeavy(load) ? 400_000 : 50_000, List.of(settings));
  }

  /** Queues this full forget their past slowly, and have to be watched for long. */
  private static boolean isHeavy(double load) {
    return load > 0.8;
  }

  /** A run for each of the seeds from 1 on. */
  List<RunResult> run() {
    long rate = Math.round(100 * load * servers * workers);
    // Five times as long as M/M/1 takes to relax, which is 1/(1-√ρ)² service times.
    long warmUp = (long) Math.ceil(0.05 / Math.pow(1 - Math.sqrt(load), 2));
    String text =
        String.format(
            Locale.ROOT,
            SCENARIO,
            servers,
            workers,
            rate,
            warmUp,
            warmUp + Math.ceilDiv(requests, rate));
    List<RunResult> runs = runSeeds(text, settings);
    // A run that stopped early, for example for lack of memory, would give wrong figures.
    runs.forEach(run -> assertThat(run.violations()).isEmpty());
    return runs;
  }

  /** Runs a scenario with each of the seeds from 1 on. */
  static List<RunResult> runSeeds(String text, List<String> settings) {
    Protocols protocols = Protocols.installed();
    Scenario scenario = new ScenarioLoader(protocols).parse(text, "calibration", settings);
    return LongStream.rangeClosed(1, Estimate.SEEDS)
        .parallel()
        .mapToObj(seed -> scenario.withSeed(seed).prepare(protocols))
        .map(run -> new Simulation(run.deployment(), run.settings(), run.options()).run())
        .toList();
  }
}
