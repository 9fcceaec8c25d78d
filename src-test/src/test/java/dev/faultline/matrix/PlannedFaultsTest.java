package dev.faultline.matrix;

import static dev.faultline.testkit.scenario.Scenarios.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cluster;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.network.Network;
import dev.faultline.node.Machine;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.budget.FaultBudgetPrecheck;
import dev.faultline.scenario.budget.FaultIntervalFinder;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.file.ScenarioSchema;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares what {@link PlannedFaults} predicts with what every kind of fault does. It reads the
 * state of the machines and links, so that a fault cannot hide behind a wrong description.
 */
class PlannedFaultsTest {
  private static final String RAFT =
      "duration: 4s\nsystem: { protocol: raft, nodes: 5, spares: 1, upgrade: { heartbeat: 30ms } }";
  private static final String KAFKA = "duration: 12s\nsystem: { protocol: kafka }";
  private static final String SERVICES =
      "duration: 4s\nsystem: { protocol: services, config: { services: { api: { replicas: 2 } } } }";
  private static final String GENERALS =
      "duration: 4s\nsystem: { protocol: generals, nodes: 4 }\nworkload: { clients: 1 }\n"
          + "operations: [{ at: 1100ms, client: c1, attack: {} }]";
  private static final String PROGRAM =
      "duration: 4s\nnetwork: { tcp: true }\nsystem: { protocol: program, nodes: 2, config: { main: "
          + EchoProgram.class.getName()
          + " } }";

  private static final String LOAD = "\nworkload: { clients: 1, rate: 20/s }";
  private static final String BRIEFLY = "at: 1s, for: 2s";

  /** The keys of a fault that are not effects. */
  private static final List<String> TIMING_KEYS =
      List.of("id", "at", "on", "each", "every", "random", "from", "until", "stability", "for");

  /** A fault in a system, and the most servers that it stops or cuts off at once. */
  private record Case(String system, String timing, String effect, int lost) {
    String kind() {
      return effect.substring(0, effect.indexOf(':'));
    }

    Scenario scenario() {
      return Scenarios.parse(
          "recovery: false\n%s\nfaults: [{ %s, %s }]".formatted(system, timing, effect));
    }

    @Override
    public String toString() {
      return timing + ", " + effect;
    }
  }

  private static Case raft(String effect, int lost) {
    return new Case(RAFT + LOAD, BRIEFLY, effect, lost);
  }

  private static Case nemesis(int servers, int lost) {
    return new Case(
        "duration: 4s\nsystem: { protocol: raft, nodes: " + servers + " }",
        BRIEFLY,
        "partitionNemesis: { interval: 20ms }",
        lost);
  }

  static Stream<Case> ofModels() {
    String roll = "rollingRestart: { target: [n1, n2, n3], batch: 2, down: 200ms, every: 500ms }";
    String gated =
        "rollingRestart: { target: brokers, batch: 2, by: kill, down: 1s, waitFor: isr }";
    return Stream.of(
        raft("crash: { target: [n1, n2] }", 2),
        raft("wipe: { target: n1 }", 1),
        raft("kill: { target: majority }", 3),
        raft("stop: { target: leader }", 1),
        raft("pause: { target: n2 }", 1),
        raft("upgrade: { target: n2 }", 1),
        raft(roll, 2),
        new Case(RAFT, "every: 2s, for: 1s", roll, 2),
        new Case(KAFKA, "at: 4s", gated, 2),
        raft("slow: { target: n1, by: 5ms }", 0),
        raft("disk: { target: n1, sync: 50x }", 0),
        raft("disk: { target: n1, sync: 100ms }", 0),
        raft("disk: { target: n1, fail: true }", 1),
        raft("disk: { target: n1, full: true }", 1),
        raft("disk: { target: n1, corrupt: 100% }", 0),
        raft("clock: { target: n1, drift: 50% }", 0),
        raft("clock: { target: n1, jump: 1h }", 0),
        raft("partition: { isolate: n1 }", 1),
        raft("partition: [[n1, n2], [n3, n4, n5, n6]]", 2),
        raft("partition: { oneWay: { from: n1, to: [n2, n3, n4, n5] } }", 1),
        nemesis(2, 1),
        nemesis(3, 2),
        nemesis(4, 2),
        nemesis(7, 3),
        raft("clog: { from: n1, to: n2 }", 0),
        raft("clog: { from: leader, message: AppendEntries }", 0),
        raft("network: { from: n1, loss: 5% }", 0),
        raft("drop: { from: n1 }", 0),
        raft("delay: { from: n1, by: 50ms }", 0),
        raft("duplicate: { from: n1, after: 10ms }", 0),
        raft("corrupt: { from: n1 }", 0),
        raft("add: { target: n6 }", 0),
        raft("remove: { target: n5 }", 0),
        raft("replace: { target: n5 }", 0),
        raft("members: { target: [n1, n2, n6] }", 0),
        raft("transfer: { target: follower }", 0),
        new Case(KAFKA, "at: 4s", "addPartitions: { topic: events, to: 6 }", 0),
        new Case(SERVICES + LOAD, BRIEFLY, "errors: { target: api }", 0),
        new Case(SERVICES, BRIEFLY, "rollout: { target: api }", 0),
        new Case(SERVICES, BRIEFLY, "drain: { target: h1 }", 0),
        new Case(GENERALS, BRIEFLY, "traitor: { target: n1, lies: [{ send: opposite }] }", 0));
  }

  static Stream<Case> ofPrograms() {
    return Stream.of(
        new Case(PROGRAM, BRIEFLY, "reset: { from: n2, to: n1 }", 0),
        new Case(PROGRAM, "on: { call: send }, for: 1s", "stall: { target: reporter }", 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "each"})
  void theReporterIsTheNodeThatTheTriggerNames(String key) {
    String timing = key + ": { disk: before-sync, node: n2 }, for: 1s";
    Scenario scenario = new Case(RAFT, timing, "crash: { target: reporter }", 1).scenario();
    PlannedFaults faults = PlannedFaults.of(scenario.prepareWithoutChecks(PROTOCOLS).settings());

    assertThat(faults.targetsOf(fault -> true))
        .containsExactly(new Target.Named(List.of(NodeId.of("n2"))));
  }

  @Test
  void everyRegisteredKindHasACase() {
    List<String> kinds =
        new ArrayList<>(
            JsonMapper.shared()
                .readTree(ScenarioSchema.generate(PROTOCOLS))
                .at("/definitions/Scenario/properties/faults/items/properties")
                .propertyNames());
    kinds.removeAll(TIMING_KEYS);

    assertThat(Stream.concat(ofModels(), ofPrograms()).map(Case::kind)).hasSameElementsAs(kinds);
  }

  @Tag("system")
  @ParameterizedTest(name = "{0}")
  @MethodSource("ofModels")
  void aFaultStopsOrCutsOffOnlyWhatWasPredicted(Case fault) throws Exception {
    Scenario scenario = fault.scenario();
    PreparedRun run = scenario.prepareWithoutChecks(PROTOCOLS);
    Observation observed = observe(run);

    assertThat(predicted(run, PlannedFaultsTest::stops)).containsAll(observed.stopped);
    List<NodeId> cutOff = predicted(run, PlannedFaultsTest::blocksLinks);
    assertThat(observed.blockedLinks).noneMatch(ends -> Collections.disjoint(ends, cutOff));
    List<DurationRange> windows =
        FaultIntervalFinder.find(
            scenario, PROTOCOLS, effect -> stops(effect) || blocksLinks(effect));
    assertThat(observed.times)
        .allMatch(time -> windows.stream().anyMatch(window -> includes(window, time)));
    assertThat(observed.mostLost).as("servers lost in the run").isEqualTo(fault.lost());
    assertThat(mostLostByPrecheck(run.settings())).isEqualTo(fault.lost());
  }

  @Tag("system")
  @ParameterizedTest(name = "{0}")
  @MethodSource("ofPrograms")
  void aFaultOfAProgramStopsOrCutsOffOnlyWhatWasPredicted(Case fault) throws Exception {
    aFaultStopsOrCutsOffOnlyWhatWasPredicted(fault);
  }

  private static boolean stops(Effect effect) {
    return FaultDescriptors.of(effect).stops(effect);
  }

  private static boolean blocksLinks(Effect effect) {
    return effect instanceof Effect.Partition || effect instanceof Effect.Clog;
  }

  private static boolean includes(DurationRange range, Duration time) {
    return range.min().compareTo(time) <= 0 && time.compareTo(range.max()) <= 0;
  }

  private static List<NodeId> predicted(PreparedRun run, Predicate<Effect> isSelected) {
    return PlannedFaults.of(run.settings())
        .effects()
        .filter(isSelected)
        .flatMap(effect -> candidates(effect, run).stream())
        .toList();
  }

  private static List<NodeId> candidates(Effect effect, PreparedRun run) {
    if (effect.aim().orElse(null) instanceof Target.Group(String name)) {
      return run.deployment().groups().get(name);
    }
    return effect.named().isEmpty() ? run.settings().servers() : effect.named();
  }

  /** Reads the number from the warning for a system that tolerates no stopped server. */
  private static int mostLostByPrecheck(RunSettings run) {
    Budgets none =
        new Budgets(new FaultBudget(0, 0, new ClockAssumption.None(), true), new LinkedHashMap<>());
    return Pattern.compile("can stop (\\d+) of")
        .matcher(FaultBudgetPrecheck.warnings(run, "it", members -> none).toString())
        .results()
        .mapToInt(match -> Integer.parseInt(match.group(1)))
        .max()
        .orElse(0);
  }

  private static Observation observe(PreparedRun run) throws Exception {
    Simulation simulation = new Simulation(run.deployment(), run.settings(), run.options());
    Object wiring = field(simulation, "wiring");
    Observation observed =
        new Observation((Cluster) field(wiring, "cluster"), (Network) field(wiring, "network"));
    Duration step = Duration.ofMillis(5);
    for (Duration time = step;
        time.compareTo(run.settings().duration()) < 0;
        time = time.plus(step)) {
      simulation.runUntil(time);
      observed.sample(time, run.settings().nodes());
    }
    assertThat(simulation.finish().faults())
        .as("the fault was injected")
        .anyMatch(span -> span.skipped().isEmpty());
    return observed;
  }

  private static Object field(Object owner, String name) throws Exception {
    return ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner)
        .get();
  }

  /** What has happened to the servers so far. */
  private static final class Observation {
    private final Cluster cluster;
    private final Network network;
    private final Set<NodeId> stopped = new TreeSet<>();
    private final Set<List<NodeId>> blockedLinks = new LinkedHashSet<>();

    /** The times at which a server was stopped or cut off. */
    private final List<Duration> times = new ArrayList<>();

    private int mostLost;

    Observation(Cluster cluster, Network network) {
      this.cluster = cluster;
      this.network = network;
    }

    /** A server is lost if it does not run, or if the best-connected one cannot reach it. */
    void sample(Duration time, List<NodeId> servers) {
      List<NodeId> running = servers.stream().filter(this::isRunning).toList();
      servers.stream().filter(server -> !running.contains(server)).forEach(stopped::add);
      int mostReached = 0;
      for (NodeId one : running) {
        int reached = 0;
        for (NodeId other : running) {
          if (one.equals(other) || network.areConnected(cluster.get(one), cluster.get(other))) {
            reached++;
          } else {
            blockedLinks.add(List.of(one, other));
          }
        }
        mostReached = Math.max(mostReached, reached);
      }
      if (mostReached < servers.size()) {
        times.add(time);
      }
      mostLost = Math.max(mostLost, servers.size() - mostReached);
    }

    private boolean isRunning(NodeId server) {
      Machine<?> machine = cluster.get(server);
      return machine.isUp() && !machine.isPaused();
    }
  }
}
