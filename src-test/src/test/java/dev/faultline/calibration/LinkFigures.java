package dev.faultline.calibration;

import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The utilization of a link under each scheme of retransmission. */
final class LinkFigures {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path SCENARIO =
      Path.of(
          System.getProperty("faultline.root", "."), "scenarios/library/link/sliding-window.yaml");

  private LinkFigures() {}

  static List<Figure> all() {
    return List.of(
        lossy("stop-and-wait", "(1−P)/(1+2a)", 0.9 / 11),
        lossy("go-back-n", "(1−P)/(1+2aP)", 0.9 / 2),
        lossy("selective-repeat", "1−P", 0.9),
        lossless("go-back-n", 7),
        lossless("selective-repeat", 4),
        lossless("selective-repeat", 11));
  }

  private static Figure lossy(String scheme, String formula, double share) {
    return figure(
        scheme + ", P = 0.1",
        formula,
        share,
        () -> Estimate.ofSeeds(seed -> percent(scheme, "seed=" + seed)));
  }

  private static Figure lossless(String scheme, int window) {
    return figure(
        scheme + ", P = 0, W = " + window,
        "min(1, W/(1+2a))",
        Math.min(1, window / 11.0),
        () ->
            Estimate.exactly(percent(scheme, "network.loss=0%", "system.config.window=" + window)));
  }

  private static Figure figure(
      String system, String formula, double share, Supplier<Estimate> measured) {
    return new Figure(system, "% utilization", formula, 100 * share, 3 * share, measured);
  }

  private static double percent(String scheme, String... settings) {
    List<String> overrides = new ArrayList<>(List.of(settings));
    overrides.addAll(List.of("system.config.scheme=" + scheme, "duration=10s", "checks=[link]"));
    PreparedRun run = new ScenarioLoader(PROTOCOLS).load(SCENARIO, overrides).prepare(PROTOCOLS);
    RunResult result = new Simulation(run.deployment(), run.settings(), run.options()).run();
    return 100
        * result.measurements().value("utilization").orElseThrow().knownAmount().orElseThrow();
  }
}
