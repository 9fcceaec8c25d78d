package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BankTest extends HistoryFileFixture {
  private static final HistoryReader BANK = HistoryReader.of("bank");
  private static final HistoryReader STATED = BANK.withTotalAmount(9).withAccounts(List.of(0, 1));
  private static final String START =
      "0 did read {0 4, 1 5}; 1 invoke transfer {:from 0, :to 1, :amount 2}; 1 info transfer nil;";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {0 2, 1 5}       | wrong-total    | 2 | O1 found a total of 7, but O2 found 9
          {1 5}            | wrong-total    | 2 | a total of 5
          nil              | wrong-total    | 2 | a total of 0
          {0 -1, 1 10}     | negative-value | 1 | a negative balance in the account 0
          {0 nil, 1 5}     | nil-balance    | 1 | no balance in the account 0
          {0 4, 1 5, 7 0}  | unexpected-key | 2 | the account 7, which O2 did not find
          {0 nil, 7 -1}    | unexpected-key | 2 | the account 7
          """)
  void findsEachOfJepsensErrors(String read, String type, int witnesses, String summary) {
    Path file = file(events(START + "0 did read " + read));

    HistoryReport guessed = BANK.read(file).check();
    HistoryReport stated = STATED.read(file).check();

    assertThat(List.of(guessed, stated))
        .allSatisfy(report -> assertThat(report.anomalyTypes()).containsExactly(type));
    assertThat(guessed.findings().getFirst().summary()).contains(summary);
    assertThat(guessed.findings().getFirst().witnesses()).hasSize(witnesses);
    assertThat(stated.findings().getFirst().witnesses()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 did read {0 2, 1 7}",
        "0 did read {\"0\" 2M, \"1\" 7.0}",
        "0 did read [2 7]",
        "0 did read {0 0, 1 9}",
        "0 did read {1 9}",
        "0 invoke read nil; 0 info read nil; 2 invoke read nil; 2 fail read {0 1}"
      })
  void passesReadsThatKeepTheTotalOrDidNotSucceed(String script) {
    Path file = file(events(START + script));

    assertThat(STATED.strict().read(file).check().verdict()).isEqualTo(Verdict.PASS);
    assertThat(BANK.read(file).check().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void theTotalIsThatOfMostReadsAndEachGuessIsTold() {
    RecordedHistory history =
        read("bank", events("2 did read {0 1}; " + START + "0 did read {0 2, 1 7}"));

    HistoryReport report = history.check();

    assertThat(history.line(report.findings().getFirst().witnesses().getFirst().operation()))
        .isEqualTo(1);
    assertThat(report.warnings())
        .satisfiesExactly(
            total -> assertThat(total).contains("total 9", "--total-amount"),
            accounts -> assertThat(accounts).contains("accounts 0, 1", "--accounts"));
    assertThat(history.scope()).hasValueSatisfying(text -> assertThat(text).startsWith("only"));
  }

  @Test
  void aTransferMayCreateAnAccount() {
    String script =
        "0 did read {0 9}; 0 did transfer {:from 0, :to 3, :amount 2}; 0 did read {0 7, 3 2}";

    assertThat(read("bank", events(script)).check().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aStatedTotalCountsAgainstEveryRead() {
    Path file = file(events(START + "0 did read {0 2, 1 7}"));

    assertThat(BANK.withTotalAmount(10).read(file).check().findings())
        .extracting(Finding::count)
        .containsExactly(2L);
  }

  @Test
  void negativeBalancesCanBeAllowed() {
    Path file = file(events(START + "0 did read {0 -1, 1 10}"));

    assertThat(BANK.allowingNegativeBalances().read(file).check().verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void transfersWithoutReadsAreUndecided() {
    assertThat(read("bank", events("0 did transfer {:from 0, :to 1, :amount 2}")).check().reason())
        .hasValue("no read returned the balances");
  }

  @Test
  void readsOfNoAccountAreNoBasisForGuessingTheTotal() {
    Path file = file(events("0 did transfer {:from 0, :to 1, :amount 2}; 0 did read nil"));

    assertThat(BANK.read(file).check().reason()).hasValue("no read returned the balances");
    assertThat(STATED.read(file).check().anomalyTypes()).containsExactly("wrong-total");
  }

  @Test
  void refusesAccountsThatOmitOneOfATransfer() {
    RecordedHistory history = BANK.withAccounts(List.of("[0 1]")).read(file(events(START)));

    assertThatThrownBy(history::check)
        .isInstanceOf(HistoryInputException.class)
        .hasMessageContaining(":3: --accounts must list every account");
  }

  @Test
  void refusesWhatIsNoBank() {
    assertRefused("bank", events("0 did transfer {:from 0, :to 1}"), 1, "the field 'amount'");
    assertRefused("bank", events("0 did read {0 1.5}"), 2, "a 64-bit integer as a balance");
    assertRefused(
        "bank",
        events("0 did read [9223372036854775807 1]"),
        2,
        "the sum of the balances must fit");
    assertThatThrownBy(() -> HistoryReader.of("set").withTotalAmount(1))
        .hasMessage("--total-amount has no effect on the model set");
  }
}
