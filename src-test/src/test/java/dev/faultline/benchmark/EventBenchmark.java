package dev.faultline.benchmark;

import static dev.faultline.benchmark.Meter.median;
import static dev.faultline.benchmark.Meter.print;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * Prints what an event of a scenario with all its checks costs beside one of gossip by hand, and
 * what one of its default campaign costs beside that. Drawing, setting up and judging count.
 *
 * <p>Argument: the scenario file.
 */
public final class EventBenchmark {
  private static final int WARM_UP = 6;
  private static final int ROUNDS = 7;
  private static final int GOSSIP_NODES = 1024;
  private static final long GOSSIP_EVENTS = 4_000_000;
  private static final int SCENARIO_SEEDS = 10;
  private static final int CAMPAIGN_SEEDS = 200;

  private EventBenchmark() {}

  public static void main(String[] arguments) {
    Protocols protocols = Protocols.installed();
    Scenario scenario = new ScenarioLoader(protocols).load(Path.of(arguments[0]), List.of());
    Swarm swarm = new Swarm(protocols);
    SeedRunner runner = new SeedRunner(protocols);
    LongSupplier byHand = new FusedGossip(GOSSIP_NODES, 1).inRoundsOf(GOSSIP_EVENTS);
    LongSupplier runs =
        seeds(
            SCENARIO_SEEDS,
            seed ->
                RaftBenchmark.simulation(scenario.withSeed(seed).prepare(protocols))
                    .run()
                    .events());
    LongSupplier campaign =
        seeds(CAMPAIGN_SEEDS, seed -> runner.run(swarm.draw(scenario, seed)).result().events());

    // First without the campaign, whose variety makes the JVM compile the same code more generally.
    double[][] alone = Meter.interleaved(WARM_UP, ROUNDS, byHand, runs);
    print("an event of gossip by hand", median(alone[0]), "ns");
    print("an event of the scenario", median(alone[1]), "ns");
    Meter.printRatio("scenario / by hand", alone[1], alone[0]);

    double[][] mixed = Meter.interleaved(WARM_UP, ROUNDS, byHand, runs, campaign);
    print("an event of the campaign", median(mixed[2]), "ns");
    print("one of the scenario beside it", median(mixed[1]), "ns");
    Meter.printRatio("campaign / scenario beside it", mixed[2], mixed[1]);
    Meter.printRatio("campaign / by hand", mixed[2], mixed[0]);
  }

  private static LongSupplier seeds(int count, LongUnaryOperator eventsOfSeed) {
    return () -> LongStream.rangeClosed(1, count).map(eventsOfSeed).sum();
  }
}
