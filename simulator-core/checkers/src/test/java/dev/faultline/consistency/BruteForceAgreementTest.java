package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.EVENTUAL;
import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.VIOLATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityChecker;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
class BruteForceAgreementTest {
  private static final int SEEDS = Integer.getInteger("faultline.consistency.seeds", 100);
  private static final ConsistencyChecker CHECKER = ConsistencyChecker.of(new StoreModel());

  @ParameterizedTest
  @EnumSource(
      names = {
        "SEQUENTIAL",
        "CAUSAL",
        "READ_YOUR_WRITES",
        "MONOTONIC_READS",
        "MONOTONIC_WRITES",
        "WRITES_FOLLOW_READS"
      })
  void verdictsAreThoseOfTheDefinition(ConsistencyModel model) {
    List<Verdict> verdicts = new ArrayList<>();
    for (SmallHistories kind : SmallHistories.values()) {
      for (int seed = 0; seed < SEEDS; seed++) {
        List<Operation> history = kind.generate(seed);
        HistoryReport report = CHECKER.check(history.reversed(), model);
        if (report
            .reason()
            .filter(reason -> reason.matches(".*(returned a result|of a counter).*"))
            .isEmpty()) {
          assertThat(report.verdict())
              .as(() -> show(history) + report)
              .isEqualTo(BruteForce.verdict(history, model));
        }
        for (ConsistencyModel other : report.ruledOut()) {
          assertThat(CHECKER.check(history, other).verdict()).isEqualTo(VIOLATION);
        }
        if (BruteForce.hasValidReads(history)) {
          verdicts.add(report.verdict());
        }
      }
    }
    assertBothAreFrequent(verdicts);
  }

  @ParameterizedTest
  @EnumSource
  void verdictsRespectImplications(SmallHistories kind) {
    for (int seed = 0; seed < SEEDS; seed++) {
      List<Operation> history = kind.generate(seed);
      List<HistoryReport> reports = new ArrayList<>();
      reports.add(new LinearizabilityChecker(new StoreModel()).check(history));
      if (reports.getFirst().verdict() == PASS) {
        assertThat(Staleness.measure(new StoreModel(), history).orElseThrow().staleReads())
            .as(() -> show(history))
            .isZero();
      }
      CHECKER
          .models()
          .forEach(
              model -> reports.add(CHECKER.withSettleTime(Duration.ZERO).check(history, model)));
      for (HistoryReport weak : reports) {
        assertThat(reports)
            .as(() -> show(history))
            .noneMatch(strong ->
                strong.model().implies(weak.model())
                    && weak.verdict() == VIOLATION
                    && strong.verdict() != VIOLATION);
      }
    }
  }

  @Test
  void convergenceIsThatOfTheDefinition() {
    List<Verdict> verdicts = new ArrayList<>();
    for (SmallHistories kind : SmallHistories.values()) {
      for (int seed = 0; seed < SEEDS; seed++) {
        List<Operation> history = kind.generate(seed);
        long end =
            history.stream()
                .filter(BruteForceAgreementTest::writes)
                .mapToLong(Operation::completed)
                .max()
                .orElse(0);
        List<Operation> finalReads =
            history.stream().filter(each -> isOk(each) && each.invoked() > end).toList();
        HistoryReport report = CHECKER.withFinalReadsFrom(end + 1).check(history, EVENTUAL);
        if (BruteForce.hasValidReads(history)) {
          verdicts.add(report.verdict());
          boolean converges = BruteForce.converges(history, finalReads);
          assertThat(report.verdict())
              .as(() -> show(history) + report)
              .isNotEqualTo(converges ? VIOLATION : PASS);
          if (!converges && history.stream().allMatch(BruteForceAgreementTest::isOk)) {
            assertThat(report.verdict()).isEqualTo(VIOLATION);
          }
        }
      }
    }
    assertBothAreFrequent(verdicts);
  }

  @ParameterizedTest
  @EnumSource(names = {"REGISTERS", "APPENDS", "SETS"})
  void stalenessIsThatOfTheDefinition(SmallHistories kind) {
    for (int seed = 0; seed < SEEDS; seed++) {
      List<Operation> history =
          kind.generate(seed).stream().filter(BruteForceAgreementTest::isOk).toList();
      Staleness measured = Staleness.measure(new StoreModel(), history).orElseThrow();
      List<List<Long>> ages =
          history.stream()
              .filter(each -> !writes(each) && !(access(each) instanceof Access.Mismatch))
              .map(read -> agesOfMissedWrites(history, read))
              .filter(missed -> !missed.isEmpty())
              .toList();
      if (measured.unmeasuredReads() == 0) {
        assertThat(
                List.of(
                    measured.staleReads(), measured.versions().max(), measured.ageNanos().max()))
            .as(() -> show(history))
            .containsExactly(
                (long) ages.size(),
                ages.stream().mapToLong(List::size).max().orElse(0),
                ages.stream().mapToLong(Collections::max).max().orElse(0));
      }
    }
  }

  private static List<Long> agesOfMissedWrites(List<Operation> history, Operation read) {
    Predicate<Operation> returned = write -> access(read).toString().contains("v" + write.id());
    Optional<Operation> base =
        history.stream()
            .filter(returned)
            .filter(write -> access(write) instanceof Access.Write)
            .findFirst();
    return history.stream()
        .filter(write ->
            writes(write)
                && access(write).key().equals(access(read).key())
                && !returned.test(write))
        .filter(write ->
            precedes(write, read) && base.map(older -> precedes(older, write)).orElse(true))
        .map(write -> read.invoked() - write.completed())
        .toList();
  }

  private static boolean precedes(Operation first, Operation second) {
    return first.completed() < second.invoked()
        || (first.process() == second.process() && first.id() < second.id());
  }

  private static void assertBothAreFrequent(List<Verdict> verdicts) {
    assertThat(Collections.frequency(verdicts, PASS)).isGreaterThan(verdicts.size() / 5);
    assertThat(Collections.frequency(verdicts, VIOLATION)).isGreaterThan(verdicts.size() / 25);
  }

  private static Access access(Operation operation) {
    return StoreModel.accessesOf(operation).getLast();
  }

  private static boolean writes(Operation operation) {
    return StoreModel.accessesOf(operation).stream().anyMatch(Access::writes);
  }

  private static boolean isOk(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok;
  }

  private static String show(List<Operation> history) {
    return history.stream()
        .map(each ->
            "\n"
                + List.of(
                    each.process(),
                    each.invoked(),
                    each.completed(),
                    StoreModel.accessesOf(each),
                    each.outcome()))
        .collect(Collectors.joining("", "", "\n"));
  }
}
