package dev.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.history.Latencies;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesTest {
  private static final Scenario ANY =
      new ScenarioLoader(Protocols.installed())
          .parse("system: { protocol: raft, nodes: 3 }", "any", List.of());

  /** Each word is a point with two seeds: + holds, - misses, ? is undecided. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workload.clients | ++ ++ +- -- | up to 2
          workload.clients | ++ +? -- -- | up to 1
          workload.clients | ++ ++ ++ ++ | up to 4 (highest tried)
          workload.clients | -- -- -- -+ | at no load tried
          workload.clients | ++ ++ -+ ++ | up to 2, at 4 (not monotone)
          workload.clients | ?? +? ++ -- | up to 3; undecided at 1, 2
          workload.clients | ?? ++ ++ ++ | up to 4 (highest tried); undecided at 1
          workload.clients | ?? -- ++ -- | at 3 (not monotone); undecided at 1
          workload.clients | ?? ?? -- -- | at no load tried; undecided at 1, 2
          system.nodes     | ?? ++ ++ ++ | with at least 2 nodes
          workload.clients | ++ + - --   | so far at 1
          workload.clients | + + + +     | not known yet
          system.nodes     | -- ++ ++ -- | from 2 to 3
          system.nodes     | -- -- ++ ++ | with at least 3 nodes
          system.nodes.servers | -- ++ +- ++ | with at least 4 servers (also at 2, but not at 3)
          system.nodes.servers | ++ +? ++ ++ | with at least 3 servers (also at 1, but not at 2)
          system.config.queue  | -- ++ ++ ++ | with queue at least 2
          system.config.queue  | ++ ++ -- ++ | up to 2, at 4
          system.nodes     | ++ ++ ++ ++ | at every value tried
          system.config.services.api.replicas | -- -- ++ ++ | with at least 3 replicas
          system.config.services.api.replicas | ++ -- ++ ++ | with at least 3 replicas (also at 1, but not at 2)
          system.config.services.api.replicas | ++ ++ ++ -- | at 1, 2, 3 (but not at 4)
          """)
  void tellsWhereChecksHoldOnAllSeeds(String path, String standings, String words) {
    Axis axis = new Variation(path + "=1..4:4").axis();

    assertThat(series(axis, standings).holding(axis)).isEqualTo(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          system.config.queue; ++ ++ -- --; queue up to 2
          system.config.queue; ++ ++ -- ++; queue up to 2, at 4
          system.config.queue; -- ++ -- --;
          system.config.queue; ++ ++ ++ ++;
          system.config.services.api.replicas; ++ -- ++ ++; at least 3 replicas
          """)
  void aBoundNamesItsSettingAndOmitsValuesThatMayHavePassedByChance(
      String path, String standings, String bound) {
    Axis axis = new Variation(path + "=1..4:4").axis();

    assertThat(series(axis, standings).bound(axis, "queue")).isEqualTo(Optional.ofNullable(bound));
  }

  @Test
  void anUndecidedPointDoesNotMakeALineNonMonotone() {
    Axis axis = new Variation("workload.clients=1..4:4").axis();

    assertThat(series(axis, "?? ++ ++ --").isMonotone()).isTrue();
    assertThat(series(axis, "?- ++ ++ --").isMonotone()).isFalse();
  }

  private static Series series(Axis axis, String standings) {
    List<PointResult> points = new ArrayList<>();
    for (String seeds : standings.split(" ", -1)) {
      Point point =
          new Point(List.of(axis.values().get(points.size())), points.size(), List.of(), ANY, "");
      points.add(new PointResult(point, seeds.chars().mapToObj(SeriesTest::run).toList(), 2));
    }
    return new Series("", points);
  }

  @Test
  void eachMissedCheckHasItsOwnCountOfSeeds() {
    Point point = new Point(List.of(), 0, List.of(), ANY, "");

    assertThat(
            new PointResult(point, List.of(missing("a", "b"), missing("a"), run('+')), 3).checks())
        .isEqualTo("missed: a (2 of 3 seeds), b (1 of 3 seeds)");
    assertThat(new PointResult(point, List.of(missing("a", "b"), run('+')), 2).checks())
        .isEqualTo("missed: a, b (1 of 2 seeds)");
  }

  private static RunSummary missing(String... checks) {
    return new RunSummary(
        1,
        0,
        CheckStatus.MISSED,
        true,
        List.of(checks),
        "",
        1,
        1,
        0,
        1,
        Optional.empty(),
        List.of(),
        0,
        0,
        0,
        Optional.empty(),
        FaultImpactSummary.NONE,
        List.of(),
        List.of(),
        Map.of(),
        Map.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  @Test
  void operationsThatFailedAreTheSlowest() {
    Latencies latencies = Latencies.fine();
    LongStream.rangeClosed(1, 900).forEach(latencies::add);

    RunSummary run = run(CheckStatus.HOLD, RunSummary.tail(latencies, 1000));

    assertThat(run.percentile(50)).isCloseTo(500, within(1.0));
    assertThat(run.percentile(90)).isEqualTo(900);
    assertThat(run.percentile(95)).isInfinite();
    assertThat(RunSummary.tail(Latencies.fine(), 10)).isEmpty();
  }

  private static RunSummary run(int sign) {
    return run(
        sign == '+' ? CheckStatus.HOLD : sign == '-' ? CheckStatus.MISSED : CheckStatus.UNDECIDED,
        List.of());
  }

  private static RunSummary run(CheckStatus standing, List<Long> tail) {
    return new RunSummary(
        1,
        0,
        standing,
        true,
        List.of(),
        "",
        0,
        0,
        0,
        0,
        Optional.empty(),
        tail,
        0,
        0,
        0,
        Optional.empty(),
        FaultImpactSummary.NONE,
        List.of(),
        List.of(),
        Map.of(),
        Map.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }
}
