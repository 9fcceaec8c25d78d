package dev.faultline.benchmark;

import static dev.faultline.benchmark.Meter.median;
import static dev.faultline.benchmark.Meter.print;

import dev.faultline.simulation.Simulation;
import java.lang.ref.Reference;

/**
 * Prints what an event of gossip costs by hand and on the public API, their ratio, and the memory
 * that the simulation holds.
 *
 * <p>Argument: how many nodes.
 */
public final class EngineBenchmark {
  private static final int WARM_UP = 3;
  private static final int ROUNDS = 9;
  private static final long EVENTS = 2_000_000;

  private EngineBenchmark() {}

  public static void main(String[] arguments) {
    int nodes = Integer.parseInt(arguments[0]);
    System.out.println("gossip of " + nodes + " nodes");
    long start = Meter.cpuNanos();
    Simulation simulation = new Gossip(nodes).simulation(1);
    print("  setting up", (Meter.cpuNanos() - start) / 1e6, "ms");
    compare(nodes, simulation);
    print("  live heap", Meter.liveMegabytes(), "MB");
    Reference.reachabilityFence(simulation);
  }

  private static void compare(int nodes, Simulation simulation) {
    double[][] nanos =
        Meter.interleaved(
            WARM_UP, ROUNDS, new FusedGossip(nodes, 1).inRoundsOf(EVENTS), () -> round(simulation));
    print("  an event by hand", median(nanos[0]), "ns");
    print("  an event on the public API", median(nanos[1]), "ns");
    Meter.printRatio("  public API / by hand", nanos[1], nanos[0]);
  }

  private static long round(Simulation simulation) {
    if (!simulation.runUntilEvent(simulation.events() + EVENTS)) {
      throw new IllegalStateException("gossip has stopped: " + simulation.violations());
    }
    return EVENTS;
  }
}
