package dev.faultline.metrics;

import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.metrics.Gates.assertMeasures;
import static dev.faultline.metrics.Gates.timeToRecover;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.figures.Measurements;
import dev.faultline.trace.Fact;
import dev.faultline.trace.ScenarioDefinedFact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountThresholdTest {
  private record Elected() implements Fact {}

  private record Named(String name) implements ScenarioDefinedFact {}

  private record Vote() {}

  private static CountThreshold facts(String limit) {
    return new CountThreshold(CountThreshold.Counted.FACTS, "Elected", Threshold.parse(limit));
  }

  private static CountThreshold messages(String limit) {
    return new CountThreshold(CountThreshold.Counted.MESSAGES, "Vote", Threshold.parse(limit));
  }

  /** The fault phase has two such facts and three such messages. */
  private static Ending counted(ScriptedRun run, Validation... checks) {
    TypeCounter counter = TypeCounter.neededBy(List.of(checks), millis(100)).orElseThrow();
    NodeId node = NodeId.of("n1");
    counter.on(new Elected(), node, 0);
    counter.on(new Named("Elected"), node, millis(100) - 1);
    counter.on(new Named("Vote"), node, 0);
    counter.on(new Elected(), node, millis(100));
    LongStream.of(0, 1, 2, millis(100)).forEach(time -> counter.onSent(new Vote(), time));
    counter.onSent(new Elected(), 0);
    return run.lasting(100).counting(counter.counts()).ending();
  }

  @Test
  void eachGateCountsItsOwnTypeInTheFaultPhase() {
    Ending ending = counted(run(), facts("< 1"), messages("< 1"), timeToRecover("< 1s"));

    assertMeasures(CountThresholdTest::facts, ending, "2");
    assertMeasures(CountThresholdTest::messages, ending, "3");
    assertThat(messages("< 9").describeFigure(ending)).contains("Vote messages: 3");
    assertThat(verdict(messages("< 9"), counted(run(), facts("< 1")))).isEqualTo(UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource({"< 2, VIOLATION", "<= 2, UNDECIDED", ">= 2, PASS", "> 2, UNDECIDED"})
  void aRunThatStoppedEarlyDecidesOnlyWhatAHigherCountCannotChange(String limit, Verdict expected) {
    assertThat(verdict(facts(limit), counted(run().stoppedAt(99), facts(limit))))
        .isEqualTo(expected);
  }

  @Test
  void aRunObservesOnlyWhatItsGatesName() {
    TypeCounter ofFacts = TypeCounter.neededBy(List.of(facts("< 1")), 1).orElseThrow();
    TypeCounter ofMessages = TypeCounter.neededBy(List.of(messages("< 1")), 1).orElseThrow();

    assertThat(ofFacts.observes()).isEqualTo(List.of(Fact.class));
    assertThat(ofFacts.countsMessages()).isFalse();
    assertThat(ofMessages.observes()).isEmpty();
    assertThat(ofMessages.countsMessages()).isTrue();
    assertThat(ofMessages.measure(1)).isEqualTo(Measurements.NONE);
    assertThat(TypeCounter.neededBy(List.of(timeToRecover("< 1s")), 1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"< 1, false, true", "<= 1, false, false", ">= 2, true, false"})
  void aLimitDemandsAMinimumOrAllowsSomeOrNone(String limit, boolean isLower, boolean allowsNone) {
    assertThat(facts(limit))
        .returns(isLower, CountThreshold::isLowerLimit)
        .returns(allowsNone, CountThreshold::allowsNone);
  }
}
