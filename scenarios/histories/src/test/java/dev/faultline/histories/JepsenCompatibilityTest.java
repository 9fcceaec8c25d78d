package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JepsenCompatibilityTest extends HistoryFileFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register       |        | 0 did write 4; 1 did read nil
          register       | nil    | 0 did write 4; 1 did read nil
          register       | 3      | 0 did write 4; 0 did read 4; 0 did read nil
          register       |        | 0 did read 0; 0 did read nil
          cas-register   | 3      | 0 did cas [3 4]; 1 did read nil
          cas-register   | 3      | 0 did cas [:k [3 4]]; 1 did read [:k nil]
          multi-register | {:x 1} | 0 did txn [[:w :y 2]]; 0 did txn [[:r :x nil] [:r :y 2]]
          rw-register    |        | 0 did txn [[:w :x 1]]; 0 did txn [[:r :x 1]]; 0 did txn [[:r :x 2]]
          rw-register    |        | 0 did txn [[:w :x 1]]; 0 did txn [[:w :x 2]]; 1 did txn [[:r :x 1]]
          """)
  void aViolationThatJepsenToleratesPassesOnlyWithTheOption(
      String model, String initial, String script) {
    HistoryReader reader =
        initial == null ? HistoryReader.of(model) : HistoryReader.of(model).withInitial(initial);
    Path file = file(events(script));

    HistoryReport report = reader.read(file).check();
    HistoryReport compatible = reader.jepsenCompatible().read(file).check();

    assertThat(report.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(report.warnings()).anyMatch(each -> each.contains("--jepsen-compatible"));
    assertThat(compatible.verdict()).isEqualTo(Verdict.PASS);
    assertThat(compatible.warnings()).anyMatch(each -> each.contains("a violation"));
    assertThat(reader.jepsenCompatible().strict().read(file).check().verdict())
        .isEqualTo(Verdict.UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register    | 0 did write 1; 0 did read nil; 0 did write 2; 0 did read 1
          rw-register | 0 did txn [[:w :x 1]]; 0 did txn [[:r :x nil]]
          """)
  void aViolationThatJepsenReportsDoesNotNameTheOption(String model, String script) {
    Path file = file(events(script));
    for (HistoryReader reader :
        List.of(HistoryReader.of(model), HistoryReader.of(model).jepsenCompatible())) {
      HistoryReport report = reader.read(file).check();

      assertThat(report.verdict()).isEqualTo(Verdict.VIOLATION);
      assertThat(report.warnings()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"1 info read nil", "1 fail read nil", "2 did write nil; 1 ok read nil"})
  void nilIsNoViolationInAReadThatDidNotSucceedOrAfterAWriteOfNil(String ending) {
    Path file = file(events("0 did write 4; 0 did read 4; 1 invoke read nil; " + ending));

    HistoryReport report = HistoryReader.of("register").withInitial("0").read(file).check();

    assertThat(report.verdict()).isEqualTo(Verdict.PASS);
    assertThat(report.warnings()).isEmpty();
  }

  @Test
  void anIgnoredReadOfNilDoesNotEndItsSession() {
    Path file = file(events("0 did write 4; 0 did read nil; 0 did read 0"));
    HistoryReader reader = HistoryReader.of("register").withInitial("0").jepsenCompatible();

    assertThat(reader.read(file).check(ConsistencyModel.READ_YOUR_WRITES).verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aHistoryWithoutResultsPassesOnlyWithTheOption() {
    Path file = file(events("0 invoke acquire nil; 0 info acquire nil"));
    HistoryReader reader = HistoryReader.of("mutex");

    assertThat(reader.read(file).check().reason()).hasValue("no operation returned a result");
    assertThat(reader.jepsenCompatible().read(file).check().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void theOptionIsRefusedWhereItContradictsAnotherOrHasNoEffect() {
    HistoryReader lists = HistoryReader.of("list-append");

    assertThatThrownBy(lists.exhaustive()::jepsenCompatible).hasMessageContaining("contradicts");
    assertThatThrownBy(lists.jepsenCompatible()::exhaustive).hasMessageContaining("contradicts");
    assertThatThrownBy(HistoryReader.of("counter")::jepsenCompatible)
        .hasMessage("--jepsen-compatible has no effect on the model counter");
  }
}
