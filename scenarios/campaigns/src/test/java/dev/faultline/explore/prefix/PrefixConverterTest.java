package dev.faultline.explore.prefix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.explore.Exploration;
import dev.faultline.explore.Explorer;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrefixConverterTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String RAFT =
      """
      duration: 1500ms
      recovery: false
      system: { protocol: raft }
      workload: { clients: 2, rate: 30/s, timeout: 150ms }
      """;
  private static final String TOLD_EARLY =
      """
      duration: 1s
      system: { protocol: two-phase-commit, flaw: T02 }
      operations:
        - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
      faults:
        - { on: { fact: Decided }, for: 5ms, crash: { target: n1 } }
        - { at: 0s, drop: { from: n1, to: n3, message: Decision } }
      expect: { violation: two-phase-commit/one-outcome }
      """;

  private static Scenario parse(String yaml, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(yaml, "test", List.of(overrides));
  }

  private static RunPrefix convert(String yaml, long event, String... overrides) {
    return new PrefixConverter(PROTOCOLS, false, SimulationStartListener.NONE)
        .convert(parse(yaml), parse(yaml, overrides), List.of(overrides), event);
  }

  private static Simulation start(Scenario scenario) {
    return new SimulationFactory(scenario, PROTOCOLS, SimulationStartListener.NONE)
        .start(Options.DEFAULT);
  }

  private static Simulation runUntil(String yaml, Duration time) {
    Simulation simulation = start(parse(yaml));
    simulation.runUntil(time);
    return simulation;
  }

  private static List<Optional<Record>> views(Simulation simulation, Scenario scenario) {
    return scenario.system().nodes().stream().map(simulation::view).toList();
  }

  private static Stream<Action> actions(Scenario scenario) {
    return scenario.extensions().get(Schedule.class).orElseThrow().steps().stream()
        .map(ScheduleStep::action);
  }

  private static Exploration explore(Scenario scenario, int depth, SearchListener listener) {
    SearchLimits limits = new SearchLimits(depth, 100_000, Long.MAX_VALUE, Optional.empty(), 1);
    return new Explorer(scenario, PROTOCOLS, false).explore(limits, listener);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drop:      | network: { loss: 20%, latency: 1ms..40ms }
          duplicate: | network: { duplicate: 30%, loss: 10%, latency: 1ms..40ms }
          abandon:   | faults: [{ at: 400ms, for: 500ms, partition: [[n1, n2, n3], [c1, c2]] }]
          tear:      | 'disk: { sync: 40ms, damage: 100% }\\nfaults: [{ every: 170ms, for: 20ms, crash: { target: leader } }]'
          keep:      | 'disk: { sync: 40ms }\\nfaults: [{ at: 500ms, for: 5ms, kill: { target: leader } }]'
          keep:      | 'disk: { sync: 40ms }\\nfaults: [{ at: 500ms, for: 300ms, pause: { target: leader } }, { at: 700ms, for: 200ms, crash: { target: all } }]'
          crash:     | 'network: { fifo: true, latency: 1ms..40ms }\\nfaults: [{ every: 300ms, for: 5ms, crash: { target: n2 } }]'
          clock:     | faults: [{ at: 500ms, for: 9ms, crash: { target: c1 } }]
          """)
  void theFileOfAScheduleAndTheSearchBothReachTheStateOfTheRun(String key, String settings) {
    String yaml = RAFT + settings.replace("\\n", "\n");
    Simulation original = runUntil(yaml, Duration.ofMillis(1150));
    Scenario prefix = convert(yaml, original.events(), "explore.timeouts=1").scenario();

    String file = new ScenarioWriter(PROTOCOLS).printBriefly(prefix);
    assertThat(file).contains(key);
    Simulation scheduled = start(parse(file));
    scheduled.runFaultPhaseWhile(() -> true);
    assertThat(views(scheduled, prefix)).isEqualTo(views(original, prefix));

    List<List<Optional<Record>>> visited = new ArrayList<>();
    explore(
        prefix,
        1,
        new SearchListener() {
          @Override
          public Optional<Consumer<List<Optional<Record>>>> viewVisitor() {
            return Optional.of(visited::add);
          }
        });
    assertThat(visited.getFirst().subList(0, 3)).isEqualTo(views(original, prefix));
  }

  @Test
  void onlyTheMessagesInFlightRemain() {
    String yaml = RAFT + "network: { loss: 30%, latency: 10ms..90ms }";
    Simulation original = runUntil(yaml, Duration.ofSeconds(1));
    Simulation scheduled = start(convert(yaml, original.events()).scenario());
    scheduled.runFaultPhaseWhile(() -> true);

    assertThat(scheduled.inFlight().stream().map(flight -> flight.message()))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            original.inFlight().stream().map(flight -> flight.message()).toList());
  }

  @Tag("system")
  @Test
  void anyEventBeforeTheViolationLeadsToItAgain() {
    Simulation original = start(parse(TOLD_EARLY));
    long violation = original.run().violations().getFirst().event();
    for (long event = 1; event < violation; event++) {
      Scenario prefix = convert(TOLD_EARLY, event, "explore.timeouts=2").scenario();
      boolean isInvoked = actions(prefix).anyMatch(Action.Invoke.class::isInstance);
      boolean hasCrashed = actions(prefix).anyMatch(Action.Crash.class::isInstance);
      String bounds =
          "explore={operations: %d, crashes: %d, mayCrash: [n1], timeouts: 1, slowDisks: [n1]}"
              .formatted(isInvoked ? 0 : 1, hasCrashed ? 0 : 1);
      Exploration found =
          explore(convert(TOLD_EARLY, event, bounds).scenario(), 50, SearchListener.NONE);

      assertThat(found.verdict()).as("after event %d", event).isEqualTo(Verdict.VIOLATION);
      assertThat(actions(found.counterexample().orElseThrow().scenario()).toList())
          .startsWith(actions(prefix).toArray(Action[]::new));
    }
    assertThatThrownBy(() -> convert(TOLD_EARLY, violation))
        .hasMessage(
            "expected an event from 1 to %d, the last before the violation, got %d",
            violation - 1, violation);
  }

  @Test
  void theBoundOnOperationsCountsOnlyFurtherOnes() {
    String yaml = RAFT.replace("30/s", "200/s");
    long event = runUntil(yaml, Duration.ofMillis(1200)).events();
    Scenario prefix = convert(yaml, event, "explore.operations=2").scenario();
    int invoked = (int) actions(prefix).filter(Action.Invoke.class::isInstance).count();

    assertThat(invoked).isGreaterThan(100);
    assertThat(explore(prefix, 1, SearchListener.NONE).searchedOperations())
        .isEqualTo(prefix.operations().subList(invoked, invoked + 2));
  }

  @Test
  void aChangeThatAltersTheRunIsReportedAndKeepsTheTime() {
    Duration time = Duration.ofMillis(600);
    long event = runUntil(RAFT, time).events();
    RunPrefix altered = convert(RAFT, event, "system.config.heartbeat=10ms");

    assertThat(altered.diagnostics())
        .singleElement()
        .asString()
        .contains("alter the run from event", "[explore/other-run]");
    assertThat(altered.scenario().duration()).isBetween(time.minusMillis(60), time.plusMillis(1));
    assertThat(convert(RAFT, event, "system.flaw=R04").diagnostics()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the disk of n2 is wiped      | faults: [{ at: 400ms, for: 9ms, wipe: { target: n2 } }]
          the disk of n2 fails a sync  | faults: [{ at: 100ms, for: 500ms, disk: { target: n2, fail: true } }]
          receives a corrupted         | network: { corrupt: 5%, checksums: false }
          an admin command begins      | faults: [{ at: 400ms, transfer: { target: n2 } }]
          """)
  void whatNoStepExpressesIsRefusedWithTheLastEventThatWorks(String reason, String settings) {
    String yaml = RAFT + settings;
    long last = runUntil(yaml, Duration.ofMillis(700)).events() - 1;

    assertThatThrownBy(() -> convert(yaml, last))
        .isInstanceOfSatisfying(
            NotExplorableException.class,
            refusal -> {
              assertThat(refusal).hasMessageContaining(reason);
              Matcher advice = Pattern.compile("up to (\\d+)$").matcher(refusal.getMessage());
              assertThat(advice.find()).isTrue();
              long event = Long.parseLong(advice.group(1));
              assertThat(actions(convert(yaml, event).scenario())).isNotEmpty();
              assertThatThrownBy(() -> convert(yaml, event + 1)).hasMessage(refusal.getMessage());
            });
  }
}
