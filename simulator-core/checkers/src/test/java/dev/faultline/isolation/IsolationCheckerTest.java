package dev.faultline.isolation;

import static dev.faultline.check.ConsistencyModel.CONSISTENT_VIEW;
import static dev.faultline.check.ConsistencyModel.SERIALIZABLE;
import static dev.faultline.check.ConsistencyModel.SNAPSHOT_ISOLATION;
import static dev.faultline.check.ConsistencyModel.STRICT_SERIALIZABLE;
import static dev.faultline.check.ConsistencyModel.STRONG_SESSION_SERIALIZABLE;
import static dev.faultline.isolation.Transactions.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.InvalidHistoryException;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.isolation.SimulatedDatabase.Load;
import dev.faultline.isolation.SimulatedDatabase.Mode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IsolationCheckerTest {
  private static final IsolationChecker LISTS = IsolationChecker.listAppend();
  private static final IsolationChecker REGISTERS = IsolationChecker.rwRegister(Set.of());
  private static final String LONG_FORK = "x=1; y=1; x?1 y?; x? y?1";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x=1 y=1; x=2 y=2; x?1,2 y?2,1 | Write cycle (G0) | read-uncommitted",
        "0 0 1 fail: x=1; x?1 | Aborted read (G1a) | read-committed",
        "0 0 1 fail: x=1; x=2; x?1,2 | Dirty update | read-committed",
        "x=1 x=2; x?1 | Intermediate read (G1b) | read-committed",
        "x=1 y?1; y=1 x?1 | Circular information flow (G1c) | read-committed",
        "x=1 y=1; x?1 y? | Read skew (G-single-item) | consistent-view repeatable-read",
        LONG_FORK + " | Long fork (G-nonadjacent-item) | repeatable-read snapshot-isolation",
        "x? y=1; y? x=1 | Write skew (G2-item) | repeatable-read",
        "x? x=1; x? x=2 | Lost update | cursor-stability update-atomic",
        "0 0 1 ok: x=1; 1 2 3 ok: x? | Stale read (G-single-item-realtime) | strong-snapshot-isolation",
        "0 0 1 ok: x=1; 1 2 3 ok: x=2; x?2,1 | Write cycle (G0-realtime) | strong-read-uncommitted",
        "x=1; x=2; x?1; x?2 | Incompatible order | read-committed",
        "x=1; x?1,1 | Duplicate elements | read-uncommitted",
        "x=1; x?7,1 | Garbage read | read-uncommitted",
        "x?1 x=1 | Future read | read-uncommitted",
        "x=2; x?1,2 x=1 | Future read | read-uncommitted",
        "x=1 x? | Missed own write (internal) | read-uncommitted"
      })
  void namesEachAnomalyAndTheWeakestLevelsThatItRulesOut(
      String history, String title, String ruledOut) {
    HistoryReport report = LISTS.check(parse(history.split(";", -1)), STRICT_SERIALIZABLE);

    assertThat(report.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(report.findings()).extracting(Finding::title).contains(title);
    assertThat(report.ruledOut())
        .extracting(ConsistencyModel::key)
        .containsExactly(ruledOut.split(" ", -1));
  }

  @Test
  void aListThatGrowsBetweenTwoReadsIsAnInternalInconsistency() {
    assertThat(LISTS.check(parse("x=1", "x? x?1"), ConsistencyModel.READ_ATOMIC).findings())
        .extracting(Finding::title)
        .containsExactly("Internal inconsistency");
  }

  @Test
  void checksTheElementsOfAReadThatIsNoPrefixOfTheLongest() {
    List<Operation> history = parse("x=1 x=2", "x?1,2", "x?7");

    assertThat(LISTS.check(history, ConsistencyModel.READ_UNCOMMITTED).findings())
        .extracting(Finding::title)
        .containsExactly("Garbage read");
  }

  @Test
  void aDirtyUpdateNeedsACommittedWriter() {
    List<Operation> history = parse("0 0 1 fail: x=1", "1 0 1 fail: x=2", "x?1,2");

    assertThat(LISTS.check(history, SERIALIZABLE).findings())
        .extracting(Finding::title)
        .containsExactly("Aborted read (G1a)");
  }

  @Test
  void countsAndExplainsTheAnomaliesThatALevelAllows() {
    HistoryReport report =
        LISTS.check(parse("x? y=1", "y? x=2", "a? b=1", "b? a=1"), SNAPSHOT_ISOLATION);

    assertThat(report.verdict()).isEqualTo(Verdict.PASS);
    assertThat(report.warnings()).isEmpty();
    Finding skew = report.allowed().getFirst();
    assertThat(skew.count()).isEqualTo(2);
    assertThat(skew.witnesses().getFirst().steps()).containsExactly("read x = []", "append 1 to y");
    assertThat(skew.summary())
        .isEqualTo(
            "T1 did not observe T2's append of 2 to key x, but T2 did not observe T1's append of 1 to key y");
  }

  @Test
  void showsOnlyTheEndsOfALongSession() {
    String[] session = new String[1_000];
    Arrays.setAll(session, i -> "0 " + i + " " + i + " ok: " + (i == 999 ? "k0?" : "k" + i + "=1"));

    Finding stale = LISTS.check(parse(session), STRONG_SESSION_SERIALIZABLE).findings().getFirst();

    assertThat(stale.type()).isEqualTo("G-single-item-process");
    assertThat(stale.witnesses())
        .extracting(each -> each.operation().id())
        .containsExactly(0L, 999L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "WFR_KEYS | x=1; x?1 x=2 y=1; x?1 y?1 | G-single-item",
        "SEQUENTIAL_KEYS | 0 0 1 ok: x=1; 0 2 3 ok: x=2 y=1; x?1 y?1 | G-single-item",
        "LINEARIZABLE_KEYS | 0 0 1 ok: x=1; 1 2 3 ok: x=2 y=1; x?1 y?1 | G-single-item",
        "LINEARIZABLE_KEYS | 0 0 1 ok: x=1; 1 2 3 ok: x=2; 2 4 5 ok: x?1 | cyclic-versions",
        "SEQUENTIAL_KEYS | 0 0 1 ok: x=1; 0 2 3 ok: x? | cyclic-versions"
      })
  void anAssumptionOrdersVersions(VersionOrderAssumption assumption, String text, String anomaly) {
    List<Operation> history = parse(text.split(";", -1));

    assertThat(REGISTERS.elleCompatible().check(history, SERIALIZABLE).verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(
            IsolationChecker.rwRegister(Set.of(assumption))
                .elleCompatible()
                .check(history, SERIALIZABLE)
                .anomalyTypes())
        .containsExactly(anomaly);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register | STRICT_SERIALIZABLE   | 0 0 1 ok: x=1; 1 2 3 ok: x=2; 2 4 5 ok: x?1 | G-single-item-realtime
          register | READ_UNCOMMITTED      | x=1; x?1; x?7                     | garbage-read
          register | READ_UNCOMMITTED      | x=1; x?1 x=2 x?1                  | internal
          list     | REPEATABLE_READ       | x=1; x=2 x?1                      | internal
          list     | READ_UNCOMMITTED      | y=1; y?1 x?1 x=1                  | future-read
          list     | READ_ATOMIC           | x=1 y=1; y? x?1                   | fractured-read
          register | UPDATE_ATOMIC         | x=1 y=1; x=2 y=2; x?1 y?2         | fractured-read
          register | CONSISTENT_VIEW       | x=1 y=1; x=2 y=2; x?1 y?2         | fractured-read
          register | CONSISTENT_VIEW       | x=1; x?1 x=2; x?2 y=1; x?1 y?1    | G-single-item
          list     | MONOTONIC_ATOMIC_VIEW | x=1 y=1; x?1 y?                   | observed-transaction-vanishes
          list     | MONOTONIC_ATOMIC_VIEW | x=1 y=1; x=2 x?1,2 y?             | observed-transaction-vanishes
          list     | READ_ATOMIC           | x=1 y=1; y? x=2 x=3 x?1,2,3       | fractured-read
          list     | CURSOR_STABILITY      | x? x=2; x=1; x?1,2                | lost-update
          """)
  void onlyElleCompatibilityPassesAViolationThatElleMisses(
      String type, ConsistencyModel level, String text, String anomaly) {
    IsolationChecker checker = type.equals("list") ? LISTS : REGISTERS;
    List<Operation> history = parse(text.split(";", -1));

    HistoryReport report = checker.check(history, level);
    HistoryReport elle = checker.elleCompatible().check(history, level);

    assertThat(report.anomalyTypes()).containsExactly(anomaly);
    assertThat(report.warnings()).singleElement().asString().contains("--jepsen-compatible");
    assertThat(elle.verdict()).isEqualTo(Verdict.PASS);
    assertThat(elle.warnings()).anyMatch(warning -> warning.contains("finds a violation"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "READ_COMMITTED | x=1; x? x?1",
        "MONOTONIC_ATOMIC_VIEW | x=1 y=1; y? x?1",
        "READ_ATOMIC | " + LONG_FORK,
        "CURSOR_STABILITY | x? x?1 x=2; x=1; x?1,2",
        "UPDATE_ATOMIC | x? y=1; y? x=1",
        "CONSISTENT_VIEW | x? y=1; y? x=1"
      })
  void aWeakLevelPassesWhatItPermitsWithoutAWarning(ConsistencyModel level, String text) {
    HistoryReport report = LISTS.check(parse(text.split(";", -1)), level);

    assertThat(report.verdict()).isEqualTo(Verdict.PASS);
    assertThat(report.warnings()).isEmpty();
  }

  @Test
  void aCycleOfVersionsShowsTheInitialValue() {
    IsolationChecker checker =
        IsolationChecker.rwRegister(Set.of(VersionOrderAssumption.LINEARIZABLE_KEYS))
            .withInitialValues(Map.of(), Optional.of("0"));

    HistoryReport report = checker.check(parse("0 0 1 ok: x=1", "1 2 3 ok: x?0"), SERIALIZABLE);

    assertThat(report.findings().getFirst().summary()).contains("the order 0 < 1 < 0");
  }

  @Test
  void aFracturedReadIsFoundEvenIfTheSearchReachesItsLimit() {
    List<Operation> history = parse("x=1 y=1", "x=2 y=2", "x?1 y?2");

    assertThat(List.of(REGISTERS, REGISTERS.exhaustive()))
        .allSatisfy(checker ->
            assertThat(checker.withMaxSteps(1).check(history, SERIALIZABLE).anomalyTypes())
                .containsExactly("fractured-read"));
  }

  @Test
  void aPassSaysWhichCheckWasCompletedIfTheSearchReachesItsLimit() {
    List<Operation> history =
        SimulatedDatabase.history(Mode.STRICT_SERIALIZABLE, new Load(false, 500, 20, 4, 32, 0), 1);

    HistoryReport report = REGISTERS.withMaxSteps(10).check(history, SERIALIZABLE);

    assertThat(report.verdict()).isEqualTo(Verdict.PASS);
    assertThat(report.warnings())
        .anySatisfy(each -> assertThat(each).contains("Only Elle's inference", "of 10 steps"));
  }

  @Test
  void namesACycleByWhatHoldsForBothOrdersOfTwoWrites() {
    List<Operation> skew = parse("0 0 1 ok: x=1 y=1", "1 2 3 ok: x=2 y=2", "x?1 y?2");

    assertThat(REGISTERS.exhaustive().check(skew, STRICT_SERIALIZABLE).findings())
        .extracting(Finding::title)
        .containsExactly("Read skew (G-single-item)");
  }

  @Test
  void prefersAnExampleInWhichWritesKeepTheirRealTimeOrder() {
    List<Operation> history =
        SimulatedDatabase.history(
            Mode.SNAPSHOT_ISOLATION, new Load(false, 100, 4, 4, 1_000, 0), 12);

    assertThat(REGISTERS.exhaustive().check(history, SERIALIZABLE).findings())
        .extracting(Finding::title)
        .containsExactly("Write skew (G2-item)");
  }

  @Test
  void doesNotShowACycleThatAnotherOrderOfWritesAvoids() {
    List<Operation> history =
        parse("0 0 1 ok: a=1", "1 2 3 ok: a=2 b=2", "a?1 b?2", "x=1 y=1", "x=2 y=2", "x?1 y?2");

    Finding finding = REGISTERS.exhaustive().check(history, SERIALIZABLE).findings().getFirst();

    assertThat(finding.witnesses()).allMatch(each -> each.operation().id() >= 3);
  }

  @Test
  void refutesAHistoryInWhichNoSingleOrderOfTwoWritesFails() {
    // Each reader of x follows both writers of y, and each reader of y both writers of x.
    String[] history = {
      "x=1 a=1",
      "x=2 b=1",
      "y=1 c=1",
      "y=2 d=1",
      "x?1 c?1 d?1",
      "x?2 c?1 d?1",
      "y?1 a?1 b?1",
      "y?2 a?1 b?1"
    };
    assertThat(REGISTERS.exhaustive().check(parse(history), SERIALIZABLE).verdict())
        .isEqualTo(Verdict.VIOLATION);

    for (int reader = 4; reader < history.length; reader++) {
      List<Operation> fewer = new ArrayList<>(parse(history));
      fewer.remove(reader);
      assertThat(REGISTERS.exhaustive().check(fewer, SERIALIZABLE).verdict())
          .isEqualTo(Verdict.PASS);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 7})
  void manyReadersPrecedeManyWritersButNotThemselves(int updater) {
    String[] history = new String[16];
    Arrays.setAll(
        history, i -> i >= 8 ? "x?" : (i == updater ? "x? " : "") + "x=" + i + " k" + i + "=1");
    assertThat(LISTS.check(parse(history), SERIALIZABLE).verdict()).isEqualTo(Verdict.PASS);

    for (int reader : List.of(updater, 12)) {
      for (int writer = 0; writer < 8; writer++) {
        String[] skewed = history.clone();
        skewed[reader] += " k" + writer + "?1";
        assertThat(LISTS.check(parse(skewed), SERIALIZABLE).anomalyTypes())
            .isEqualTo(reader == writer ? List.of() : List.of("G-single-item"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "STRICT_SERIALIZABLE, STRICT_SERIALIZABLE",
    "STALE_READS, SERIALIZABLE",
    "SNAPSHOT_ISOLATION, STRONG_SNAPSHOT_ISOLATION",
    "READ_COMMITTED, STRONG_READ_COMMITTED"
  })
  void aDatabasePassesItsOwnLevel(Mode mode, ConsistencyModel level) {
    for (boolean lists : List.of(true, false)) {
      List<Operation> history =
          SimulatedDatabase.history(mode, new Load(lists, 2_000, 20, 6, 32, 0.05), 1);
      IsolationChecker checker = (lists ? LISTS : REGISTERS).exhaustive();

      assertThat(checker.check(history, level).verdict()).isEqualTo(Verdict.PASS);
      HistoryReport strict = checker.check(history, STRICT_SERIALIZABLE);
      assertThat(strict.verdict())
          .isEqualTo(level == STRICT_SERIALIZABLE ? Verdict.PASS : Verdict.VIOLATION);
      assertThat(strict.ruledOut()).noneMatch(level::implies);
      assertThat(checker.check(history.reversed(), STRICT_SERIALIZABLE)).isEqualTo(strict);
    }
  }

  @Test
  void trueAssumptionsRaiseNoAlarm() {
    List<Operation> history =
        SimulatedDatabase.history(
            Mode.STRICT_SERIALIZABLE, new Load(false, 2_000, 20, 6, 32, 0.05), 1);

    HistoryReport report =
        IsolationChecker.rwRegister(EnumSet.allOf(VersionOrderAssumption.class))
            .check(history, STRICT_SERIALIZABLE);

    assertThat(report.verdict()).isEqualTo(Verdict.PASS);
    assertThat(report.warnings()).isEmpty();
  }

  @Test
  void aSearchAtItsLimitIsUndecided() {
    List<Operation> history =
        SimulatedDatabase.history(Mode.STRICT_SERIALIZABLE, new Load(false, 500, 20, 4, 32, 0), 1);
    assertUndecided(
        REGISTERS.exhaustive().withMaxSteps(10).check(history, SERIALIZABLE), "limit of 10 steps");

    List<Operation> fork = parse(LONG_FORK.split(";", -1));
    assertUndecided(LISTS.withMaxSteps(1).check(fork, CONSISTENT_VIEW), "G-single-item");
    assertThat(LISTS.withMaxSteps(1).check(fork, SNAPSHOT_ISOLATION).verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void nothingToEvaluateIsUndecided() {
    assertUndecided(
        LISTS.elleCompatible().check(parse("x=1", "y=1"), SERIALIZABLE), "empty-transaction-graph");
    assertUndecided(LISTS.exhaustive().check(parse("0 0 1 info: x=1"), SERIALIZABLE), "committed");
  }

  @Test
  void refusesARepeatedWrite() {
    assertThatThrownBy(() -> LISTS.check(parse("x=1", "y=1", "x=1"), SERIALIZABLE))
        .isInstanceOfSatisfying(
            InvalidHistoryException.class, thrown -> assertThat(thrown.operationId()).isEqualTo(2));
  }

  @Test
  void findsALongCycleThatSharesATransactionWithManyAllowedOnes() {
    String history =
        repeat(300, i -> "a" + i + "? ")
            + "b=1 p0=1 f?1;"
            + repeat(300, i -> "a" + i + "=1;")
            + repeat(300, i -> "a" + i + "?1 ")
            + "b?;"
            + repeat(300, i -> "p" + i + "?1 p" + (i + 1) + "=1;")
            + "p300?1 d?; d=1; d?1 e?; e=1 f=1";

    assertThat(LISTS.check(parse(history.split(";", -1)), SNAPSHOT_ISOLATION).anomalyTypes())
        .containsExactly("G-nonadjacent-item");
  }

  private static String repeat(int times, IntFunction<String> part) {
    return IntStream.range(0, times).mapToObj(part).collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x=1; x? x?1 | T2 read the initial state, which precedes T1's append of 1 to key x",
        "x=1; x=2 y=1; x?1,2; x?2,1 y?1 | a list that ends in 1, which precedes T1's append of 2 to key x",
        "x? x=1; x? x?1 x=2 | both read key x = [], then both wrote to it and committed",
        "x?a,1,2,3,4,5,6,7,8 x?b,1,2,3,4,5,6,7,8 | (the omitted parts differ)"
      })
  void explainsReadsThatContradictEachOther(String history, String ending) {
    assertThat(LISTS.check(parse(history.split(";", -1)), SERIALIZABLE).findings())
        .extracting(Finding::summary)
        .anyMatch(summary -> summary.endsWith(ending));
  }

  @Test
  void transactionsThatWriteTheSameKeyAreNoWriteSkew() {
    assertThat(LISTS.check(parse("x? x=1 y=1", "y? x=2 y=2"), SERIALIZABLE).findings())
        .extracting(Finding::title)
        .containsExactly("Anti-dependency cycle (G2-item)");
  }

  @Test
  void boundsThePairsOfWritesThatRealTimeOrders() {
    String[] waves = new String[100];
    Arrays.setAll(waves, i -> i + (i < 50 ? " 0 1" : " 2 3") + " ok: x=" + i);
    IsolationChecker checker =
        IsolationChecker.rwRegister(Set.of(VersionOrderAssumption.LINEARIZABLE_KEYS));

    assertThat(checker.check(parse(waves), SERIALIZABLE).verdict()).isEqualTo(Verdict.PASS);
    assertUndecided(
        checker.withMaxSteps(2_000).check(parse(waves), SERIALIZABLE), "linearizable-keys");
  }

  @Test
  void concurrentBlindWritesNeedNoSearch() {
    List<Operation> history = parse(repeat(100, i -> "x=" + i + ";").split(";", -1));

    for (IsolationChecker checker : List.of(LISTS, REGISTERS)) {
      assertThat(checker.exhaustive().withMaxSteps(1).check(history, SNAPSHOT_ISOLATION).verdict())
          .isEqualTo(Verdict.PASS);
    }
  }

  @Test
  void showsOnlyTheEndsOfARunOfAppends() {
    List<Operation> history = parse("0 2 3 ok: x=1", "x=2", "x=3", "1 0 1 ok: x=4", "x?1,2,3,4");

    assertThat(LISTS.check(history, STRICT_SERIALIZABLE).findings().getFirst().summary())
        .isEqualTo(
            "T1 completed before T2 began, but T1's append of 4 to key x came after T2's of 1");
  }

  @Test
  void theCycleOfALostUpdateIsNotListedAsAllowed() {
    HistoryReport report = LISTS.check(parse("x? x=1", "x? x=2"), SNAPSHOT_ISOLATION);

    assertThat(report.anomalyTypes()).containsExactly("lost-update");
    assertThat(report.allowed()).isEmpty();
  }

  private static void assertUndecided(HistoryReport report, String reason) {
    assertThat(report.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(report.reason().orElseThrow()).contains(reason);
  }
}
