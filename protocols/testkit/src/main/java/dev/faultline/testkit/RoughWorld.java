package dev.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Violation;
import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.Ask;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.random.Chance;
import dev.faultline.random.Distribution;
import dev.faultline.service.Services;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Healing;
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
 * A rough world for a protocol: everything within its fault budget, at random.
 *
 * @param nodes how many servers
 * @param spares how many can become members
 * @param loss share of messages lost, and as many twice
 * @param holes do disks keep later writes and lose earlier ones?
 * @param service what clients use
 */
public record RoughWorld(
    int nodes,
    int spares,
    Distribution latency,
    Share loss,
    boolean holes,
    Duration duration,
    String service) {
  /** Seldom longer than a heartbeat. */
  public static final Distribution USUAL_LATENCY =
      new Distribution.Lognormal(Duration.ofMillis(1), Duration.ofMillis(20));

  /** What goes wrong. */
  public record Faults(List<FaultRule> rules, List<FaultAction> actions) {}

  /** A short one, in which a broken rule is caught within a few runs. */
  public static RoughWorld brief(int nodes, String service) {
    return new RoughWorld(
        nodes, 0, USUAL_LATENCY, new Share(0.05), false, Duration.ofSeconds(5), service);
  }

  /** The same with servers that can become members. */
  public RoughWorld withSpares(int count) {
    return new RoughWorld(nodes, count, latency, loss, holes, duration, service);
  }

  /** The same, where some messages arrive when they have long been overtaken. */
  public RoughWorld late() {
    Distribution late = new Distribution.Lognormal(Duration.ofMillis(4), Duration.ofSeconds(1));
    return new RoughWorld(nodes, spares, late, loss, holes, duration, service);
  }

  /** Runs a system, made for the servers that there are. */
  public RunResult run(long seed, Function<List<NodeId>, Deployment<?>> system, Faults faults) {
    List<NodeId> servers = named(1, nodes);
    LinkSettings link = new LinkSettings(latency, loss, loss, Share.NONE, Optional.empty(), false);
    DiskSettings disk = new DiskSettings(DiskSettings.DEFAULT.sync(), new Share(0.3), holes, true);
    RunSettings settings =
        new RunSettings(
            seed,
            Chance.PLAIN,
            duration,
            servers,
            named(nodes + 1, nodes + spares),
            Optional.empty(),
            NetworkSettings.of(link),
            disk,
            new ClockSettings(Drift.parse("1%"), Duration.ofSeconds(10)),
            Optional.empty(),
            faults.actions(),
            faults.rules(),
            Optional.of(workload()),
            List.of(),
            false,
            Healing.ALL,
            RunSettings.Bounds.DEFAULT);
    LinearizabilityValidation linearizable =
        new LinearizabilityValidation(Services.named(service).model().orElseThrow());
    Options checks = Options.DEFAULT.checking(Optional.empty(), List.of(linearizable));
    return new Simulation(system.apply(servers), settings, checks).run();
  }

  private static List<NodeId> named(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(i -> NodeId.of("n" + i)).toList();
  }

  /**
   * Shows that a broken rule is caught within a few runs, in which the correct system is clean.
   *
   * @param checks one of them sees it first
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

  /** Crashes, of leaders too, partitions, slow disks and pauses, several of them at a time. */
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

  /** The same, and leaders hand over all the time. */
  public static Faults changingLeaders() {
    Effect handOver = new Effect.Order(new Ask.Transfer(), new Target.RandomNodes(1));
    List<FaultRule> rules = new ArrayList<>(everything().rules());
    rules.add(rule("hand-over", "10/s", "50ms..100ms", handOver));
    return new Faults(rules, List.of());
  }

  /** The same, and an operator replaces servers, adds some and removes some. */
  public static Faults changingMembers() {
    Target anyone = new Target.RandomNodes(1);
    List<FaultRule> rules = new ArrayList<>(everything().rules());
    rules.add(
        often("replace", "1s..2s", new Effect.Order(new Ask.Replace(Optional.empty()), anyone)));
    rules.add(often("add", "1s..2s", new Effect.Order(new Ask.Add(false), new Target.Spare())));
    rules.add(often("remove", "1s..2s", new Effect.Order(new Ask.Remove(), anyone)));
    return new Faults(rules, List.of());
  }

  private static FaultRule often(String id, String lasts, Effect effect) {
    return rule(id, "0.5/s", lasts, effect);
  }

  /** Something that happens at random. */
  public static FaultRule rule(String id, String rate, String lasts, Effect effect) {
    return new FaultRule(
        id,
        new FaultRule.AtRandom(
            Rate.parse(rate), Duration.ofMillis(5), Duration.ZERO, Optional.empty()),
        Optional.of(DurationRange.parse(lasts)),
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
