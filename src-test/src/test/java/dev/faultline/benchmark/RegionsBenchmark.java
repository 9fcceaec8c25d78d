package dev.faultline.benchmark;

import dev.faultline.network.Domain;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Prints what an event of gossip among 100 nodes costs in ten regions and with 100 classes of
 * links, beside one region and a plain network. Distance keeps more messages on their way, so
 * regions are measured near and far.
 */
public final class RegionsBenchmark {
  private static final int NODES = 100;
  private static final int WARM_UP = 5;
  private static final int ROUNDS = 15;

  private RegionsBenchmark() {}

  public static void main(String[] arguments) {
    double[][] nanos =
        Meter.interleaved(
            WARM_UP,
            ROUNDS,
            gossip(Geography.NONE, 0),
            gossip(regions(1, Duration.ZERO), 0),
            gossip(regions(10, Duration.ofNanos(20_000)), 0),
            gossip(regions(10, Duration.ofMillis(20)), 0),
            gossip(Geography.NONE, NODES));
    Meter.print("an event on a plain network", Meter.median(nanos[0]), "ns");
    Meter.printRatio("one region / plain", nanos[1], nanos[0]);
    Meter.printRatio("ten near regions / one", nanos[2], nanos[1]);
    Meter.printRatio("ten far regions / one", nanos[3], nanos[1]);
    Meter.printRatio("100 classes of links / plain", nanos[4], nanos[0]);
  }

  private static LongSupplier gossip(Geography geography, int classes) {
    return () -> {
      Simulation simulation =
          new Gossip(NODES).simulation(1, ScenarioNodes.numbered("n", classes), geography);
      simulation.runFor(Duration.ofSeconds(40));
      return simulation.events();
    };
  }

  /** Regions in a row, with a round trip between neighbours. */
  private static Geography regions(int count, Duration step) {
    List<Domain> regions = new ArrayList<>();
    List<Geography.RoundTrip> matrix = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      regions.add(new Domain("r" + i, List.of(), List.of()));
      for (int other = 0; other < i; other++) {
        matrix.add(new Geography.RoundTrip("r" + i, "r" + other, step.multipliedBy(i - other)));
      }
    }
    return new Geography(
        new Domains(regions, List.of(), List.of()), matrix, Duration.ZERO, Optional.empty());
  }
}
