package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.service.KvModel;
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
}
