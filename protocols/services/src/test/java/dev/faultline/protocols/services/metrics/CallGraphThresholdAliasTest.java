package dev.faultline.protocols.services.metrics;

import static dev.faultline.protocols.services.metrics.MonitoredRun.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.MetricThresholdAlias;
import dev.faultline.metrics.Threshold;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.protocols.services.callgraph.CallStats;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gates on one service or one edge. */
class CallGraphThresholdAliasTest {
  private final Ending ending =
      new MonitoredRun()
          .ending(
              List.of(
                  service("db", calls(100_000, 1, 100_000, 2, 40)),
                  service("dead", calls(10, 10, 30, 0, 0)),
                  service("idle", calls(0, 0, 0, 0, 0))),
              List.of(new EdgeFigures(new CallGraph.Edge("api", "db"), calls(10, 1, 15, 3, 60))));

  private static CallStats calls(long calls, long failed, long attempts, long p50, long p99) {
    return new CallStats(
        calls, failed, attempts, millis(p50), millis(p99), List.of(), List.of(), List.of());
  }

  private static ServiceFigures service(String name, CallStats calls) {
    return new ServiceFigures(name, calls, List.of(), 2, 5, 3, 0, 0);
  }

  @ParameterizedTest(name = "{0} {1}: {2} {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
              | db   | availability    | >= 99.999% | PASS      | availability of db is 99.99%
              | db   | availability    | >= 100%    | VIOLATION | availability of db is 99.99%, expected >= 100%
          api | db   | availability    | > 90%      | VIOLATION | availability of api → db is 90%, expected > 90%
              | db   | p50             | < 3ms      | PASS      | p50 of db is 2ms
              | db   | p99             | < 50ms     | PASS      | p99 of db is 40ms
          api | db   | p99             | < 50ms     | VIOLATION | p99 of api → db is 60ms, expected < 50ms
          api | db   | attemptsPerCall | < 1.5      | VIOLATION | attemptsPerCall of api → db is 1.5, expected < 1.5
              | db   | readyPods       | >= 2       | PASS      | readyPods of db is 2 at its lowest
              | db   | readyPods       | >= 3       | VIOLATION | readyPods of db is 2 at its lowest, expected >= 3
              | db   | readyPods       | < 5        | VIOLATION | readyPods of db is 5 at its highest, expected < 5
              | idle | restarts        | < 3        | VIOLATION | restarts of idle is 3, expected < 3
              | dead | availability    | >= 1%      | VIOLATION | availability of dead is 0%, expected >= 1%
              | dead | p99             | < 1s       | UNDECIDED | no call of dead succeeded
              | idle | availability    | >= 1%      | UNDECIDED | no call of idle ended
              | web  | restarts        | < 1        | UNDECIDED | the system does not measure service.web.restarts
          web | db   | p99             | < 1s       | UNDECIDED | the system does not measure edge.web.db.p99
          """)
  void judgesOneFigure(
      @Nullable String caller,
      String service,
      String figure,
      String limit,
      Verdict verdict,
      String why) {
    List<MetricLimit> limits = List.of(MetricLimit.of(Threshold.parse(limit)));
    MetricThreshold gate =
        caller == null
            ? new MetricThreshold(
                Optional.of(new CallGraphThresholdAlias.OfService()),
                List.of(service),
                figure,
                limits)
            : new MetricThreshold(
                Optional.of(new CallGraphThresholdAlias.OfEdge()),
                List.of(caller, service),
                figure,
                limits);

    Judgement judgement = gate.judge(ending);

    assertThat(judgement.why()).contains(why);
    assertThat(judgement.verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"ingress, availability, true", "api, availability, false", "ingress, p99, false"})
  void onlyTheAvailabilityOfAnIngressEdgeBoundsTheClientsLosses(
      String caller, String figure, boolean bounds) {
    MetricThresholdAlias edge = new CallGraphThresholdAlias.OfEdge();

    assertThat(
            edge.boundsLosses(
                new MetricThreshold(Optional.of(edge), List.of(caller, "db"), figure, List.of())))
        .isEqualTo(bounds);
  }

  @Test
  void anEdgeHasNoPods() {
    assertThat(new CallGraphThresholdAlias.OfEdge().limits())
        .extracting(MetricThresholdAlias.Limit::key)
        .containsExactly("availability", "p50", "p99", "attemptsPerCall");
  }
}
