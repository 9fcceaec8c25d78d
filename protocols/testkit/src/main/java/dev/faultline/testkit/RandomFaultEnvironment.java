package dev.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Violation;
import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.random.Distribution;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A randomized test environment that injects faults into a protocol.
 *
 * @param nodes the number of servers
 * @param spares the number of servers that can become members
 * @param loss the share of messages that are lost, and also of those that are duplicated
 * @param holes whether a crash can keep later writes and lose earlier ones
 * @param service the service that clients use
 */
public record RandomFaultEnvironment(
    int nodes,
    int spares,
    Distribution latency,
    Share loss,
    boolean holes,
    Duration duration,
    String service) {
  /** A latency that rarely exceeds a heartbeat interval. */
  public static final Distribution USUAL_LATENCY =
      new Distribution.Lognormal(Duration.ofMillis(1), Duration.ofMillis(20));

  /** The faults to inject. */
  public record Faults(List<FaultRule> rules, List<FaultAction> actions) {}

  /** Returns an environment with short runs, a few of which suffice to catch a flaw. */
  public static RandomFaultEnvironment brief(int nodes, String service) {
    return new RandomFaultEnvironment(
        nodes, 0, USUAL_LATENCY, new Share(0.05), false, Duration.ofSeconds(5), service);
  }

  /** Returns a copy with spare servers. */
  public RandomFaultEnvironment withSpares(int count) {
    return new RandomFaultEnvironment(nodes, count, latency, loss, holes, duration, service);
  }

  /** Returns a copy with a long latency tail, which reorders messages heavily. */
  public RandomFaultEnvironment late() {
    Distribution late = new Distribution.Lognormal(Duration.ofMillis(4), Duration.ofSeconds(1));
    return new RandomFaultEnvironment(nodes, spares, late, loss, holes, duration, service);
  }

  /** Deploys a system on this environment's servers and runs it. */
  public RunResult run(long seed, Function<List<NodeId>, Deployment<?>> system, Faults faults) {
    List<NodeId> servers = named(1, nodes);
    LinkSettings link =
        new LinkSettings(
            latency, loss, loss, Share.NONE, Optional.empty(), false, Optional.empty());
    DiskSettings disk = new DiskSettings(DiskSettings.DEFAULT.sync(), new Share(0.3), holes, true);
    RunSettings settings =
        RunSettings.calm(seed, duration, servers)
            .withSpares(named(nodes + 1, nodes + spares))
            .with(NetworkSettings.of(link))
            .with(disk)
            .with(new ClockSettings(Drift.parse("1%"), Duration.ofSeconds(10)))
            .with(workload())
            .withFaults(faults.actions(), faults.rules());
    LinearizabilityValidation linearizable =
        new LinearizabilityValidation(ServiceRegistry.named(service).model().orElseThrow());
    Options checks = Options.DEFAULT.checking(Optional.empty(), List.of(linearizable));
    return new Simulation(system.apply(servers), settings, checks).run();
  }

  private static List<NodeId> named(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(i -> NodeId.of("n" + i)).toList();
  }

  /**
   * Asserts that a flawed system fails within 20 seeds, and that the correct one passes that seed.
   *
   * @param checks one of these must be violated
   */
  public void assertCaught(
      Faults faults,
      Function<List<NodeId>, Deployment<?>> broken,
      Function<List<NodeId>, Deployment<?>> correct,
      String... checks) {
    RunResult caught =
        LongStream.range(0, 20)
            .mapToObj(seed -> run(seed, broken, faults))
            .filter(result -> !result.violations().isEmpty())
            .findFirst()
            .orElseThrow(() -> new AssertionError("the broken rule was not caught"));
    assertThat(caught.violations()).extracting(Violation::check).containsAnyOf(checks);
    assertThat(run(caught.seed(), correct, faults).violations()).as("the correct system").isEmpty();
  }

  /** Returns overlapping crashes (also of leaders), partitions, slow disks and pauses. */
  public static Faults everything() {
    Target anyone = new Target.RandomNodes(1);
    List<FaultRule> rules =
        List.of(
            often("crash", "10ms..2s", new Effect.Crash(anyone, false)),
            often("leader", "10ms..1s", new Effect.Crash(new Target.Leader(), false)),
            often("split", "50ms..2s", new Effect.Partition(new Cut.Split(new Target.Minority()))),
            often(
                "isolate", "50ms..2s", new Effect.Partition(new Cut.Isolate(new Target.Leader()))),
            often("disk", "50ms..2s", new Effect.SlowDisk(anyone, 300)),
            often("pause", "50ms..1s", new Effect.Pause(anyone)));
    return new Faults(rules, List.of());
  }

  /** Returns {@link #everything} plus frequent leadership transfers. */
  public static Faults changingLeaders() {
    Effect handOver = new Effect.Order(new AdminRequest.Transfer(), new Target.RandomNodes(1));
    List<FaultRule> rules = new ArrayList<>(everything().rules());
    rules.add(rule("hand-over", "10/s", "50ms..100ms", handOver));
    return new Faults(rules, List.of());
  }

  /** Returns {@link #everything} plus admin commands that replace, add and remove servers. */
  public static Faults changingMembers() {
    Target anyone = new Target.RandomNodes(1);
    List<FaultRule> rules = new ArrayList<>(everything().rules());
    rules.add(
        often(
            "replace",
            "1s..2s",
            new Effect.Order(new AdminRequest.Replace(Optional.empty()), anyone)));
    rules.add(
        often("add", "1s..2s", new Effect.Order(new AdminRequest.Add(false), new Target.Spare())));
    rules.add(often("remove", "1s..2s", new Effect.Order(new AdminRequest.Remove(), anyone)));
    return new Faults(rules, List.of());
  }

  private static FaultRule often(String id, String faultDuration, Effect effect) {
    return rule(id, "0.5/s", faultDuration, effect);
  }

  /** Returns a rule that injects a fault at random times. */
  public static FaultRule rule(String id, String rate, String faultDuration, Effect effect) {
    return new FaultRule(
        id,
        new FaultRule.AtRandom(
            Rate.parse(rate), Duration.ofMillis(5), Duration.ZERO, Optional.empty()),
        Optional.of(DurationRange.parse(faultDuration)),
        effect);
  }

  private WorkloadSettings workload() {
    Map<String, Share> mix =
        service.equals("kv")
            ? Map.of("get", new Share(0.5), "append", new Share(0.5))
            : Map.of("propose", new Share(1));
    return new WorkloadSettings(
        service,
        4,
        Optional.of(Rate.parse("50/s")),
        new WorkloadSettings.Keys(service.equals("kv") ? 4 : 40, WorkloadSettings.Popularity.ZIPF),
        new TreeMap<>(mix),
        Duration.ofSeconds(1));
  }
}
