package dev.faultline.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.Serializable;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs with their setup and checks. The load grows with the clients, keys or servers; otherwise a
 * loop over all of them for each operation would cost only ten times as much.
 */
final class SimulationDimensions {
  private static final String FAULTS =
      "faults=[{ every: 2s, for: 500ms, crash: { target: { random: 1 } } },"
          + " { every: 2s, from: 1s, for: 500ms, partition: { isolate: { random: 1 } } }]";

  private SimulationDimensions() {}

  /** The settings of a size, as for {@code --set}. */
  private interface Overrides extends Serializable {
    List<String> of(int size);
  }

  static List<Dimension> all() {
    String snapshots = "system.config.snapshotEvery=20";
    Base raft = new Base("raft/calm", "checks=[linearizable, raft]");
    Base paxos = new Base("multi-paxos/calm", "checks=[linearizable, multi-paxos]");
    Base backup = new Base("primary-backup/calm", "checks=[linearizable, primary-backup]");
    Base quorum = new Base("quorum-store/calm", "checks=[quorum-store]", "workload.keys.count=200");
    return Stream.of(
            load(raft),
            load(paxos),
            load(backup),
            load(quorum),
            // Without snapshots, each restart applies the whole log again, as on a real server.
            List.of(faults(raft, snapshots), faults(paxos, snapshots)),
            List.of(faults(backup), faults(quorum)),
            List.of(
                replicas(raft, "system.nodes"),
                replicas(paxos, "system.nodes"),
                replicas(backup, "system.nodes.servers"),
                quorum.with("servers", 5, n -> List.of("system.nodes=" + n, rate(20 * n)))),
            kafka(),
            services(),
            List.of(decisions(), transactions(), balancer(), sessions(), shards(), mapReduce()))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Dimension> load(Base store) {
    String keys = "workload.keys.count=100";
    return List.of(
        store.with("duration", 4, n -> List.of(seconds(n))),
        store.with("rate", 150, n -> List.of(seconds(5), rate(n), keys)).withoutFixedCost(),
        store.with(
            "clients", 200, n -> List.of(seconds(3), rate(n), keys, "workload.clients=" + n)),
        store.with("keys", 300, n -> List.of(seconds(n / 100), "workload.keys.count=" + n)));
  }

  private static Dimension faults(Base store, String... settings) {
    return store.with(
        "faults",
        20,
        n -> Stream.concat(Stream.of(seconds(n), rate(10), FAULTS), Stream.of(settings)).toList());
  }

  /** Every operation involves all servers, so the load stays the same. */
  private static Dimension replicas(Base store, String setting) {
    return store.with("servers", 5, n -> List.of(seconds(3), rate(100), setting + "=" + n));
  }

  /** The default keys, of which nearly every proposal takes a new one. */
  private static Dimension decisions() {
    return new Base("paxos/calm", "workload.keys=null", "checks=[linearizable, paxos]")
        .with("duration", 4, n -> List.of(seconds(n)));
  }

  private static Dimension transactions() {
    return new Base(
            "two-phase-commit/many-clients",
            "faults=[]",
            "checks=[strict-serializable, two-phase-commit]",
            "workload.clients=10",
            "workload.keys.count=30")
        .with("duration", 8, n -> List.of(seconds(n)));
  }

  private static Dimension balancer() {
    return new Base("balancer/hundred-servers", seconds(3), "measure=null")
        .with("servers", 100, n -> List.of("system.nodes=" + n, rate(7 * n)));
  }

  private static Dimension sessions() {
    return new Base("coordination/calm", seconds(2), "checks=[coordination]")
        .with(
            "sessions",
            100,
            n ->
                List.of(
                    rate(n),
                    "workload.clients=" + n,
                    "workload.keys.count=" + 10 * n,
                    "system.config.entries=" + 10 * n));
  }

  private static List<Dimension> kafka() {
    Base base = new Base("kafka/calm", seconds(5), "measure=null", "checks=[kafka]");
    return List.of(
        base.with("duration", 10, n -> List.of(seconds(n))),
        base.with("rate", 400, n -> List.of(rate(n))).withoutFixedCost(),
        base.with("partitions and brokers", 60, n -> partitions(n, n / 20, 2 * n)),
        // Each fetch lists a third of the partitions, so the load stays the same.
        base.with("partitions on three brokers", 30, n -> partitions(n, 3, 60)).withoutFixedCost());
  }

  private static List<String> partitions(int partitions, int brokers, int perSecond) {
    return List.of(
        rate(perSecond),
        "workload.keys.count=" + 10 * partitions,
        "system.nodes.brokers=" + brokers,
        "system.config.broker.num.partitions=" + partitions);
  }

  private static Dimension shards() {
    return new Base(
            "sharded-store/calm", seconds(3), "workload.mix={ get: 60%, put: 30%, cas: 10% }")
        .with(
            "shards",
            100,
            n ->
                List.of(
                    rate(2 * n),
                    "workload.keys.count=" + 100 * n,
                    "system.nodes=" + n / 10,
                    "system.config.shards=" + n,
                    "system.config.table.rows=" + 100 * n));
  }

  /** Each reduce has a worker of its own and fetches from a hundred maps, between five racks. */
  private static Dimension mapReduce() {
    return new Base("mapreduce/straggler", "duration=4m", "faults=[]", "checks=[mapreduce]")
        .with(
            "tasks on saturated uplinks",
            40,
            n ->
                List.of(
                    "system.nodes=" + n,
                    "network.racks=" + racks(n),
                    "network.rackBandwidth=" + 5 * n + "Mbit/s",
                    "system.config.job.input=" + 100 * 128 + "MiB",
                    "system.config.job.map={ rate: 20MB/s, outputRatio: " + n / 200.0 + " }",
                    "system.config.job.mapreduce.job.reduces=" + n))
        // A defect: a link that becomes contended, or stops being so, regroups all its transfers.
        .knownToGrow(23);
  }

  /** Divides the workers of MapReduce among five racks, and adds one for its other nodes. */
  private static String racks(int workers) {
    int size = workers / 5;
    return IntStream.range(0, 5)
        .mapToObj(rack -> "r" + rack + ": [n" + (rack * size + 1) + "..n" + (rack + 1) * size + "]")
        .collect(Collectors.joining(", ", "{ ", ", others: [a1, a2, y1, m1, m2, j1, j2, j3] }"));
  }

  private static List<Dimension> services() {
    return List.of(
        // Like the real one, the scheduler scores each host for each pod, which is quadratic.
        new Dimension("services/services", 40, n -> run(Scenarios.parse(callGraph(n, 3, 2)))),
        new Dimension("services/replicas", 40, n -> run(Scenarios.parse(callGraph(2, n, 40)))));
  }

  /** Returns a scenario in which each service of one half calls one of the other. */
  static String callGraph(int services, int replicas, int ratePerPod) {
    int callers = services / 2;
    StringJoiner declarations = new StringJoiner(", ");
    for (int i = 0; i < services; i++) {
      declarations.add(
          "s%s: { replicas: %s, readinessProbe: true, endpoints: { e: { calls: [%s] } } }"
              .formatted(i, replicas, i < callers ? "s" + (i + callers) : ""));
    }
    return """
    duration: 10s
    recovery: false
    workload: { clients: 4, rate: %s/s }
    system: { protocol: services, nodes: %s, config: { services: { %s } } }
    """
        .formatted(ratePerPod * callers * replicas, services * replicas / 20, declarations);
  }

  private static String seconds(int duration) {
    return "duration=" + duration + "s";
  }

  private static String rate(int perSecond) {
    return "workload.rate=" + perSecond + "/s";
  }

  /** A library scenario, with the settings that all its dimensions share. */
  private record Base(String scenario, String... common) implements Serializable {
    Dimension with(String what, int size, Overrides overrides) {
      return new Dimension(
          scenario.substring(0, scenario.indexOf('/') + 1) + what,
          size,
          n -> run(load(overrides.of(n))));
    }

    private Scenario load(List<String> overrides) {
      return Scenarios.load(
          scenario, Stream.concat(Stream.of(common), overrides.stream()).toArray(String[]::new));
    }
  }

  private static Callable<?> run(Scenario scenario) {
    return () -> {
      Simulation simulation = Scenarios.simulation(scenario);
      RunResult result = simulation.run();
      assertThat(result.verdict())
          .as(() -> result.violations() + " " + result.undecided())
          .isEqualTo(Verdict.PASS);
      return List.of(simulation, result);
    };
  }
}
