package dev.faultline.check;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.LINEARIZABLE;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.SERIALIZABLE;
import static dev.faultline.check.Verdict.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.isolation.IsolationChecker;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsistencyValidationTest {
  @ParameterizedTest
  @CsvSource({"EVENTUAL, true", "READ_YOUR_WRITES, false"})
  void onlyAFailureToConvergeNeedsTheRecoveryPhase(ConsistencyModel model, boolean needsRecovery) {
    Story lostWrite = new Story().put("c1", "x", "1", 0, 1).got("c1", "x", "", 2, 3);
    HistoryChecker checker = ConsistencyChecker.of(new KvModel()).withFinalReadsFrom(0);

    assertThat(new ConsistencyValidation(checker, model).judge(lostWrite.list(), 0).violation())
        .map(Violation::needsRecovery)
        .contains(needsRecovery);
  }

  @Test
  void aViolationIsDatedByTheLastResultAmongItsWitnesses() {
    Story story =
        new Story()
            .unknown("c1", new KvOperation.Put("x", "1"), 4)
            .got("c2", "x", "1", 1, 2)
            .got("c2", "x", "", 3, 4);

    Validation.Judgement judgement =
        judge(ConsistencyChecker.of(new KvModel()), MONOTONIC_READS, story);

    Violation violation = judgement.violation().orElseThrow();
    assertThat(judgement.evaluations()).isEqualTo(3);
    assertThat(violation.check()).isEqualTo("monotonic-reads");
    assertThat(violation.time()).isEqualTo(4_000_000_000L);
    assertThat(violation.anomaly().orElseThrow().offender()).isEqualTo(story.list().getLast());
  }

  @Test
  void aHistoryThatCannotBeCheckedIsUndecided() {
    Story story = new Story().put("c1", "x", "1", 0, 1);

    assertThat(
            List.of(
                judge(new LinearizabilityChecker(new KvModel()), LINEARIZABLE, new Story()),
                judge(ConsistencyChecker.of(new KvModel()), CAUSAL, story),
                judge(IsolationChecker.listAppend(), SERIALIZABLE, story)))
        .extracting(Validation.Judgement::verdict, Validation.Judgement::evaluations)
        .containsExactly(tuple(UNDECIDED, 0L), tuple(UNDECIDED, 1L), tuple(UNDECIDED, 1L));
  }

  @Test
  void aHistoryWithoutAnyResultIsUndecided() {
    Story story =
        new Story()
            .failed("c1", new KvOperation.Put("x", "1"), 0, 1)
            .unknown("c2", new KvOperation.Put("x", "2"), 2);

    assertThat(judge(new LinearizabilityChecker(new KvModel()), LINEARIZABLE, story).verdict())
        .isEqualTo(UNDECIDED);
  }

  private static Validation.Judgement judge(
      HistoryChecker checker, ConsistencyModel model, Story story) {
    return new ConsistencyValidation(checker, model).judge(new Ending(story.list(), 0, 0, 0, 0));
  }
}
