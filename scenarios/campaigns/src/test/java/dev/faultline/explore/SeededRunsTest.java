package dev.faultline.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.explore.GeneratedNode.Feature;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.ExploreSection;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The states of ordinary runs, such as a campaign's, are among those of the search. */
@Tag("system")
class SeededRunsTest {
  private static final String SLOW =
      "network: { latency: 1ms..3s, loss: 10% }, disk: { sync: 1ms..2s, damage: 50% }, ";
  private static final Duration LENGTH = Duration.ofSeconds(20);

  static Stream<List<Feature>> features() {
    return Stream.of(
        List.of(Feature.TIMERS, Feature.JITTER),
        List.of(Feature.DISK),
        List.of(Feature.CHOICES),
        List.of(Feature.IMMEDIATE_TIMERS, Feature.RANDOM_IDS));
  }

  @ParameterizedTest
  @MethodSource("features")
  void generatedProtocols(List<Feature> features) {
    for (int seed = 2; seed < 4; seed++) {
      assertIncluded(
          GeneratedNode.protocol(seed, features)
              .with(SLOW + "explore: { timeouts: 1, crashes: 1 }"),
          60);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "system: { protocol: raft, nodes: 2 }, explore: { timeouts: 2 }",
        "system: { protocol: paxos, nodes: 2 }, explore: { timeouts: 0, crashes: 1 }, operations: [{ at: 1ms, client: c1, propose: { key: k1, value: a } }]",
        "system: { protocol: two-phase-commit, nodes: 2 }, explore: { timeouts: 1, crashes: 1 }, operations: [{ at: 1ms, client: c1, update: { write: [k1], value: a } }]"
      })
  void builtInProtocols(String keys) {
    assertIncluded(
        SearchCase.builtIn(
            "network: { latency: 1ms..20ms, loss: 5% }, disk: { sync: 1ms..10ms }, " + keys),
        100);
  }

  @Test
  void readingsOfAClockAreAStatedAssumption() {
    SearchCase searched =
        GeneratedNode.protocol(2, List.of(Feature.CLOCK, Feature.TIMERS))
            .with(SLOW + "explore: { timeouts: 1 }");
    assertThat(searched.views(true).containsAll(viewsOfRuns(searched, 20))).isFalse();
    assertThat(searched.explore().assumptions())
        .anyMatch(line -> line.contains("clocks that n1, n2 read"));
  }

  @Test
  void randomValuesAreAStatedAssumption() {
    SearchCase searched =
        ToyProtocol.of(context ->
                new ToyNode(context) {
                  @Override
                  public void start() {
                    context.timer("draw", () -> enter(context.random().nextInt(100))).restart(1);
                  }
                })
            .with("explore: { timeouts: 2 }");
    assertThat(searched.views(true).containsAll(viewsOfRuns(searched, 20))).isFalse();
    assertThat(searched.explore().assumptions())
        .anyMatch(line -> line.contains("draws of n1, n2 are fixed"));
  }

  private static void assertIncluded(SearchCase searched, int runs) {
    Set<List<Optional<Record>>> reached = viewsOfRuns(searched, runs);
    Set<List<Optional<Record>>> all = searched.views(true);
    assertThat(reached).hasSizeGreaterThan(3);
    reached.removeAll(all);
    assertThat(reached).isEmpty();
  }

  /** Returns the snapshots of runs, up to the first timeout beyond the bounds. */
  private static Set<List<Optional<Record>>> viewsOfRuns(SearchCase searched, int runs) {
    Scenario scenario = searched.scenario();
    ExploreSection bounds = scenario.extensions().get(ExploreSection.class).orElseThrow();
    Set<List<Optional<Record>>> views = new HashSet<>();
    for (int seed = 0; seed < runs; seed++) {
      PreparedRun run = scenario.withSeed(seed).prepare(searched.protocols());
      List<NodeId> servers = run.settings().servers();
      List<NodeId> nodes =
          Stream.concat(servers.stream(), run.settings().clients().stream()).toList();
      AtomicInteger timeouts = new AtomicInteger();
      Simulation simulation =
          new Simulation(
              run.deployment(),
              run.settings(),
              Options.DEFAULT.tracing(entry -> {
                if (entry instanceof TraceEntry.Handled handled
                    && handled.kind() == EventKind.TIMER
                    && !handled.type().equals(GeneratedNode.IMMEDIATE)) {
                  timeouts.incrementAndGet();
                }
              }));
      RandomGenerator random = new KeyedRandom(seed);
      NodeId victim = servers.get(random.nextInt(servers.size()));
      int crash = bounds.crashes().isPresent() ? random.nextInt(15) : -1;
      int restart = crash + random.nextInt(3);
      for (int step = 0;
          simulation.step()
              && timeouts.get() <= bounds.timeouts().orElseThrow()
              && simulation.now().compareTo(LENGTH) < 0;
          step++) {
        if (step == crash) {
          simulation.crash(victim);
        }
        if (step == restart) {
          simulation.restart(victim);
        }
        if (nodes.stream().allMatch(simulation::isUp)
            && simulation.inFlight().stream()
                .noneMatch(flight -> flight.from().equals(flight.to()))) {
          views.add(nodes.stream().map(simulation::view).toList());
        }
      }
    }
    return views;
  }
}
