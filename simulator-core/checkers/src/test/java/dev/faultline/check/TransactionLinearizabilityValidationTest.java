package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Validation.Judgement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionLinearizabilityValidationTest {
  /** A check with a fixed verdict, whose message is its name. */
  private record Stub(String name, Verdict verdict) implements Validation {
    @Override
    public Judgement judge(Ending ending) {
      Optional<Violation> violation =
          verdict == Verdict.VIOLATION
              ? Optional.of(new Violation(name, name, 0, 0, List.of(), Optional.empty()))
              : Optional.empty();
      return new Judgement(verdict, 1, Optional.of(name), violation);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PASS, UNDECIDED, PASS, graph",
    "VIOLATION, UNDECIDED, VIOLATION, graph",
    "VIOLATION, VIOLATION, VIOLATION, search",
    "UNDECIDED, PASS, PASS, search",
    "UNDECIDED, VIOLATION, VIOLATION, search",
    "UNDECIDED, UNDECIDED, UNDECIDED, search"
  })
  void isUndecidedOnlyIfBothChecksAre(
      Verdict graph, Verdict search, Verdict expected, String message) {
    Judgement judgement =
        new TransactionLinearizabilityValidation(
                new Stub("graph", graph), new Stub("search", search))
            .judge(new Ending(List.of(), 0, 0, 0, 0));

    assertThat(judgement.verdict()).isEqualTo(expected);
    assertThat(judgement.why()).contains(message);
  }
}
