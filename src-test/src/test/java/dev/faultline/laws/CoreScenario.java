package dev.faultline.laws;

import static dev.faultline.laws.CoreSystem.pick;

import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A short generated scenario of a core system, as a user would write it.
 *
 * @param faults the entries of {@code faults}, in YAML's flow style
 */
record CoreScenario(
    long seed, CoreSystem.Setup setup, String network, int seconds, List<String> faults) {

  /**
   * Returns the seeds of a law. {@code -Dfaultline.laws.first} and {@code -Dfaultline.laws.count}
   * select others, such as those that a change was not tuned on.
   */
  static LongStream seeds(int defaultCount) {
    long first = Long.getLong("faultline.laws.first", 1);
    long count = Long.getLong("faultline.laws.count", defaultCount);
    return LongStream.range(first, first + count);
  }

  static Stream<CoreScenario> sample(int defaultCount) {
    return seeds(defaultCount).mapToObj(CoreScenario::draw);
  }

  /** Draws a scenario with one or two faults. Consecutive seeds cycle through the systems. */
  static CoreScenario draw(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    CoreSystem[] systems = CoreSystem.values();
    CoreSystem.Setup setup = systems[Math.floorMod(seed, systems.length)].draw(random);
    String network =
        "{ latency: %s, loss: %s }"
            .formatted(pick(random, "1ms", "1ms..5ms"), pick(random, "0%", "0%", "0%", "0.2%"));
    List<String> faults = new ArrayList<>();
    faults.add(fault(random, setup, random.nextInt(3000, 5000)));
    if (random.nextInt(3) == 0) {
      faults.add(fault(random, setup, random.nextInt(5000, 9000)));
    }
    return new CoreScenario(seed, setup, network, 14, List.copyOf(faults));
  }

  /** nginx excludes a server for 10 s after a brief fault, which overloads the other one. */
  static Stream<CoreScenario> overloads() {
    // In the further one, a lasting second fault spares operations after its dip.
    return LongStream.concat(seeds(12), LongStream.of(14_001_447)).mapToObj(CoreScenario::overload);
  }

  private static CoreScenario overload(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    CoreSystem.Setup setup =
        new CoreSystem.Setup(
            "balancer",
            "{ protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 4, health: { passive: true } } }",
            "{ clients: 4, rate: %s/s, work: 40ms, timeout: %ss }"
                .formatted(random.nextInt(115, 150), random.nextInt(2, 8)),
            List.of("s1", "s2"));
    String fault =
        "{ at: 3s, for: %sms, stop: { target: s1 } }".formatted(random.nextInt(200, 900));
    return new CoreScenario(seed, setup, "{ latency: 1ms }", 14, List.of(fault));
  }

  /** Draws a fault that starts at a given time. One in five lasts to the end of the run. */
  static String fault(RandomGenerator random, CoreSystem.Setup setup, int atMillis) {
    String target = setup.targets().get(random.nextInt(setup.targets().size()));
    String effect =
        pick(
                random,
                "crash: { target: %s }",
                "kill: { target: %s }",
                "stop: { target: %s }",
                "pause: { target: %s }",
                "partition: { isolate: %s }",
                "slow: { target: %s, factor: " + pick(random, 2, 5, 20) + "x }")
            .formatted(target);
    String lasting = random.nextInt(5) == 0 ? "" : "for: " + random.nextInt(300, 4000) + "ms, ";
    return "{ at: " + atMillis + "ms, " + lasting + effect + " }";
  }

  CoreScenario withFaults(List<String> others) {
    return new CoreScenario(seed, setup, network, seconds, others);
  }

  CoreScenario withSeconds(int duration) {
    return new CoreScenario(seed, setup, network, duration, faults);
  }

  String yaml() {
    return """
    seed: %s
    duration: %ss
    system: %s
    network: %s
    workload: %s
    faults: %s
    """
        .formatted(seed, seconds, setup.system(), network, setup.workload(), faults);
  }

  /** Loads the scenario. Overrides are written as for {@code --set}. */
  Scenario load(String... overrides) {
    return Scenarios.parse(yaml(), overrides);
  }

  @Override
  public String toString() {
    return setup.protocol() + ", seed " + seed;
  }
}
