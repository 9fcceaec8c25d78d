package dev.faultline.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.InFlightMessage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class StandbyRunPoolTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final long SPACING = 2_000;

  private static final Scenario LONG =
      Talk.about(
              """
              name: long
              duration: 9s
              system: { protocol: raft, nodes: 3 }
              workload: { service: kv, clients: 4, rate: 100/s }
              faults:
                - { at: 1s, for: 1s, crash: { target: leader } }
              """)
          .scenario();

  private final List<PausableRun> begun = new ArrayList<>();

  /** Everything that can be seen of a run, now and at its end. */
  private record Sight(
      long time,
      List<NodeState> nodes,
      List<InFlightMessage> flights,
      DebuggerStep last,
      long fingerprint) {
    static Sight of(PausableRun run) {
      List<NodeState> nodes =
          run.query(simulation ->
              IntStream.rangeClosed(1, 3)
                  .mapToObj(i -> NodeState.of(NodeId.of("n" + i), simulation))
                  .toList());
      List<InFlightMessage> flights = run.query(simulation -> simulation.inFlight());
      long time = run.time();
      DebuggerStep last = run.steps().getLast();
      run.resume(StopCondition.NEVER);
      return new Sight(
          time, nodes, flights, last, run.result().map(RunResult::fingerprint).orElseThrow());
    }
  }

  private StandbyRunPool standby(Scenario scenario, long known) {
    return new StandbyRunPool(
        () -> {
          PausableRun run = start(scenario);
          begun.add(run);
          return run;
        },
        SPACING,
        known);
  }

  private static PausableRun start(Scenario scenario) {
    return new PausableRun(scenario, Talk.PROTOCOLS, PATIENCE);
  }

  private List<Long> places() {
    return begun.stream().map(run -> run.events() / 100 * 100).toList();
  }

  private static Sight fromTheStart(Scenario scenario, long event) {
    try (PausableRun run = start(scenario)) {
      run.resume(StopCondition.atEvent(event));
      return Sight.of(run);
    }
  }

  private Sight fromAStation(Scenario scenario, long event) {
    try (StandbyRunPool standby = standby(scenario, Long.MAX_VALUE)) {
      standby.fillPositions(0);
      PausableRun run = standby.take(PausableRun::events, event);
      assertThat(begun).contains(run);
      assertThat(run.events()).isBetween(event - SPACING, event);
      run.resume(StopCondition.atEvent(event));
      Sight sight = Sight.of(run);
      run.close();
      return sight;
    }
  }

  @Test
  @DisplayName("an event is the same from a run that waited as from the start, and so is the end")
  void same() {
    assertThat(fromAStation(LONG, 5_500)).isEqualTo(fromTheStart(LONG, 5_500));
  }

  @Test
  @DisplayName("so it is after something was done by hand")
  void byHand() {
    try (DebuggedRun debugged = new DebuggedRun(LONG, Talk.PROTOCOLS, PATIENCE)) {
      debugged.cursor().goTo(1_000);
      debugged.crash(NodeId.of("n1"));
      Scenario changed = debugged.scenario();

      Sight sight = fromAStation(changed, 5_500);

      assertThat(sight).isEqualTo(fromTheStart(changed, 5_500));
      assertThat(sight.fingerprint()).isNotEqualTo(fromTheStart(LONG, 5_500).fingerprint());
    }
  }

  @Test
  @DisplayName("runs wait at all stations, and the gap that one leaves is filled again")
  void positions() {
    try (StandbyRunPool standby = standby(LONG, Long.MAX_VALUE)) {
      standby.fillPositions(0);
      assertThat(places()).containsExactly(6_000L, 4_000L, 2_000L);

      PausableRun taken = standby.take(PausableRun::events, 4_500);
      assertThat(taken).isSameAs(begun.remove(1));
      taken.close();
      standby.fillPositions(4_500);

      assertThat(places()).containsExactlyInAnyOrder(6_000L, 4_000L, 3_500L, 2_000L);
    }
  }

  @Test
  @DisplayName("code that may print or never return is not run where nobody has been")
  void unknown() {
    try (StandbyRunPool standby = standby(LONG, 0)) {
      standby.fillPositions(0);
      assertThat(begun).isEmpty();

      standby.fillPositions(4_500);
      assertThat(places()).containsExactlyInAnyOrder(3_500L, 4_000L, 2_000L);
    }
  }

  @Test
  @DisplayName("a short run needs nobody to wait")
  void brief() {
    Scenario calm = Talk.about(Talk.CALM).scenario();
    try (StandbyRunPool standby = standby(calm, Long.MAX_VALUE)) {
      standby.fillPositions(0);
      assertThat(begun).hasSize(1);
    }
  }
}
