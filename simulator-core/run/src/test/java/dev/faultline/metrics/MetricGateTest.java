package dev.faultline.metrics;

import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gate {@code figure}, and the gates that are other spellings of it. */
class MetricGateTest {
  private static final Metric LAG = new Metric("lag", "peak lag", MetricUnit.COUNT);
  private static final Metric HITS = new Metric("hits", "hits", MetricUnit.SHARE);

  /** Doubts the violations of a limit of 3. */
  private record Queue() implements MetricThresholdAlias {
    @Override
    public String key() {
      return "queue";
    }

    @Override
    public String about() {
      return "";
    }

    @Override
    public String what() {
      return "";
    }

    @Override
    public String absence() {
      return "";
    }

    @Override
    public List<Limit> limits() {
      return List.of();
    }

    @Override
    public Optional<String> doubtOfViolation(MetricThreshold gate, Ending ending) {
      return Optional.of("start-up").filter(why -> gate.limits().getFirst().amount().equals("3"));
    }

    @Override
    public OptionalLong evaluations(MetricThreshold gate, Ending ending) {
      return OptionalLong.of(7);
    }
  }

  private static List<MetricLimit> limits(String text) {
    return Stream.of(text.split(" and ", -1)).map(Threshold::parse).map(MetricLimit::of).toList();
  }

  private static MetricThreshold figure(Metric metric, String limits) {
    return new MetricThreshold(
        Optional.empty(), metric.subject().names(), metric.key(), limits(limits));
  }

  private static ScriptedRun measured(MetricValue value) {
    return run().lasting(20).measuring(new Measurements(List.of(value), List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "<= 5, PASS, UNDECIDED",
    "< 5, VIOLATION, VIOLATION",
    ">= 5, PASS, PASS",
    "> 5, VIOLATION, UNDECIDED",
    "> 1 and < 9, PASS, UNDECIDED",
    "> 1 and < 4, VIOLATION, VIOLATION",
    "> 6 and < 9, VIOLATION, UNDECIDED"
  })
  void aLowerBoundDecidesOnlyWhatHoldsForEveryLargerValue(
      String limits, Verdict exact, Verdict bound) {
    assertThat(verdict(figure(LAG, limits), measured(LAG.exactly(5)).ending())).isEqualTo(exact);
    assertThat(verdict(figure(LAG, limits), measured(LAG.atLeast(5, "growing")).ending()))
        .isEqualTo(bound);
  }

  @Test
  void theResultNamesTheSubjectTheValueAndAllLimits() {
    Metric ofOrders = LAG.about(MetricSubject.of("topic", "orders"));
    MetricThreshold gate = figure(ofOrders, "> 1 and < 4");
    Ending ending = measured(ofOrders.atLeast(5, "growing")).ending();

    assertThat(gate.name()).isEqualTo("figure.orders.lag");
    assertThat(gate.describeLimit()).isEqualTo("> 1 and < 4");
    assertThat(gate.readsHistory()).isFalse();
    assertThat(gate.describeFigure(ending).orElseThrow())
        .contains("orders", "at least 5 (growing)", "> 1 and < 4");
  }

  @Test
  void aValueThatWouldReadLikeItsLimitShowsAllDigits() {
    Ending ending = measured(HITS.exactly(0.4999999)).ending();

    assertThat(why(figure(HITS, ">= 50%"), ending)).contains("49.99999");
    assertThat(why(figure(HITS, ">= 10%"), ending)).doesNotContain("49.99999");
  }

  @Test
  void aFigureWithoutAValueOrOfARunThatStoppedEarlyIsUndecided() {
    Map.of(
            "no consumer",
            measured(LAG.unmeasured("no consumer")),
            "does not measure lag",
            measured(HITS.exactly(1)),
            "stopped early",
            measured(LAG.exactly(1)).stoppedAt(19))
        .forEach((reason, run) -> {
          assertThat(verdict(figure(LAG, "< 9"), run.ending())).isEqualTo(UNDECIDED);
          assertThat(why(figure(LAG, "< 9"), run.ending())).contains(reason);
        });
  }

  @Test
  void aShareOrPercentileNeedsTheSampleOfItsStrictestLimit() {
    Ending share = measured(HITS.ratio(0, 89, "").withSample(89, "reads")).ending();
    Ending all = measured(HITS.ratio(89, 89, "")).ending();

    assertThat(warning(figure(HITS, "< 50% and < 1%"), share)).contains("100 reads", "only 89");
    assertThat(warning(figure(HITS, "< 2%"), share)).isEmpty();
    assertThat(warning(figure(HITS, "> 99%"), all)).contains("100 samples");
    assertThat(warning(figure(LAG, "< 9"), measured(LAG.percentile(99, 1, 89)).ending()))
        .contains("needs 100");
    assertThat(
            warning(figure(LAG, "< 9"), measured(LAG.exactly(1).withSample(1, "reads")).ending()))
        .isEmpty();
    assertThat(figure(HITS, "< 2%").judge(share).evaluations()).isEqualTo(89);
    assertThat(figure(HITS, "> 2%").judge(all).evaluations()).isOne();
  }

  @Test
  void anAliasCanDoubtAViolationAndAddsItsOwnEvidence() {
    Ending ending =
        measured(LAG.aliased(MetricAlias.of("queue")).exactly(5)).stoppedAt(19).ending();
    Function<String, MetricThreshold> queue =
        limit -> new MetricThreshold(Optional.of(new Queue()), List.of(), "lag", limits(limit));

    assertThat(queue.apply("< 4").judge(ending))
        .returns(VIOLATION, Judgement::verdict)
        .returns(7L, Judgement::evaluations);
    assertThat(verdict(queue.apply("< 3"), ending)).isEqualTo(UNDECIDED);
    assertThat(queue.apply("> 3").readsHistory()).isFalse();
    assertThat(queue.apply("> 3").judge(run().lasting(20).ending()).evaluations()).isZero();
  }

  @Test
  void theStalenessGateLimitsAgesAndAShareFromTheHistory() {
    MetricThresholdAlias alias = new StalenessThresholdAlias();
    MetricThreshold gate =
        new MetricThreshold(Optional.of(alias), List.of(), "p99", limits("< 1s"));

    assertThat(MetricThresholdAlias.installed()).contains(alias);
    assertThat(alias.limits())
        .extracting(MetricThresholdAlias.Limit::key)
        .containsExactly("p50", "p99", "max", "share");
    assertThat(alias.limitWithKey("share").unit()).isEqualTo(MetricUnit.SHARE);
    assertThat(alias.boundsLosses(gate)).isFalse();
    assertThat(gate.name()).isEqualTo("staleness.p99");
    assertThat(gate.readsHistory()).isTrue();
    assertThat(
            MetricThreshold.yaml(
                StalenessReportSection.METRICS.stream()
                    .filter(metric -> metric.key().equals("p99"))
                    .findFirst()
                    .orElseThrow(),
                "< 1s"))
        .isEqualTo("{ staleness: { p99: \"< 1s\" } }");
  }
}
